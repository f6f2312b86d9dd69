/** Messages for twins of imported clusters. */
import { twin as english } from "./en/twin";
import type { TwinWords } from "./en/twin";
import { foreign } from "./text";

export const twinWords = (): TwinWords => foreign?.twin ?? english;
