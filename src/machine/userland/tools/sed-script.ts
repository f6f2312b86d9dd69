/** Parser for sed scripts. */
import { readPattern, type Search, type Spans } from "../text/pattern";

/** A line address. `last` is `$`, and `again` reuses the previous regex. */
export type Address =
  | { readonly t: "line"; readonly number: number }
  | { readonly t: "last" | "again" }
  | { readonly t: "pattern"; readonly search: Search }
  /** `step` is `0~3`. As range ends, `more` is `+2` and `multiple` is `~4`. */
  | { readonly t: "step"; readonly first: number; readonly step: number }
  | { readonly t: "more" | "multiple"; readonly number: number };

export interface Command {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negated: boolean;
  readonly name: string;
  /** The argument: text to insert, a label, a file name, or the target characters of `y`. */
  readonly text: string;
  /** The regex of `s`, or the source characters of `y`. If undefined, the previous regex is reused. */
  readonly find?: Search | string | undefined;
  /** Computes the replacement for `s`. */
  readonly by?: (text: string, spans: Spans) => string;
  readonly flags: string;
}

/** A syntax error and its offset in the script. */
export class SedFault extends Error {
  readonly at: number;

  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }
}

const TURNS: Readonly<Record<string, (text: string) => string>> = {
  U: (text) => text.toUpperCase(),
  L: (text) => text.toLowerCase(),
  u: (text) => text.slice(0, 1).toUpperCase() + text.slice(1),
  l: (text) => text.slice(0, 1).toLowerCase() + text.slice(1),
};

const PIECE = /\\(\d)|\\([ULulE])|\\([^])|&|[^\\&]+|\\/g;
const SIGNS: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r" };

/** Compiles a replacement, with `&` and `\1` references and `\U…\E` and `\u` case conversion. */
function replacement(text: string): (found: string, spans: Spans) => string {
  const pieces = [...text.matchAll(PIECE)];
  return (whole, spans) => {
    let made = "";
    let [all, next] = ["E", ""];
    for (const [piece, group, turn, sign] of pieces) {
      if (turn !== undefined) {
        if (turn === "u" || turn === "l") next = turn;
        else all = turn;
        continue;
      }
      const [from, to] = (group === undefined ? spans[0] : spans[Number(group)]) ?? [0, 0];
      const isFound = group !== undefined || piece === "&";
      let more = isFound
        ? whole.slice(Math.max(0, from), Math.max(0, to))
        : sign === undefined
          ? piece
          : (SIGNS[sign] ?? sign);
      more = TURNS[all]?.(more) ?? more;
      if (next !== "" && more !== "") [more, next] = [TURNS[next]?.(more) ?? more, ""];
      made += more;
    }
    return made;
  };
}

export class Reader {
  readonly #text: string;
  readonly #extended: boolean;
  #at = 0;
  #open = 0;

  constructor(text: string, extended: boolean) {
    this.#text = text;
    this.#extended = extended;
  }

  commands(): readonly Command[] {
    const found: Command[] = [];
    for (;;) {
      this.#take(/(?:[\s;]|#[^\n]*)*/y);
      if (this.#at >= this.#text.length) {
        if (this.#open > 0) throw new SedFault(0, "unmatched `{'");
        return found;
      }
      const from = this.#address();
      const to = from !== undefined && this.#take(/\s*,\s*/y) !== "" ? this.#address(true) : undefined;
      const negated = this.#take(/\s*!\s*/y) !== "";
      this.#take(/\s*/y);
      found.push({ from, to, negated, ...this.#command() });
    }
  }

  #wrong(message: string): SedFault {
    return new SedFault(this.#at, message);
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const [text = ""] = pattern.exec(this.#text) ?? [];
    this.#at += text.length;
    return text;
  }

  #address(isEnd = false): Address | undefined {
    const number = this.#take(/\d+/y);
    const step = this.#take(/~\d*/y);
    if (number !== "" && step !== "")
      return { t: "step", first: Number(number), step: Number(step.slice(1)) };
    if (number !== "") return { t: "line", number: Number(number) };
    if (step !== "") return { t: "multiple", number: Number(step.slice(1)) };
    if (isEnd) {
      const more = this.#take(/\+\d+/y);
      if (more !== "") return { t: "more", number: Number(more) };
    }
    if (this.#take(/\$/y) !== "") return { t: "last" };
    const [, other] = /^(?:\\([^])|\/)/.exec(this.#text.slice(this.#at)) ?? [undefined, undefined];
    if (this.#text[this.#at] !== "/" && other === undefined) {
      if (isEnd) throw this.#wrong("unexpected `,'");
      return undefined;
    }
    this.#at += other === undefined ? 1 : 2;
    const source = this.#until(other ?? "/", "address regex", true);
    const flags = this.#take(/[IM]*/y);
    const search = this.#pattern(source, flags);
    return search === undefined ? { t: "again" } : { t: "pattern", search };
  }

  /** Reads up to the next delimiter and consumes it. Delimiters in bracket expressions are literal. */
  #until(separator: string, what: string, isPattern = false): string {
    let text = "";
    let brackets = false;
    for (; this.#at < this.#text.length; this.#at++) {
      const c = this.#text[this.#at] as string;
      const next = this.#text[this.#at + 1];
      if (c === separator && !brackets) {
        this.#at++;
        return text;
      }
      const [start] = isPattern && !brackets && c === "[" ? this.#bracket() : [];
      if (start !== undefined) {
        brackets = true;
        text += start;
        this.#at += start.length - 1;
        continue;
      }
      if (c === "]") brackets = false;
      if (c === "\\" && next !== undefined && !brackets) {
        text += next === separator && next !== "&" ? next : c + next;
        this.#at++;
      } else text += c;
    }
    throw this.#wrong(`unterminated ${what}`);
  }

  /** Matches the start of a closed bracket expression, in which a leading `]` is literal. */
  #bracket(): readonly string[] {
    return /^\[\^?\]?(?=[^\]\n]*\])/.exec(this.#text.slice(this.#at, this.#at + 1000)) ?? [];
  }

  /** Compiles a regex. Returns undefined for an empty one, which reuses the previous regex. */
  #pattern(text: string, flags: string): Search | undefined {
    if (text === "") return undefined;
    const read = readPattern(text, { extended: this.#extended, ignoreCase: /i/i.test(flags) });
    if (!read.ok) throw this.#wrong(read.error);
    return read.value;
  }

  /** Reads the text of `a`, `i` or `c`, up to the first unescaped newline. */
  #lines(): string {
    const isBelow = this.#take(/[ \t]*\\[ \t]*\n/y) !== "";
    // A backslash preserves leading whitespace.
    if (!isBelow) this.#take(/[ \t]*(?:\\(?=[ \t]))?/y);
    const text = this.#take(/(?:[^\\\n]|\\[^])*/y);
    if (text === "" && !isBelow) throw this.#wrong("expected \\ after `a', `c' or `i'");
    return text.replace(/\\([^])/g, (_, sign: string) => SIGNS[sign] ?? sign);
  }

  #command(): Pick<Command, "name" | "text" | "find" | "by" | "flags"> {
    const name = this.#text[this.#at++] ?? "";
    const plain = { name, text: "", flags: "" };
    if (name === "") throw this.#wrong("missing command");
    if (name === "{") this.#open++;
    if (name === "}" && --this.#open < 0) throw this.#wrong("unexpected `}'");
    if ("{}dDpPgGhHxnNz=F".includes(name)) return plain;
    if ("qQl".includes(name)) return { ...plain, text: this.#take(/\s*\d*/y).trim() };
    if ("btT:".includes(name))
      return { ...plain, text: this.#take(name === ":" ? /[^;\n]*/y : /[^;\n}]*/y).trim() };
    if ("rwR".includes(name)) return { ...plain, text: this.#take(/[^\n]*/y).trim() };
    if ("aic".includes(name)) return { ...plain, text: this.#lines() };
    if (name === "s" || name === "y") return this.#exchange(name);
    throw this.#wrong(`unknown command: \`${name}'`);
  }

  #exchange(name: string): Pick<Command, "name" | "text" | "find" | "by" | "flags"> {
    const separator = this.#text[this.#at++] ?? "";
    const what = `\`${name}' command`;
    const source = this.#until(separator, what, name === "s");
    const by = this.#until(separator, what);
    if (name === "y") {
      const letters = (text: string): string =>
        text.replace(/\\(.)/g, (_, sign: string) => SIGNS[sign] ?? sign);
      const [find, text] = [letters(source), letters(by)];
      if (find.length !== text.length) throw this.#wrong("strings for `y' command are different lengths");
      return { name, text, find, flags: "" };
    }
    const flags = this.#take(/[gpiImMe\d]*/y);
    const file = this.#take(/w[ \t]*[^\n]*/y)
      .slice(1)
      .trim();
    if (this.#take(/[^\s;}#]/y) !== "") throw this.#wrong("unknown option to `s'");
    return { name, find: this.#pattern(source, flags), by: replacement(by), text: file, flags };
  }
}
