import type { Spoken } from "../i18n/tell";

/** Reading speed of a user who is also watching the stage. */
const BEGIN_MS = 900;
const LETTER_MS = 38;

/** Estimated time to read a caption, in milliseconds. */
export const readingTime = ({ sentence, more }: Spoken): number =>
  BEGIN_MS + LETTER_MS * (sentence.length + more.length);
