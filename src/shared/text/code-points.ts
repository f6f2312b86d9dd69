/** Counts characters as Go counts runes: a surrogate pair is one. */
export function countCodePoints(text: string): number {
  let n = 0;
  for (const _ of text) n++;
  return n;
}
