import { closingBrace, closingBracket, DOCUMENT } from "./brackets";
import { unescaped } from "./escapes";
import { INCOMPLETE, ScriptFault, TOO_DEEP, unexpected } from "./fault";
import { readParameter } from "./parameter";
import type { Part, Script, Word } from "./script";

/** Sorted so that the longest operator matches first. */
const OPERATORS = [
  "2>&1",
  "1>&2",
  "2>>",
  "1>>",
  "&>>",
  "<<<",
  ">&2",
  ">&1",
  "||",
  "&&",
  ";;",
  "|&",
  ">>",
  ">|",
  "2>",
  "1>",
  "&>",
  "|",
  ";",
  "(",
  ")",
  ">",
  "<",
  "&",
  "\n",
] as const;

const NUMBERED = /(\d{0,3})([<>])&(\d{1,3}(?!\d)|-)|([3-9]|\d{2,3})(<>|>>|>|<(?!<))/y;

export type Operator = (typeof OPERATORS)[number];

export type Token = { readonly line: number } & (
  | { readonly kind: "copy"; readonly fd: number; readonly to: number | undefined }
  | { readonly kind: "open"; readonly fd: number; readonly sign: string }
  | {
      readonly kind: "word";
      readonly word: Word;
      /** The elements of `NAME=(…)`. */
      readonly list?: readonly Word[];
    }
  | { readonly kind: "operator"; readonly operator: Operator }
  | { readonly kind: "document"; readonly word: Word }
  /** `((…))`, which is split at semicolons after `for`. */
  | { readonly kind: "arithmetic"; readonly words: readonly Word[] }
);

/** Parameter names allowed after `$` without braces. */
const NAME = /^(?:[A-Za-z_]\w*|[?#@*$!\d-])/;

/** Matches literal characters in a here-document. */
const PLAIN = /[^$`\\]+/y;

/** Matches literal characters in an unquoted word. */
const LETTERS = /[\w./:=@%+,~^-]+/y;

/** Words after which a command begins. */
const BEFORE_COMMAND = /^(?:do|then|else|elif|if|while|until|for|!|\{)$/;

/** The maximum nesting depth of `${…}`. */
const MAX_DEPTH = 10;

/** Matches the body of `$(<FILE)`, which expands to the file's contents. */
const FILE_ALONE = /^\s*<\s*(?:[^\s<>&|;()"']+|"[^"]*"|'[^']*')\s*$/;

/** A here-document whose body has not been read yet, and the index of its token. */
interface Pending {
  readonly at: number;
  readonly end: string;
  readonly literal: boolean;
  readonly strip: boolean;
}

/** Parses a nested script that starts at the given line. */
type Parse = (text: string, line: number) => Script;

class Lexer {
  readonly #text: string;
  readonly #depth: number;
  readonly tokens: Token[] = [];
  #at = 0;
  #parts: Part[] | undefined;
  #list: readonly Word[] | undefined;
  #pending: Pending[] = [];
  #line: number;
  /** The file descriptor for the next `<(…)`. It counts down from 63, as in bash. */
  #descriptor = 63;
  #counted = 0;
  /** Whether the lexer is inside `[[ … ]]`. `expression` means that the next word is a regular expression. */
  #test: "no" | "yes" | "expression" = "no";
  readonly #parse: Parse;

  constructor(text: string, parse: Parse, line: number, depth = 0) {
    if (depth > MAX_DEPTH) throw new ScriptFault(TOO_DEEP);
    this.#text = text;
    this.#parse = parse;
    this.#line = line;
    this.#depth = depth;
  }

  run(): readonly Token[] {
    while (this.#at < this.#text.length) this.#next();
    this.#endWord();
    if (this.#pending.length > 0) throw new ScriptFault(INCOMPLETE);
    return this.tokens;
  }

  /** Reads a here-document body, in which `$` and backticks expand but quotes are literal. */
  template(): Word {
    this.#addText("", true);
    while (this.#at < this.#text.length) {
      PLAIN.lastIndex = this.#at;
      const [text = ""] = PLAIN.exec(this.#text) ?? [];
      if (text !== "") {
        this.#addText(text, true);
        this.#at += text.length;
      } else this.#inQuotes(this.#text[this.#at] as string, "\\$`\n");
    }
    return this.#parts ?? [];
  }

  /** Reads a word inside `${…}`, which may contain whitespace. */
  operand(quoted: boolean): Word {
    while (this.#at < this.#text.length) {
      const c = this.#text[this.#at] as string;
      if (quoted && c === '"') this.#at++;
      else if (quoted) this.#inQuotes(c, '"\\$`}\n');
      else this.#character(c);
    }
    return this.#parts ?? [];
  }

  #next(): void {
    const c = this.#text[this.#at] as string;
    if (c === " " || c === "\t" || c === "\r") {
      this.#endWord();
      this.#at++;
      return;
    }
    // A digit at the start of a word may begin a redirection operator.
    LETTERS.lastIndex = this.#at;
    const [letters = ""] = this.#parts === undefined && /\d/.test(c) ? [] : (LETTERS.exec(this.#text) ?? []);
    if (letters !== "") {
      this.#addText(letters, false);
      this.#at += letters.length;
      return;
    }
    if (this.#test === "expression" && c !== "\n") {
      this.#character(c);
      return;
    }
    if (c === "#" && this.#parts === undefined) {
      while (this.#at < this.#text.length && this.#text[this.#at] !== "\n") this.#at++;
      return;
    }
    if (this.#text.startsWith("<<", this.#at) && this.#text[this.#at + 2] !== "<") {
      this.#document();
      return;
    }
    if (c === "<" && this.#text[this.#at + 1] === "(") {
      const end = closingBracket(this.#text, this.#at + 1);
      const body = this.#script(this.#text.slice(this.#at + 2, end));
      this.#add({ kind: "command", body, quoted: true, file: `/dev/fd/${this.#descriptor--}` });
      this.#at = end + 1;
      return;
    }
    if (c === "(" && (this.#array() || this.#arithmetic())) return;
    if (this.#numbered()) return;
    const operator = this.#operator();
    if (operator !== undefined) this.#take(operator);
    else this.#character(c);
  }

  /** Reads a redirection of a descriptor beyond 2, if one is next. */
  #numbered(): boolean {
    NUMBERED.lastIndex = this.#at;
    const [all = "", copied = "", way, to, opened, sign = ""] = NUMBERED.exec(this.#text) ?? [];
    if (all === "" || (/^\d/.test(all) && this.#parts !== undefined) || OPERATORS.some((one) => one === all))
      return false;
    this.#endWord();
    const fd = Number(opened ?? (copied || (way === "<" ? 0 : 1)));
    const line = this.#here();
    this.tokens.push(
      opened === undefined
        ? { line, kind: "copy", fd, to: to === "-" ? undefined : Number(to) }
        : { line, kind: "open", fd, sign },
    );
    this.#at += all.length;
    return true;
  }

  /** Matches an operator. Operators with a leading digit match only at the start of a word. */
  #operator(): Operator | undefined {
    return OPERATORS.find(
      (sign) => this.#text.startsWith(sign, this.#at) && (this.#parts === undefined || !/^\d/.test(sign)),
    );
  }

  #take(operator: Operator): void {
    this.#endWord();
    this.tokens.push({ kind: "operator", operator, line: this.#here() });
    this.#at += operator.length;
    if (operator === "\n" && this.#pending.length > 0) this.#documents();
  }

  /** Returns the current line number. */
  #here(): number {
    for (; this.#counted < this.#at; this.#counted++) if (this.#text[this.#counted] === "\n") this.#line++;
    return this.#line;
  }

  /** Reads an array assignment, `NAME=(a b c)`. */
  #array(): boolean {
    const [first] = this.#parts ?? [];
    if (this.#parts?.length !== 1 || first?.kind !== "text" || first.quoted) return false;
    if (!/^[A-Za-z_]\w*\+?=$/.test(first.text)) return false;
    const end = closingBracket(this.#text, this.#at);
    const inner = this.#inner(`${this.#text.slice(this.#at + 1, end)}\n`);
    this.#list = inner.run().flatMap((token) => (token.kind === "word" ? [token.word] : []));
    this.#at = end + 1;
    return true;
  }

  /** Reads `((…))` in command position. */
  #arithmetic(): boolean {
    if (this.#parts !== undefined || this.#text[this.#at + 1] !== "(") return false;
    const last = this.tokens.at(-1);
    const begins = last?.kind === "word" ? BEFORE_COMMAND.test(plain(last.word) ?? "") : true;
    if (!begins) return false;
    const end = closingBracket(this.#text, this.#at);
    if (closingBracket(this.#text, this.#at + 1) !== end - 1) return false;
    const inner = this.#text.slice(this.#at + 2, end - 1);
    const words = last?.kind === "word" && plain(last.word) === "for" ? inner.split(";") : [inner];
    this.tokens.push({
      kind: "arithmetic",
      words: words.map((w) => this.#inner(w).template()),
      line: this.#here(),
    });
    this.#at = end + 1;
    return true;
  }

  #inner(text: string): Lexer {
    return new Lexer(text, this.#parse, this.#here(), this.#depth + 1);
  }

  #script(text: string): Script {
    return this.#parse(text, this.#here());
  }

  #character(c: string): void {
    switch (c) {
      case "'":
        this.#addText(this.#single(this.#at + 1), true);
        break;
      case '"':
        this.#at++;
        this.#double();
        break;
      case "\\":
        this.#backslash();
        break;
      case "$":
        if (this.#text[this.#at + 1] === "'") this.#escaped();
        else this.#dollar(false);
        break;
      case "`":
        this.#backticks(false);
        break;
      default:
        this.#addText(c, false);
        this.#at++;
    }
  }

  /** Reads a single-quoted string, starting after the opening quote. */
  #single(from: number): string {
    const end = this.#text.indexOf("'", from);
    if (end < 0) throw new ScriptFault(INCOMPLETE);
    this.#at = end + 1;
    return this.#text.slice(from, end);
  }

  /** Reads `$'…'`, in which a backslash can escape the quote. */
  #escaped(): void {
    let end = this.#at + 2;
    while (end < this.#text.length && this.#text[end] !== "'") end += this.#text[end] === "\\" ? 2 : 1;
    if (end >= this.#text.length) throw new ScriptFault(INCOMPLETE);
    this.#addText(unescaped(this.#text.slice(this.#at + 2, end)), true);
    this.#at = end + 1;
  }

  #backslash(): void {
    const next = this.#text[this.#at + 1];
    // A trailing line continuation makes the input incomplete.
    if (next === undefined || (next === "\n" && this.#at + 2 >= this.#text.length))
      throw new ScriptFault(INCOMPLETE);
    if (next !== "\n") this.#addText(next, true);
    this.#at += 2;
  }

  #double(): void {
    const begin = this.#at;
    for (;;) {
      const c = this.#text[this.#at];
      if (c === undefined) throw new ScriptFault(INCOMPLETE);
      if (c === '"') break;
      this.#inQuotes(c, '"\\$`\n');
    }
    // Empty quotes produce an empty argument, whereas "$@" may produce no arguments.
    if (this.#at === begin) this.#addText("", true);
    this.#at++;
  }

  /** Reads a character in a quoted context, where only `$`, backticks and some backslash escapes are special. */
  #inQuotes(c: string, escapable: string): void {
    const next = this.#text[this.#at + 1];
    if (c === "$") this.#dollar(true);
    else if (c === "`") this.#backticks(true);
    else if (c === "\\" && next !== undefined && escapable.includes(next)) {
      if (next !== "\n") this.#addText(next, true);
      this.#at += 2;
    } else {
      this.#addText(c, true);
      this.#at++;
    }
  }

  #dollar(quoted: boolean): void {
    const next = this.#text[this.#at + 1];
    if (next === "(") {
      const end = closingBracket(this.#text, this.#at + 1);
      const inner = this.#text.slice(this.#at + 2, end);
      if (inner.startsWith("(") && closingBracket(this.#text, this.#at + 2) === end - 1)
        this.#add({ kind: "arithmetic", expression: this.#inner(inner.slice(1, -1)).template(), quoted });
      else this.#add({ kind: "command", body: this.#script(inner.replace(FILE_ALONE, "cat $&")), quoted });
      this.#at = end + 1;
    } else if (next === "{") {
      const end = closingBrace(this.#text, this.#at + 2, quoted);
      const inner = this.#text.slice(this.#at + 2, end);
      this.#add(readParameter(inner, quoted, (text, inQuotes) => this.#inner(text).operand(inQuotes)));
      this.#at = end + 1;
    } else {
      const found = NAME.exec(this.#text.slice(this.#at + 1, this.#at + 200));
      if (found === null) this.#addText("$", quoted);
      else this.#add({ kind: "variable", name: found[0], quoted });
      this.#at += 1 + (found?.[0].length ?? 0);
    }
  }

  #backticks(quoted: boolean): void {
    let inner = "";
    for (let i = this.#at + 1; ; i++) {
      let c = this.#text[i];
      if (c === "`") {
        this.#at = i + 1;
        break;
      }
      if (c === "\\" && "\\`$".includes(this.#text[i + 1] ?? " ")) c = this.#text[++i];
      if (c === undefined) throw new ScriptFault(INCOMPLETE);
      inner += c;
    }
    this.#add({ kind: "command", body: this.#script(inner), quoted });
  }

  #document(): void {
    this.#endWord();
    DOCUMENT.lastIndex = this.#at;
    const found = DOCUMENT.exec(this.#text);
    if (found === null) throw new ScriptFault(unexpected("newline"));
    const literal = found[4] === undefined || found[0].includes("\\");
    const end = found[2] ?? found[3] ?? found[4] ?? "";
    this.#pending.push({ at: this.tokens.length, end, literal, strip: found[1] === "-" });
    this.tokens.push({ kind: "document", word: [], line: this.#here() });
    this.#at += found[0].length;
  }

  /** Reads the bodies of the here-documents opened on the previous line. */
  #documents(): void {
    for (const { at, end, literal, strip } of this.#pending) {
      const lines: string[] = [];
      for (;;) {
        if (this.#at >= this.#text.length) throw new ScriptFault(INCOMPLETE);
        const stop = this.#text.indexOf("\n", this.#at);
        const raw = this.#text.slice(this.#at, stop < 0 ? undefined : stop);
        const line = strip ? raw.replace(/^\t+/, "") : raw;
        this.#at = stop < 0 ? this.#text.length : stop + 1;
        if (line.replace(/\r$/, "") === end) break;
        if (stop < 0) throw new ScriptFault(INCOMPLETE);
        lines.push(`${line}\n`);
      }
      const text = lines.join("");
      const word: Word = literal ? [{ kind: "text", text, quoted: true }] : this.#inner(text).template();
      this.tokens[at] = { kind: "document", word, line: this.#line };
    }
    this.#pending = [];
  }

  #addText(text: string, quoted: boolean): void {
    this.#parts ??= [];
    const last = this.#parts.at(-1);
    if (last?.kind === "text" && last.quoted === quoted) {
      this.#parts[this.#parts.length - 1] = { kind: "text", text: last.text + text, quoted };
    } else this.#parts.push({ kind: "text", text, quoted });
  }

  #add(part: Part): void {
    this.#parts ??= [];
    this.#parts.push(part);
  }

  #endWord(): void {
    const word = this.#parts;
    if (word === undefined) return;
    const list = this.#list;
    this.tokens.push({ kind: "word", word, line: this.#here(), ...(list === undefined ? {} : { list }) });
    this.#parts = undefined;
    this.#list = undefined;
    const text = plain(word);
    if (text === "[[") this.#test = "yes";
    else if (text === "]]") this.#test = "no";
    else if (this.#test !== "no") this.#test = text === "=~" ? "expression" : "yes";
  }
}

/** Returns the text of a word if it has no quotes or expansions. */
export function plain(word: Word): string | undefined {
  const [part] = word;
  return word.length === 1 && part?.kind === "text" && !part.quoted ? part.text : undefined;
}

/**
 * Splits a script into words and operators, calling `parse` for the content of `$(…)`.
 * @throws ScriptFault
 */
export function tokenize(text: string, parse: Parse, line: number): readonly Token[] {
  return new Lexer(text, parse, line).run();
}
