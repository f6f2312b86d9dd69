/** Wildcard patterns such as `web-*`, matched in O(text × pattern) time. */

/** A pattern element: any text, or one character that satisfies a predicate. */
export type Wildcard = "any text" | ((character: string) => boolean);

/** Parses a pattern in which everything except `metacharacters` is literal. */
export function parseWildcards(pattern: string, metacharacters: "*" | "*?"): Wildcard[] {
  return Array.from(pattern, (c) =>
    c === "*"
      ? "any text"
      : c === "?" && metacharacters === "*?"
        ? () => true
        : (other: string) => other === c,
  );
}

/** Returns whether the whole text matches. A mismatch backtracks only to the last star. */
export function matchesWildcards(text: string, pattern: readonly Wildcard[]): boolean {
  const characters = Array.from(text);
  let at = 0;
  let place = 0;
  let star = -1;
  let taken = 0;
  while (at < characters.length) {
    const wanted = pattern[place];
    if (wanted === "any text") {
      star = place++;
      taken = at;
    } else if (wanted?.(characters[at] as string) === true) {
      at++;
      place++;
    } else if (star >= 0) {
      at = ++taken;
      place = star + 1;
    } else return false;
  }
  while (pattern[place] === "any text") place++;
  return place === pattern.length;
}
