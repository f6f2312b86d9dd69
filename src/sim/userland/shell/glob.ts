import { resolvePath } from "../../../shared/text/path";
import { matchesWildcards, type Wildcard } from "../../../shared/text/wildcards";
import { LimitExceededError } from "../process/effort";
import type { Folders } from "../filesystem/files";

/** A text as a pattern that matches it alone. */
export const literalPattern = (text: string): string => text.replace(/[*?[\]\\]/g, "\\$&");

/** The text that a pattern stands for if it has no wildcards; undefined: it has some. */
export function literalIn(pattern: string): string | undefined {
  // A bracket that nothing closes stands for itself.
  const wild = pattern.includes("]") ? /\\[^]|[*?[]/g : /\\[^]|[*?]/g;
  for (const [sign] of pattern.matchAll(wild)) if (sign.length === 1) return undefined;
  return pattern.replace(/\\([^])/g, "$1");
}

/** A pattern as a regular expression; `greedy`: its stars take as much as they can. */
export function patternSource(pattern: string, greedy: boolean): string {
  const star = greedy ? ".*" : ".*?";
  // A bracket that nothing closes stands for itself, and is not to be looked for again at each.
  const end = pattern.lastIndexOf("]") + 1;
  const open = pattern.slice(end).replace(/\\.|\[/gs, (sign) => (sign === "[" ? "\\[" : sign));
  return (pattern.slice(0, end) + open).replace(
    /\\(.)|\[([!^]?)(\]?[^\]]*)\]|([*?])|([!-/:-@[-`{-~])/gs,
    (all, literal?: string, not?: string, set?: string, wild?: string) => {
      if (literal !== undefined) return /\w/.test(literal) ? literal : `\\${literal}`;
      if (set !== undefined) return `[${not === "" ? "" : "^"}${set.replace(/[\\[\]]/g, "\\$&")}]`;
      if (wild !== undefined) return wild === "*" ? star : ".";
      return `\\${all}`;
    },
  );
}

/** Signs of a pattern times characters: more is not compared at one go. */
const MAX_WORK = 100_000_000;

/** Does a pattern of the shell match a whole text? */
export function matches(text: string, pattern: string): boolean {
  if (text.length * pattern.length > MAX_WORK && pattern.includes("*"))
    throw new LimitExceededError("Kubarium stops searches that take so long");
  return matchesWildcards(text, globPattern(pattern));
}

/** A pattern (`*`, `?`, `[a-z]`) of a text, or of one segment of a path. */
function globPattern(pattern: string): Wildcard[] {
  const signs = Array.from(pattern);
  const lastClose = signs.lastIndexOf("]");
  const found: Wildcard[] = [];
  for (let i = 0; i < signs.length; i++) {
    const c = signs[i] as string;
    const close = c === "[" && i + 2 <= lastClose ? signs.indexOf("]", i + 2) : -1;
    if (c === "*") found.push("any text");
    else if (c === "?") found.push(() => true);
    else if (close > 0) {
      found.push(oneOf(signs.slice(i + 1, close)));
      i = close;
    } else {
      const literal = c === "\\" ? (signs[++i] ?? "\\") : c;
      found.push((other) => other === literal);
    }
  }
  return found;
}

/** What stands in brackets: characters and ranges, or with `!` all others. */
function oneOf(signs: readonly string[]): (character: string) => boolean {
  const other = signs[0] === "!" || signs[0] === "^";
  const ranges: (readonly [string, string])[] = [];
  for (let i = other ? 1 : 0; i < signs.length; i++) {
    const from = signs[i] as string;
    const to = signs[i + 1] === "-" ? signs[i + 2] : undefined;
    ranges.push([from, to ?? from]);
    if (to !== undefined) i += 2;
  }
  return (c) => ranges.some(([from, to]) => from <= c && c <= to) !== other;
}

/** The sorted paths that match a pattern. Hidden files must be matched explicitly. */
export function matchFiles(pattern: string, cwd: string, files: Folders): readonly string[] {
  const absolute = pattern.startsWith("/");
  let found = [absolute ? "/" : ""];
  for (const segment of pattern.split("/").filter((s) => s !== "")) {
    const next: string[] = [];
    for (const base of found) {
      const listed = files.list(resolvePath(cwd, base === "" ? "." : base));
      // No folder lists these two.
      const names = listed === undefined ? [] : /^\.\.?$/.test(segment) ? [segment] : listed;
      const test = globPattern(segment);
      for (const entry of names) {
        const name = entry.replace(/\/$/, "");
        if (name.startsWith(".") && !segment.startsWith(".")) continue;
        if (matchesWildcards(name, test))
          next.push(base === "" || base === "/" ? base + name : `${base}/${name}`);
      }
    }
    found = next;
  }
  if (!pattern.endsWith("/")) return found;
  return found.filter((path) => files.isFolder(resolvePath(cwd, path))).map((path) => `${path}/`);
}
