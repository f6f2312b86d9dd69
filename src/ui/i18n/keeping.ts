/** Messages for saving, opening and sharing sessions. Not part of the initial bundle. */
import { keeping as english, type KeepWords } from "./en/keeping";
import { foreign } from "./text";

export const keepWords = (): KeepWords => foreign?.keeping ?? english;
