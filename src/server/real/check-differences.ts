import { DIFFERENCES, type Difference } from "./differences";

/** Holds all differences that were found against the list. Both results must be empty. */
export function checkDifferences(
  part: Difference["in"],
  found: readonly string[],
  list: readonly Difference[] = DIFFERENCES,
): { unlisted: string[]; noLongerDiffer: string[] } {
  const patterns = list.filter((entry) => entry.in === part).map(({ pattern }) => pattern);
  return {
    unlisted: found.filter((text) => !patterns.some((pattern) => pattern.test(text))),
    noLongerDiffer: patterns.filter((pattern) => !found.some((text) => pattern.test(text))).map(String),
  };
}
