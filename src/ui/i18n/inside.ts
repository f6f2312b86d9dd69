/** Messages for the inside views of components. */
import { inside as english } from "./en/inside/words";
import type { InsideWords } from "./en/inside/words";
import { foreign } from "./text";

export const insideWords = (): InsideWords => foreign?.inside ?? english;
