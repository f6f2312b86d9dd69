/** Suggests the closest known word for a misspelled one. */
import { editDistance } from "../../../shared/text/edit-distance";

/** Detects two transposed neighbouring characters, which count as one edit. */
function isSwapped(a: string, b: string): boolean {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  return at < a.length && a.slice(0, at) + (a[at + 1] ?? "") + (a[at] ?? "") + a.slice(at + 2) === b;
}

/** Returns "" if no word is close enough. */
export function nearest(word: string, known: Iterable<string>): string {
  const lower = word.toLowerCase();
  let best = "";
  // Allow fewer edits in short words.
  let minEdits = Math.min(2, Math.floor(lower.length / 3)) + 1;
  if (lower.length > 40) return best;
  for (const candidate of known) {
    const other = candidate.toLowerCase();
    const edits = isSwapped(lower, other) ? 1 : editDistance(lower, other);
    if (edits < minEdits) [best, minEdits] = [candidate, edits];
  }
  return best;
}
