/** Messages for twins of imported clusters. */
import { twin as english } from "./en/twin";
import type { TwinMessages } from "./en/twin";
import { activeTranslations } from "./text";

export const twinMessages = (): TwinMessages => activeTranslations?.twin ?? english;
