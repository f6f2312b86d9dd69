/** Words for saving, opening and sharing sessions. The first load goes without them. */
import { keeping as english, type KeepWords } from "./en/keeping";
import { foreign } from "./text";

export const keepWords = (): KeepWords => foreign?.keeping ?? english;
