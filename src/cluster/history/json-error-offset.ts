import { endOfString } from "../../shared/data/read-json";

/**
 * The next expected token. The "first" states also allow the closing bracket; "more" expects a comma or closing
 * bracket.
 */
type Expected = "value" | "first value" | "name" | "first name" | "colon" | "more";

const SCALAR = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.])/y;
const SPACE = /[ \t\r\n]*/y;
const ESCAPE = /["\\/bfnrt]|u[\da-fA-F]{4}/y;
const BACKSLASH = 92;

/** Maps a closing bracket to its opening bracket, and to the parser state of an empty container. */
const CLOSES: Readonly<Record<string, readonly [opening: string, empty: Expected]>> = {
  "}": ["{", "first name"],
  "]": ["[", "first value"],
};

/**
 * Returns the offset of the first JSON syntax error, or the text's length if it is truncated. `JSON.parse` reports
 * this only in some browsers.
 */
export function jsonErrorOffset(text: string): number {
  const open: string[] = [];
  let next: Expected = "value";
  let at = skip(SPACE, text, 0);
  while (at < text.length) {
    const character = text.charAt(at);
    const wantsValue: boolean = next === "value" || next === "first value";
    const inside = open.at(-1);
    const closes = CLOSES[character];
    let end = at + 1;
    if (closes !== undefined) {
      if (inside !== closes[0] || (next !== "more" && next !== closes[1])) return at;
      open.pop();
      next = "more";
    } else if (wantsValue && (character === "{" || character === "[")) {
      open.push(character);
      next = character === "{" ? "first name" : "first value";
    } else if (character === '"' && next !== "colon" && next !== "more") {
      end = endOfString(text, at);
      const fault = end < 0 ? text.length : errorOffsetInString(text, at, end);
      if (fault !== undefined) return fault;
      next = wantsValue ? "more" : "colon";
    } else if (character === ":" && next === "colon") next = "value";
    else if (character === "," && next === "more" && inside !== undefined)
      next = inside === "{" ? "name" : "value";
    else {
      end = wantsValue ? skip(SCALAR, text, at) : at;
      if (end === at) return at;
      next = "more";
    }
    at = skip(SPACE, text, end);
  }
  return text.length;
}

function errorOffsetInString(text: string, start: number, end: number): number | undefined {
  for (let at = start + 1; at < end; at++) {
    const character = text.charCodeAt(at);
    if (character < 32) return at;
    if (character !== BACKSLASH) continue;
    const next = skip(ESCAPE, text, at + 1);
    if (next === at + 1) return at;
    at = next - 1;
  }
  return undefined;
}

/** Returns the end of a sticky pattern's match at `at`, or `at` if there is no match. */
function skip(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : at;
}
