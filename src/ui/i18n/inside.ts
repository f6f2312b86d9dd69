/** Messages for the inside views of components. */
import { inside as english } from "./en/inside/words";
import type { InsideMessages } from "./en/inside/words";
import { activeTranslations } from "./text";

export const insideMessages = (): InsideMessages => activeTranslations?.inside ?? english;
