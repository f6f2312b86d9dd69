/**
 * Removes trailing `characters`. Unlike `replace(/x+$/, "")`, this is not quadratic on long runs in the middle of
 * the text.
 */
export function trimEnd(text: string, characters: string): string {
  let end = text.length;
  while (end > 0 && characters.includes(text[end - 1] as string)) end--;
  return text.slice(0, end);
}
