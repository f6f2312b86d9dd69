import type { CaptionText } from "../../../i18n/captions";

/** Reading speed of a user who is also watching the stage. */
const INITIAL_DELAY_MS = 900;
const MS_PER_CHAR = 38;

/** Estimated time to read a caption, in milliseconds. */
export const readingTime = ({ sentence, more }: CaptionText): number =>
  INITIAL_DELAY_MS + MS_PER_CHAR * (sentence.length + more.length);
