import type { Spoken } from "../i18n/tell";

/** So fast people read who see a picture as well: before the first word, and for each letter (ms). */
const BEGIN_MS = 900;
const LETTER_MS = 38;

/** How long it takes to read, in milliseconds. */
export const readingTime = ({ sentence, more }: Spoken): number =>
  BEGIN_MS + LETTER_MS * (sentence.length + more.length);
