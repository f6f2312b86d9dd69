/** A slide's sentences and question. All text is plain. */

export interface SlideText {
  readonly sentence: string;
  /** A second, smaller line, or "". */
  readonly more: string;
}

export interface SlideQuestion {
  readonly text: string;
  readonly answers: readonly string[];
  /** The index of the correct answer. */
  readonly right: number;
}
