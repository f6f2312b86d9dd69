/**
 * A fast parser for the YAML subset that kubectl and similar tools write: blocks, strings and numbers. Anchors,
 * tags, flow style and trailing comments throw `UnsupportedYaml`, and are left to the full parser.
 */
import { MAX_DEPTH } from "../../../shared/data/max-depth";
import { resolvePlain } from "../../../shared/text/yaml-scalar";

/** The input needs the full parser. */
export class UnsupportedYaml extends Error {}

/** Parses one unsupported entry of the top-level `items`, in lines [from, to). */
export type FallbackParser = (from: number, to: number) => unknown;

/** Parses one document, omitting the keys in `skips`. */
export function readPlainYaml(
  lines: readonly string[],
  skips: ReadonlySet<string>,
  fallback: FallbackParser,
): unknown {
  return new PlainReader(lines, skips, fallback).document();
}

const SPACE = 32;
const HASH = 35;
const DASH = 45;
/** One column can hold both a map and a list. Deeper input goes to the full parser, which checks the depth. */
const MAX_COLUMN = MAX_DEPTH / 2 - 2;

/** Indicators that cannot start a plain scalar. */
const INDICATORS = /^(?:[&*!%@`#{}[\],|>"'\t]|[-?:](?:[ \t]|$))/;
const LITERAL = /^\|(?:([1-9])?([+-])?|([+-])([1-9]))$/;

class PlainReader {
  readonly #lines: readonly string[];
  readonly #skips: ReadonlySet<string>;
  readonly #fallback: FallbackParser;
  readonly #keys = new Map<string, string>();
  #at = 0;

  constructor(lines: readonly string[], skips: ReadonlySet<string>, fallback: FallbackParser) {
    this.#lines = lines;
    this.#skips = skips;
    this.#fallback = fallback;
  }

  document(): unknown {
    const column = this.#next();
    if (column < 0) return null;
    const value = this.#isItem(column) ? this.#list(column, false) : this.#record(column, true);
    if (this.#next() >= 0) throw new UnsupportedYaml();
    return value;
  }

  /** Skips blank and comment lines, and returns the next line's indentation; -1 at the end. */
  #next(): number {
    for (; this.#at < this.#lines.length; this.#at++) {
      const line = this.#lines[this.#at] ?? "";
      const column = indentOf(line);
      if (column < line.length && line.charCodeAt(column) !== HASH) return column;
    }
    return -1;
  }

  #isItem(column: number): boolean {
    const line = this.#lines[this.#at] ?? "";
    return (
      line.charCodeAt(column) === DASH &&
      (line.charCodeAt(column + 1) === SPACE || column + 1 === line.length)
    );
  }

  #record(column: number, isRoot = false): Record<string, unknown> {
    if (column > MAX_COLUMN) throw new UnsupportedYaml();
    const result: Record<string, unknown> = {};
    for (;;) {
      const line = this.#lines[this.#at] ?? "";
      const end = keyEnd(line, column);
      if (end < 0) throw new UnsupportedYaml();
      const key = this.#key(line.slice(column, end));
      const rest = line.slice(end + 1).trim();
      if (this.#skips.has(key)) this.#skip(column);
      else
        result[key] =
          rest === "" ? this.#below(column, isRoot && key === "items") : this.#value(rest, column);
      const next = this.#next();
      if (next < column) return result;
      if (next > column || this.#isItem(column)) throw new UnsupportedYaml();
    }
  }

  /** The value of a key that ends its line. */
  #below(column: number, allowsFallback: boolean): unknown {
    this.#at++;
    const inner = this.#next();
    if (inner >= column && this.#isItem(inner)) return this.#list(inner, allowsFallback);
    return inner > column ? this.#record(inner) : null;
  }

  #key(text: string): string {
    let key = this.#keys.get(text);
    if (key !== undefined) return key;
    if (text.startsWith('"')) key = unescaped(text.slice(1, -1));
    else if (text.startsWith("'")) key = text.slice(1, -1).replaceAll("''", "'");
    else if (INDICATORS.test(text) || text.includes(" #") || text === "<<") throw new UnsupportedYaml();
    else key = String(resolvePlain(text.trimEnd()));
    if (key === "__proto__") throw new UnsupportedYaml();
    this.#keys.set(text, key);
    return key;
  }

  /** Skips a key and its value. */
  #skip(column: number): void {
    do this.#at++;
    while (this.#next() > column || this.#isItem(column));
  }

  #list(column: number, allowsFallback: boolean): unknown[] {
    if (column > MAX_COLUMN) throw new UnsupportedYaml();
    const result: unknown[] = [];
    do {
      const from = this.#at;
      try {
        result.push(this.#item(column));
        if (this.#next() > column) throw new UnsupportedYaml();
      } catch (e) {
        if (!(e instanceof UnsupportedYaml) || !allowsFallback) throw e;
        this.#at = from;
        do this.#at++;
        while (this.#next() > column);
        result.push(this.#fallback(from, this.#at));
      }
    } while (this.#next() === column && this.#isItem(column));
    return result;
  }

  #item(column: number): unknown {
    const line = this.#lines[this.#at] ?? "";
    let inner = column + 1;
    while (line.charCodeAt(inner) === SPACE) inner++;
    if (inner >= line.length) {
      this.#at++;
      const next = this.#next();
      if (next <= column) return null;
      return this.#isItem(next) ? this.#list(next, false) : this.#record(next);
    }
    if (this.#isItem(inner)) return this.#list(inner, false);
    return keyEnd(line, inner) < 0 ? this.#value(line.slice(inner).trim(), column) : this.#record(inner);
  }

  /** Parses a value that starts on the line of its key or dash, which is at `column`. */
  #value(rest: string, column: number): unknown {
    if (rest.startsWith('"') || rest.startsWith("'")) return this.#quoted(rest);
    if (rest.startsWith("|")) return this.#literal(rest, column);
    if (rest !== "{}" && rest !== "[]") return this.#plain(rest, column);
    this.#at++;
    return rest === "{}" ? {} : [];
  }

  #plain(first: string, column: number): unknown {
    if (INDICATORS.test(first)) throw new UnsupportedYaml();
    let text = "";
    for (let part = first, breaks = 0; ;) {
      if (part.includes(": ") || part.endsWith(":") || part.includes(" #")) throw new UnsupportedYaml();
      text += folded(breaks) + part;
      const here = this.#at++;
      if (this.#next() <= column) break;
      breaks = this.#at - here;
      // A comment line ends the scalar.
      if (this.#lines.slice(here + 1, this.#at).some((line) => line.includes("#")))
        throw new UnsupportedYaml();
      part = (this.#lines[this.#at] ?? "").trim();
    }
    const value = resolvePlain(text);
    if (typeof value === "number" && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER))
      throw new UnsupportedYaml();
    return value;
  }

  /** Parses a quoted scalar, which may span lines. */
  #quoted(first: string): string {
    const isDouble = first.startsWith('"');
    let text = first;
    let end = quoteEnd(text, 1);
    for (let breaks = 1; end < 0; breaks++) {
      if (++this.#at >= this.#lines.length) throw new UnsupportedYaml();
      const part = (this.#lines[this.#at] ?? "").trim();
      if (part === "") continue;
      const scanned = text.length;
      if (isDouble && text.endsWith("\\")) {
        // Either the break itself is escaped, or the space that was trimmed.
        if (breaks > 1 || !(this.#lines[this.#at - 1] ?? "").endsWith("\\")) throw new UnsupportedYaml();
        text = text.slice(0, -1) + part;
        end = quoteEnd(text, scanned - 1);
      } else {
        text += folded(breaks) + part;
        end = quoteEnd(text, scanned);
      }
      breaks = 0;
    }
    if (end !== text.length - 1) throw new UnsupportedYaml();
    this.#at++;
    return isDouble ? unescaped(text.slice(1, -1)) : text.slice(1, -1).replaceAll("''", "'");
  }

  #literal(header: string, column: number): string {
    const parts = LITERAL.exec(header);
    if (parts === null) throw new UnsupportedYaml();
    const explicitIndent = parts[1] ?? parts[4];
    const chomp = parts[2] ?? parts[3];
    let indent = explicitIndent === undefined ? -1 : Math.max(column, 0) + Number(explicitIndent);
    const text: string[] = [];
    for (this.#at++; this.#at < this.#lines.length; this.#at++) {
      const line = this.#lines[this.#at] ?? "";
      const own = indentOf(line);
      if (own === line.length) {
        text.push(indent < 0 ? "" : line.slice(indent));
        continue;
      }
      if (indent < 0) indent = Math.max(own, column + 1);
      if (own < indent) break;
      text.push(line.slice(indent));
    }
    if (chomp === "+") return text.map((line) => `${line}\n`).join("");
    while (text.at(-1) === "") text.pop();
    return text.length === 0 ? "" : text.join("\n") + (chomp === "-" ? "" : "\n");
  }
}

function indentOf(line: string): number {
  let column = 0;
  while (line.charCodeAt(column) === SPACE) column++;
  return column;
}

/** Folds consecutive line breaks in a multi-line scalar. */
const folded = (breaks: number): string => (breaks === 1 ? " " : "\n".repeat(Math.max(0, breaks - 1)));

/** The index of the colon after the key that starts at `column`; -1 if there is no key. */
function keyEnd(line: string, column: number): number {
  const first = line[column];
  if (first === '"' || first === "'") {
    const end = quoteEnd(line, column + 1, first);
    const isKey = end > 0 && line[end + 1] === ":" && (end + 2 === line.length || line[end + 2] === " ");
    return isKey ? end + 1 : -1;
  }
  const found = line.indexOf(": ", column);
  return found < 0 && line.endsWith(":") ? line.length - 1 : found;
}

/** The index of the closing quote at or after `from`; -1 if there is none. */
function quoteEnd(text: string, from: number, quote = text[0] ?? ""): number {
  for (let at = text.indexOf(quote, from); at >= 0; at = text.indexOf(quote, at + 1)) {
    if (quote === "'") {
      if (text[at + 1] !== quote) return at;
      at++;
      continue;
    }
    let before = at;
    while (text[before - 1] === "\\") before--;
    if ((at - before) % 2 === 0) return at;
  }
  return -1;
}

const ESCAPES: Readonly<Record<string, string>> = {
  "0": "\0",
  a: "\u0007",
  b: "\b",
  t: "\t",
  n: "\n",
  v: "\v",
  f: "\f",
  r: "\r",
  e: "\u001b",
  " ": " ",
  '"': '"',
  "/": "/",
  "\\": "\\",
  N: "\u0085",
  _: "\u00a0",
  L: "\u2028",
  P: "\u2029",
};

function unescaped(text: string): string {
  if (!text.includes("\\")) return text;
  return text.replace(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([^]))/g,
    (_all, x: string | undefined, u: string | undefined, long: string | undefined, one = "") => {
      const code = x ?? u ?? long;
      if (code !== undefined && Number.parseInt(code, 16) <= 0x10ffff)
        return String.fromCodePoint(Number.parseInt(code, 16));
      const char = ESCAPES[String(one)];
      if (char === undefined) throw new UnsupportedYaml();
      return char;
    },
  );
}
