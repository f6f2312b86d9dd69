import { DIFFERENCES, type Difference } from "./differences";

/** Compares the differences found with the known list. Both results must be empty. */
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
