/** Messages for the inside views of components. */
import { inside as english } from "./en/inside/messages";
import type { InsideMessages } from "./en/inside/messages";
import { activeTranslations } from "./text";

export const insideMessages = (): InsideMessages => activeTranslations?.inside ?? english;
