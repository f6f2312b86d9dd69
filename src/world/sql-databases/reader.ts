/** SQL tokenizer. */
import { SqlError } from "./errors";

interface Token {
  readonly kind: "word" | "name" | "text" | "number" | "sign" | "end";
  readonly text: string;
  readonly at: number;
}

const QUOTED = String.raw`'(?:[^'\\]|\\[^]|'')*'|"(?:[^"\\]|\\[^]|"")*"|` + "`[^`]*`";
const COMMENT = String.raw`--[^\n]*|\/\*[^]*?\*\/`;
const TOKENS = new RegExp(
  String.raw`\s+|${COMMENT}|${QUOTED}|\d+(?:\.\d+)?|@{0,2}[\p{L}_][\p{L}\d_$]*|<>|<=|>=|!=|\|\||[^]`,
  "gu",
);
/** Tokens for splitting statements. An unterminated string extends to the end of the input. */
const PARTS = new RegExp(String.raw`${COMMENT}|${QUOTED}|['"\x60][^]*|;|\\[gG]|[^]`, "gu");

/** Unsupported SQL keywords. The reserved ones cannot be identifiers. */
const RESERVED =
  "case cast distinct exists grant group having inner join left natural right union with".split(" ");
const UNSUPPORTED = new Set([
  ...RESERVED,
  ...(
    "alter analyze begin call change commit except explain flush full intersect kill load lock over prepare " +
    "references rename reset returning revoke rollback set start stop user vacuum view /"
  ).split(" "),
]);

export interface Statement {
  readonly text: string;
  /** The 1-based starting line. */
  readonly line: number;
  /** Whether the statement ends with `\G`, which selects vertical output. */
  readonly vertical: boolean;
}

/** Whether the text contains only whitespace and comments. */
const isBlank = (text: string): boolean => text.replaceAll(new RegExp(COMMENT, "g"), "").trim() === "";

/** Splits text into complete statements and an unterminated remainder. */
export function statementsIn(source: string): {
  readonly whole: readonly Statement[];
  readonly rest: string;
} {
  const whole: Statement[] = [];
  let text = "";
  let lines = 1;
  for (const [part] of source.matchAll(PARTS)) {
    if (/^(?:;|\\[gG])$/.test(part)) {
      const begin = lines - text.trimStart().split("\n").length + 1;
      if (!isBlank(text)) whole.push({ text: text.trim(), line: begin, vertical: part === "\\G" });
      text = "";
    } else {
      text += part;
      lines += part.split("\n").length - 1;
    }
  }
  return { whole, rest: text };
}

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", "0": "\0" };

function unquoted(text: string, isMysql: boolean): string {
  const inner = text.slice(1, -1).replaceAll(text.charAt(0).repeat(2), text.charAt(0));
  return isMysql ? inner.replaceAll(/\\([^])/g, (_, c: string) => ESCAPES[c] ?? c) : inner;
}

/** Maximum operators and parentheses per expression, to prevent a stack overflow. */
const MAX_PARTS = 300;

export class Reader {
  readonly isMysql: boolean;
  /** The number of operators and parentheses in the current expression. */
  parts = 0;
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(text: string, isMysql: boolean) {
    this.#text = text;
    this.isMysql = isMysql;
    this.#tokens = [...text.matchAll(TOKENS)].flatMap(({ 0: found, index: at }): Token[] => {
      const first = found.charAt(0);
      if (/^(?:\s|--|\/\*)/.test(found)) return [];
      if (found.length > 1 && /['"`]/.test(first)) {
        const kind = first === "'" || (first === '"' && isMysql) ? "text" : "name";
        return [{ kind, text: unquoted(found, isMysql), at }];
      }
      return [
        { kind: /\d/.test(first) ? "number" : /[@\p{L}_]/u.test(first) ? "word" : "sign", text: found, at },
      ];
    });
  }

  get next(): Token {
    return this.#tokens[this.#at] ?? { kind: "end", text: "", at: this.#text.length };
  }

  take(): Token {
    const { next } = this;
    this.#at++;
    return next;
  }

  /** The source text from an offset to the current token. */
  since(at: number): string {
    return this.#text.slice(at, this.next.at).trim();
  }

  /** Consumes these words if all of them come next. */
  takes(words: string): boolean {
    const wanted = words.split(" ");
    const isNext = wanted.every((word, i) => {
      const { kind = "end", text = "" } = this.#tokens[this.#at + i] ?? {};
      return (kind === "word" || kind === "sign") && text.toLowerCase() === word;
    });
    if (isNext) this.#at += wanted.length;
    return isNext;
  }

  needs(words: string): void {
    if (!this.takes(words)) this.fail();
  }

  name(): string {
    const { kind, text } = this.next;
    const isReserved = kind === "word" && RESERVED.includes(text.toLowerCase());
    if (isReserved || (kind !== "word" && kind !== "name")) this.fail();
    this.#at++;
    return kind === "word" && !this.isMysql ? text.toLowerCase() : text;
  }

  list<T>(item: () => T): T[] {
    const items = [item()];
    while (this.takes(",")) items.push(item());
    return items;
  }

  part(): void {
    if (++this.parts > MAX_PARTS) throw new SqlError("too deep");
  }

  end(): void {
    if (this.next.kind !== "end") this.fail();
  }

  fail(): never {
    const { kind, text, at } = this.next;
    if (kind !== "text" && UNSUPPORTED.has(text.toLowerCase()))
      throw new SqlError("unsupported", [text.toUpperCase()], at);
    throw new SqlError("syntax", [text, this.#text.slice(at)], at);
  }
}
