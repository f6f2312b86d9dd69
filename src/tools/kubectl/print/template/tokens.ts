/** The lexer for Go templates (Go `text/template/parse/lex.go`). */
import { trimEnd } from "../../../../shared/text/trim";
import { goQuote } from "../../cli/quote";

export interface Token {
  readonly type:
    | "text"
    | "open"
    | "close"
    | "space"
    | "field"
    | "variable"
    | "word"
    | "keyword"
    | "literal"
    | "sign"
    | "."
    | "("
    | ")"
    | "|"
    | ","
    | "="
    | ":="
    | "error"
    | "eof";
  /** As written, or the message of an error. */
  readonly text: string;
  readonly at: number;
}

/** The last token is `eof`, or `error`. The parser reports that only if it finds no earlier mistake. */
export function tokenize(source: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let trimNext = false;
  for (;;) {
    const open = source.indexOf("{{", at);
    const end = open < 0 ? source.length : open;
    const trims = open >= 0 && /^-[ \t\r\n]/.test(source.slice(open + 2, open + 4));
    let text = source.slice(at, end);
    if (trimNext) text = text.replace(/^[ \t\r\n]+/, "");
    const start = end - text.length;
    if (trims) text = trimEnd(text, " \t\r\n");
    if (text !== "") tokens.push({ type: "text", text, at: start });
    if (open < 0) break;
    at = open + (trims ? 4 : 2);
    if (source.startsWith("/*", at)) at = skipComment(source, at, tokens);
    else {
      tokens.push({ type: "open", text: "{{", at: open });
      at = readAction(source, at, tokens);
    }
    if (tokens.at(-1)?.type === "error") return tokens;
    trimNext = source[at - 3] === "-";
  }
  tokens.push({ type: "eof", text: "", at: source.length });
  return tokens;
}

const CLOSE = /^(?:[ \t\r\n]-)?\}\}/;

/** @returns the offset after the comment's action */
function skipComment(source: string, at: number, tokens: Token[]): number {
  const end = source.indexOf("*/", at + 2);
  const close = end < 0 ? undefined : CLOSE.exec(source.slice(end + 2))?.[0];
  if (close !== undefined) return end + 2 + close.length;
  tokens.push({
    type: "error",
    text: end < 0 ? "unclosed comment" : "comment ends before closing delimiter",
    at,
  });
  return at;
}

/** @returns the offset after the action */
function readAction(source: string, from: number, tokens: Token[]): number {
  for (let at = from, depth = 0; ;) {
    const rest = source.slice(at);
    const close = CLOSE.exec(rest)?.[0];
    if (close !== undefined && depth === 0) {
      tokens.push({ type: "close", text: "}}", at: at + close.length - 2 });
      return at + close.length;
    }
    const [type, text] = close === undefined ? scan(rest, depth) : failure("unclosed left paren");
    tokens.push({ type, text, at });
    if (type === "error") return at;
    depth += Number(type === "(") - Number(type === ")");
    at += text.length;
  }
}

type Scanned = readonly [type: Token["type"], text: string];

const failure = (message: string): Scanned => ["error", message];

const QUOTED: Readonly<Record<string, readonly [pattern: RegExp, name: string]>> = {
  '"': [/^"[^"\\\n]*(?:\\[^\n][^"\\\n]*)*"/, "quoted string"],
  "'": [/^'[^'\\\n]*(?:\\[^\n][^'\\\n]*)*'/, "character constant"],
  "`": [/^`[^`]*`/, "raw quoted string"],
};

/** @param depth the number of open parentheses */
function scan(rest: string, depth: number): Scanned {
  const [first] = rest;
  if (first === undefined) return failure("unclosed action");
  // The last space before `-}}` belongs to that mark.
  const space = /^[ \t\r\n]+(?!-\}\})/.exec(rest)?.[0];
  if (space !== undefined) return ["space", space];
  const [pattern, name] = QUOTED[first] ?? [];
  if (pattern !== undefined) {
    const text = pattern.exec(rest)?.[0];
    return text === undefined ? failure(`unterminated ${name}`) : ["literal", text];
  }
  if (/^(?:[-+]|\.?\d)/.test(rest)) return scanNumber(rest);
  if (/[.$\p{L}\p{Nd}_]/u.test(first)) return scanName(rest);
  if (first === ":") return rest[1] === "=" ? [":=", ":="] : failure("expected :=");
  if (first === ")" && depth === 0) return failure("unexpected right paren");
  if (first === "(" || first === ")" || first === "|" || first === "," || first === "=")
    return [first, first];
  return /[!-~]/.test(first)
    ? ["sign", first]
    : failure(`unrecognized character in action: ${unicodeName(first)}`);
}

/** Wider than Go's syntax of numbers, which `literals.ts` checks. */
const NUMBER = new RegExp(
  String.raw`^[-+]?(?:0x[\da-f_]*(?:\.[\da-f_]*)?(?:p[-+]?[\d_]*)?|0o[0-7_]*(?:\.[0-7_]*)?|0b[01_]*(?:\.[01_]*)?|` +
    String.raw`[\d_]*(?:\.[\d_]*)?(?:e[-+]?[\d_]*)?)`,
  "i",
);

function scanNumber(rest: string): Scanned {
  let text = "";
  // Only a complex number, such as `1+2i`, has a second part.
  for (let part = 0; part === 0 || (part === 1 && /^[-+]/.test(rest.slice(text.length))); part++) {
    text += NUMBER.exec(rest.slice(text.length))?.[0] ?? "";
    if (rest[text.length] === "i") text += "i";
    const letter = /^[\p{L}\p{Nd}_]/u.exec(rest.slice(text.length))?.[0] ?? "";
    if (letter !== "" || (part === 1 && !text.endsWith("i")))
      return failure(`bad number syntax: ${goQuote(text + letter)}`);
  }
  return ["literal", text];
}

const KEYWORDS = /^(?:block|break|continue|define|else|end|if|range|template|with)$/;

function scanName(rest: string): Scanned {
  const text = /^[.$]?[\p{L}\p{Nd}_]*/u.exec(rest)?.[0] ?? "";
  const bad = /^(?!\}\})[^ \t\r\n.,|:()]/u.exec(rest.slice(text.length))?.[0];
  if (bad !== undefined) return failure(`bad character ${unicodeName(bad)}`);
  if (text.startsWith(".")) return [text === "." ? "." : "field", text];
  if (text.startsWith("$")) return ["variable", text];
  return [KEYWORDS.test(text) ? "keyword" : /^(?:true|false|nil)$/.test(text) ? "literal" : "word", text];
}

/** Go's `%#U`, which shows the character only if it is printable. */
function unicodeName(char: string): string {
  const code = (char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0");
  return /[\p{C}\p{Z}]/u.test(char) ? `U+${code}` : `U+${code} '${char}'`;
}
