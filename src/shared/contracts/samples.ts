/** The points of a chart over time. */

export interface Sample {
  /** Virtual microseconds. */
  readonly at: number;
  readonly value: number;
}

/** The corners of a line on which each value holds until the next one, and the last until `end`. */
export const asSteps = (samples: readonly Sample[], end: number): Sample[] =>
  samples.flatMap(({ at, value }, index) => [
    { at, value },
    { at: samples[index + 1]?.at ?? end, value },
  ]);
