/** Recordings are ASCII, and a browser may store two bytes for each character. So this is at most 50 MB. */
export const MAX_STORED_CHARS = 25_000_000;

export type Sizes = readonly (readonly [key: string, size: number])[];

/** @param sizes the most recently used last. @returns the keys to drop, so that the rest is within the limit */
export function oldestBeyond(sizes: Sizes, limit: number): readonly string[] {
  let total = 0;
  return sizes.toReversed().flatMap(([key, size]) => ((total += size) > limit ? key : []));
}
