/** The rules of `.helmignore` (`ignore/rules.go`), whose patterns are those of Go's `filepath.Match`. */
import { ChartFailure } from "./chart-failure";

/** Hidden files in `templates/`, such as an editor's swap files. */
const DEFAULT_RULE = "templates/.?*";

/** A star, or the test of one character. */
type Part = "*" | ((letter: string) => boolean);

const PART = /\[\^?(?:\\.|[^\\\]])*\]|\\.|./gsu;
const RANGE = /(\\.|[^\\\]-])(?:-(\\.|[^\\\]-]))?/gsu;

const codeOf = (letter: string): number => letter.codePointAt(letter.startsWith("\\") ? 1 : 0) ?? 0;

/** @returns undefined if the text is malformed */
function partOf(text: string): Part | undefined {
  if (text === "*") return text;
  if (text === "?") return (letter) => letter !== "/";
  if (text === "[" || text === "\\") return undefined;
  if (!text.startsWith("[")) return (letter) => letter.codePointAt(0) === codeOf(text);
  const isNegated = text[1] === "^";
  const inner = text.slice(isNegated ? 2 : 1, -1);
  if (inner === "" || inner.replace(RANGE, "") !== "") return undefined;
  const ranges = [...inner.matchAll(RANGE)];
  return (letter) => {
    const code = letter.codePointAt(0) ?? 0;
    return (
      isNegated !== ranges.some(([, from = "", to = from]) => codeOf(from) <= code && code <= codeOf(to))
    );
  };
}

function matches(parts: readonly Part[], name: string): boolean {
  const letters = Array.from(name);
  // Whether the parts so far match the first letters, for each number of them.
  let fits = [true, ...letters.map(() => false)];
  for (const part of parts) {
    const next = [part === "*" && fits[0] === true];
    for (const [i, letter] of letters.entries())
      next.push(
        part === "*"
          ? fits[i + 1] === true || (next[i] === true && letter !== "/")
          : fits[i] === true && part(letter),
      );
    fits = next;
  }
  return fits.at(-1) === true;
}

/** @param path within the chart; that of a directory ends with a slash */
export type IsIgnored = (path: string) => boolean;

/** A pattern without a directory matches at any depth. One that begins with `!` ignores all that it does not match. */
function ruleOf(text: string, line: number): IsIgnored {
  const failure = (message: string): ChartFailure =>
    new ChartFailure(message, { kind: "chart", places: [{ file: ".helmignore", line }] });
  if (text.includes("**")) throw failure("double-star (**) syntax is not supported");
  const pattern = text.replace(/^!|\/$/g, "");
  const parts = (pattern.replace(/^\//, "").match(PART) ?? []).map(partOf);
  if (!parts.every((part) => part !== undefined)) throw failure("syntax error in pattern");
  return (path) => {
    const whole = path.replace(/\/$/, "");
    const name = pattern.includes("/") ? whole : whole.slice(whole.lastIndexOf("/") + 1);
    const isMatch = (path.endsWith("/") || !text.endsWith("/")) && matches(parts, name);
    return isMatch !== text.startsWith("!");
  };
}

/** @throws Failure if a pattern is invalid */
export function ignoredBy(helmignore: string): IsIgnored {
  const lines = [...helmignore.split("\n"), DEFAULT_RULE].map((line) => line.trim());
  const rules = lines.flatMap((text, i) => (/^[^#]/.test(text) ? [ruleOf(text, i + 1)] : []));
  return (path) => rules.some((rule) => rule(path));
}
