/** How programs in containers read their command lines. */

/** `--name=value` or `--name value`. */
export function flagOf(words: readonly string[], name: string): string | undefined {
  for (const [i, word] of words.entries()) {
    const given = /^--?([\w.-]+)(?:=([^]*))?$/.exec(word);
    if (given?.[1] === name) return given[2] ?? words[i + 1] ?? "";
  }
  return undefined;
}
