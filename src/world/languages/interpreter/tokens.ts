/** Tokenizer for interpreted programs. */
import { own } from "../../kit/shared";
import { UNSUPPORTED } from "./values";

export interface Token {
  /** `template` is an interpolated string. `line` starts a Python line, and its text is the indentation. */
  readonly kind: "name" | "number" | "text" | "template" | "sign" | "line" | "end";
  readonly text: string;
}

const QUOTED = String.raw`"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*'`;
const LONG = `"""[^]*?"""|'''[^]*?'''`;
const SIGN = String.raw`[=!]==?|[<>+-]=|=>|->|\+\+|\*\*|&&|\|\||\?\?|//|\S`;
const REST = String.raw`|(?<name>[A-Za-z_$][\w$]*)|(?<number>\d+(?:\.\d+)?)|(?<sign>${SIGN})`;
const JAVASCRIPT = String.raw`\s+|//.*|^#!.*|/\*[^]*?\*/|(?<text>${QUOTED}|\x60(?:[^\x60\\]|\\[^])*\x60)${REST}`;
const PYTHON = String.raw`\n(?<line>[ \t]*)|[ \t\r]+|#.*|\\\n|(?<mark>[bf]?)(?<text>${LONG}|${QUOTED})${REST}`;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", "\n": "" };
const END: Token = { kind: "end", text: "" };
/** Maximum program length. */
const LONGEST = 20_000;

function unescaped(letter: string): string {
  const known = own(ESCAPES, letter);
  if (known === undefined && /\w/.test(letter)) throw UNSUPPORTED;
  return known ?? letter;
}

function tokensOf(source: string, isPython: boolean): readonly Token[] {
  if (source.length > LONGEST) throw UNSUPPORTED;
  const tokens: Token[] = [];
  let depth = 0;
  for (const { groups = {} } of source.matchAll(new RegExp(isPython ? PYTHON : JAVASCRIPT, "g"))) {
    const { line, mark, text, name, number, sign } = groups;
    if (line !== undefined && depth === 0) {
      if (tokens.at(-1)?.kind === "line") tokens.pop();
      tokens.push({ kind: "line", text: line });
    } else if (text !== undefined) {
      const edge = isPython && /^(["'])\1\1/.test(text) ? 3 : 1;
      const said = text.slice(edge, -edge).replaceAll(/\\([^])/g, (_, one: string) => unescaped(one));
      tokens.push({ kind: mark === "f" || text.startsWith("`") ? "template" : "text", text: said });
    } else if (name !== undefined) tokens.push({ kind: "name", text: name });
    else if (number !== undefined) tokens.push({ kind: "number", text: number });
    else if (sign !== undefined) {
      depth += Number("([{".includes(sign)) - Number(")]}".includes(sign));
      tokens.push({ kind: "sign", text: sign });
    }
  }
  return tokens.at(-1)?.kind === "line" ? tokens.slice(0, -1) : tokens;
}

/** Maximum nesting depth of brackets and blocks. */
const DEEPEST = 40;

export class Tokens {
  readonly isPython: boolean;
  readonly #all: readonly Token[];
  #at = 0;
  #depth = 0;

  constructor(source: string, isPython: boolean) {
    this.isPython = isPython;
    this.#all = tokensOf(source, isPython);
  }

  ahead(by = 0): Token {
    return this.#all[this.#at + by] ?? END;
  }

  /** Whether the next token is this word or symbol. */
  sees(word: string, by = 0): boolean {
    const { kind, text } = this.ahead(by);
    return text === word && (kind === "name" || kind === "sign");
  }

  take(kind?: Token["kind"]): string {
    const next = this.ahead();
    if (next === END || (kind !== undefined && next.kind !== kind)) throw UNSUPPORTED;
    this.#at++;
    return next.text;
  }

  takes(word: string): boolean {
    return this.sees(word) && this.take() === word;
  }

  needs(word: string): void {
    if (!this.takes(word)) throw UNSUPPORTED;
  }

  /** Parses a comma-separated list up to the closing token. */
  list<T>(end: string, read: () => T): T[] {
    const all: T[] = [];
    while (!this.takes(end)) {
      all.push(read());
      if (!this.sees(end)) this.needs(",");
    }
    return all;
  }

  /** Parses a recursive construct, enforcing the depth limit. */
  nested<T>(read: () => T): T {
    if (++this.#depth > DEEPEST) throw UNSUPPORTED;
    const made = read();
    this.#depth--;
    return made;
  }
}
