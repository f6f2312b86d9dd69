/** The `kind` member of a homework result file, by which a dropped file is recognized. */
export const RESULT_KIND = "kubarium result";

/** The end of such a file's name. It identifies the file even if its content is lost. */
export const RESULT_ENDING = "kubarium-result.json";

/** A result of all lessons has about 40 KB. */
export const MAX_RESULT_BYTES = 512 * 1024;
