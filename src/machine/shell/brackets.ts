/** Finds the end of `$(` and `${` without parsing their content. */
import { INCOMPLETE, ScriptFault, TOO_DEEP } from "./fault";

/** The maximum bracket nesting depth. */
const MAX_BRACKETS = 200;

/** Matches `<<END`, with one capture group for each quoting style of the delimiter. */
export const DOCUMENT = /<<(-?)[ \t]*(?:'([^'\n]+)'|"([^"\n]+)"|\\?([^\s'"<>|;&()]+))/y;

/**
 * Finds the bracket that matches the one at `open`, skipping quotes, comments and here-documents.
 * @throws ScriptFault
 */
export function closingBracket(text: string, open: number): number {
  /** The stack of open delimiters: `(`, `{`, `"`, or `1` for an arithmetic parenthesis. */
  const within: string[] = [];
  const documents: string[] = [];
  let escaped = -1;
  for (let i = open; i < text.length; i++) {
    const c = text.charAt(i);
    const inner = within.at(-1);
    const before = escaped === i - 1 ? "" : text.charAt(i - 1);
    const closes = inner === '"' ? inner : inner === "{" ? "}" : ")";
    if (c === "\\") escaped = ++i;
    else if (c === "(" && (closes === ")" || before === "$")) {
      const counts = text[i + 1] === "(" || (inner === "1" && before !== "$");
      if (within.push(counts ? "1" : c) > MAX_BRACKETS) throw new ScriptFault(TOO_DEEP);
    } else if (c === closes) {
      within.pop();
      if (within.length === 0) return i;
    } else if (inner === '"') continue;
    else if (c === '"' || (c === "{" && before === "$")) within.push(c);
    else if (c === "'") i = endOf(text, "'", i + 1);
    else if (inner !== "(") continue;
    else if (c === "#" && /[\s(]/.test(before)) i = endOf(text, "\n", i) - 1;
    else if (c === "\n") for (const end of documents.splice(0)) i = documentEnd(text, end, i);
    else if (c === "<" && before !== "<") {
      DOCUMENT.lastIndex = i;
      const found = DOCUMENT.exec(text);
      if (found !== null) documents.push(found[2] ?? found[3] ?? found[4] ?? "");
    }
  }
  throw new ScriptFault(INCOMPLETE);
}

function endOf(text: string, sign: string, from: number): number {
  const end = text.indexOf(sign, from);
  if (end < 0) throw new ScriptFault(INCOMPLETE);
  return end;
}

/** Finds the end of a here-document's delimiter line. `from` is the offset of the newline before its body. */
function documentEnd(text: string, end: string, from: number): number {
  for (let at = from; ;) {
    // The closing parenthesis may be on the delimiter line.
    if (text.startsWith(`\n${end})`, at)) return at + end.length;
    const next = endOf(text, "\n", at + 1);
    if (text.slice(at, next).trim() === end) return next;
    at = next;
  }
}

/** Finds the closing brace of a `${`, starting at the offset after it. @throws ScriptFault */
export function closingBrace(text: string, from: number, quoted: boolean): number {
  let depth = 0;
  let double = quoted;
  for (let i = from; i < text.length; i++) {
    const c = text.charAt(i);
    const next = text[i + 1];
    if (c === "\\") i++;
    else if (c === '"') double = !double;
    else if (c === "'" && !double) i = endOf(text, "'", i + 1);
    else if (c === "$" && next === "(") i = closingBracket(text, i + 1);
    else if (c === "$" && next === "{") {
      depth++;
      i++;
    } else if (c === "}" && depth-- === 0) return i;
  }
  throw new ScriptFault(INCOMPLETE);
}
