/** Parser for POSIX awk. */
import { unescaped } from "../../../shell/escapes";
import type { AwkFunction, Expression, Place, Program, Rule, Statement, Target } from "./ast";

export class AwkSyntaxError extends Error {}

interface Token {
  readonly t: "number" | "text" | "pattern" | "name" | "op" | "line" | "end";
  readonly text: string;
  /** Whether the name is immediately followed by `(`, which makes it a call. */
  readonly called?: boolean;
  readonly line: number;
}

const OPERATORS =
  /^(?:\+\+|--|\+=|-=|\*=|\/=|%=|\^=|\*\*|==|<=|>=|>>|!=|!~|&&|\|\||[{}()[\];,+\-*/%^!<>|?:~$=])/;
/** Token types after which `/` is division rather than the start of a regex. */
const VALUES = /^(?:number|text|name)$/;
const WORDS = new Set(
  [
    "BEGIN END print printf if else while for do in next nextfile exit break continue",
    "delete getline function func return",
  ].flatMap((words) => words.split(" ")),
);
const DEEPEST = 200;
/** The standard built-in functions. */
export const KNOWN: ReadonlySet<string> = new Set(
  (
    "length substr index split sub gsub match sprintf toupper tolower int sqrt exp log sin cos atan2 rand srand " +
    "system close fflush"
  ).split(" "),
);

function tokensOf(text: string): Token[] {
  const found: Token[] = [];
  let rest = text;
  let line = 1;
  const add = (t: Token["t"], length: number, shown: string, called = false): void => {
    found.push({ t, text: shown, called, line });
    if (t === "line") line++;
    rest = rest.slice(length);
  };
  while (rest !== "") {
    const last = found.at(-1);
    const blank = /^(?:[ \t\r]+|\\\r?\n|#[^\n]*)+/.exec(rest);
    if (blank !== null) {
      line += blank[0].split("\n").length - 1;
      rest = rest.slice(blank[0].length);
      continue;
    }
    const number = /^(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?/.exec(rest);
    const word = /^[A-Za-z_]\w*/.exec(rest);
    const string = /^"((?:[^"\\\n]|\\.)*)"/s.exec(rest);
    const isValue =
      last !== undefined &&
      ((VALUES.test(last.t) && !WORDS.has(last.text)) || /^[)\]$]$|^\+\+$|^--$/.test(last.text));
    const pattern = isValue ? null : /^\/((?:[^/\\\n[]|\\.|\[\^?\]?[^\]]*\])*)\//.exec(rest);
    const op = OPERATORS.exec(rest);
    if (rest.startsWith("\n")) add("line", 1, "newline");
    else if (number !== null) add("number", number[0].length, number[0]);
    else if (word !== null) add("name", word[0].length, word[0], rest[word[0].length] === "(");
    else if (string !== null) add("text", string[0].length, unescaped(string[1] ?? ""));
    else if (pattern !== null) add("pattern", pattern[0].length, (pattern[1] ?? "").replaceAll("\\/", "/"));
    else if (op !== null) add("op", op[0].length, op[0]);
    else throw new AwkSyntaxError(`line ${line}: syntax error at or near ${rest.slice(0, 1)}`);
  }
  return [...found, { t: "end", text: "end of file", line: line + 1 }];
}

const COMPARISONS = new Set(["<", "<=", "==", "!=", ">", ">="]);
const ASSIGNMENTS = new Set(["=", "+=", "-=", "*=", "/=", "%=", "^="]);

export class Parser {
  readonly #tokens: readonly Token[];
  #at = 0;
  #depth = 0;
  /** The names of all called functions. */
  readonly #called: string[] = [];
  /** Inside `print`, `>` is a redirection rather than a comparison. */
  #printing = false;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  program(): Program {
    const rules: Rule[] = [];
    const functions = new Map<string, AwkFunction>();
    for (;;) {
      while (this.#take(";") || this.#takeLine());
      if (this.#next.t === "end") break;
      if (this.#take("function") || this.#take("func")) functions.set(...this.#function());
      else rules.push(this.#rule());
    }
    const lost = this.#called.find((name) => !functions.has(name) && !KNOWN.has(name));
    if (lost !== undefined)
      throw new AwkSyntaxError(`line ${this.#next.line}: function ${lost} never defined`);
    return { rules, functions };
  }

  #function(): [string, AwkFunction] {
    const name = this.#name();
    this.#expect("(");
    const params: string[] = [];
    while (!this.#take(")")) {
      params.push(this.#name());
      this.#take(",");
      this.#lines();
    }
    this.#lines();
    return [name, { params, body: this.#block() }];
  }

  #name(): string {
    const { t, text } = this.#next;
    if (t !== "name" || WORDS.has(text)) throw this.#wrong();
    this.#at++;
    return text;
  }

  get #next(): Token {
    return this.#tokens[this.#at] as Token;
  }

  #is(text: string): boolean {
    return (this.#next.t === "op" || this.#next.t === "name") && this.#next.text === text;
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  #takeLine(): boolean {
    if (this.#next.t !== "line") return false;
    this.#at++;
    return true;
  }

  #lines(): void {
    while (this.#takeLine());
  }

  #expect(text: string): void {
    if (!this.#take(text)) throw this.#wrong();
  }

  #wrong(): AwkSyntaxError {
    const { t, text, line } = this.#next;
    return new AwkSyntaxError(
      t === "end"
        ? `line ${line}: missing } near end of file`
        : `line ${line}: syntax error at or near ${text}`,
    );
  }

  #rule(): Rule {
    if (this.#take("BEGIN")) return { when: "BEGIN", body: this.#block() };
    if (this.#take("END")) return { when: "END", body: this.#block() };
    if (this.#is("{")) return { when: undefined, body: this.#block() };
    const from = this.#expression();
    const when = this.#take(",") ? ([from, this.#expression()] as const) : from;
    return { when, body: this.#is("{") ? this.#block() : undefined };
  }

  #block(): Statement {
    this.#expect("{");
    const body: Statement[] = [];
    for (;;) {
      while (this.#take(";") || this.#takeLine());
      if (this.#take("}")) return { t: "block", body };
      body.push(this.#statement());
    }
  }

  #end(): void {
    if (this.#take(";") || this.#takeLine() || this.#is("}") || this.#next.t === "end") return;
    throw this.#wrong();
  }

  #statement(): Statement {
    if (++this.#depth > DEEPEST) throw new AwkSyntaxError("the program is too deep");
    const made = this.#anyStatement();
    this.#depth--;
    return made;
  }

  #anyStatement(): Statement {
    if (this.#is("{")) return this.#block();
    if (this.#take("if")) return this.#condition();
    if (this.#take("while")) {
      const test = this.#inBrackets();
      return { t: "loop", start: undefined, test, step: undefined, body: this.#body(), bodyFirst: false };
    }
    if (this.#take("do")) {
      const body = this.#body();
      this.#lines();
      this.#expect("while");
      const test = this.#inBrackets();
      this.#end();
      return { t: "loop", start: undefined, test, step: undefined, body, bodyFirst: true };
    }
    if (this.#take("for")) return this.#for();
    const simple = this.#simple();
    this.#end();
    return simple;
  }

  #inBrackets(): Expression {
    this.#expect("(");
    const test = this.#expression();
    this.#expect(")");
    return test;
  }

  #body(): Statement {
    this.#lines();
    if (this.#take(";")) return { t: "block", body: [] };
    return this.#statement();
  }

  #condition(): Statement {
    const test = this.#inBrackets();
    const yes = this.#body();
    const before = this.#at;
    while (this.#take(";") || this.#takeLine());
    if (this.#take("else")) return { t: "if", test, yes, no: this.#body() };
    this.#at = before;
    return { t: "if", test, yes, no: undefined };
  }

  #for(): Statement {
    this.#expect("(");
    const [variable, word, list, end] = this.#tokens.slice(this.#at, this.#at + 4);
    if (variable?.t === "name" && word?.text === "in" && list?.t === "name" && end?.text === ")") {
      this.#at += 4;
      return { t: "each", variable: variable.text, list: list.text, body: this.#body() };
    }
    const start = this.#is(";") ? undefined : this.#simple();
    this.#expect(";");
    const test = this.#is(";") ? undefined : this.#expression();
    this.#expect(";");
    const step = this.#is(")") ? undefined : this.#simple();
    this.#expect(")");
    return { t: "loop", start, test, step, body: this.#body(), bodyFirst: false };
  }

  #simple(): Statement {
    for (const how of ["next", "break", "continue"] as const) if (this.#take(how)) return { t: "leave", how };
    for (const t of ["exit", "return"] as const)
      if (this.#take(t)) return { t, value: this.#isEnd() ? undefined : this.#expression() };
    if (this.#take("delete")) {
      const name = this.#next.text;
      this.#at++;
      return { t: "delete", name, keys: this.#take("[") ? this.#list("]") : [] };
    }
    if (this.#is("print") || this.#is("printf")) return this.#print();
    return { t: "expression", of: this.#expression() };
  }

  #print(): Statement {
    const formatted = this.#next.text === "printf";
    this.#at++;
    this.#printing = true;
    const args: Expression[] = [];
    const before = this.#at;
    if (this.#take("(")) {
      this.#printing = false;
      args.push(...this.#list(")"));
      this.#printing = true;
      // Backtrack if the parentheses enclose only part of the arguments, as in `print (a)(b)`.
      if (!this.#isEnd()) {
        this.#at = before;
        args.length = 0;
      }
    }
    if (args.length === 0 && !this.#isEnd())
      do args.push(this.#expression());
      while (this.#take(","));
    this.#printing = false;
    return { t: "print", args, formatted, to: this.#target() };
  }

  #target(): Target | undefined {
    for (const kind of [">>", ">", "|"] as const) if (this.#take(kind)) return { kind, name: this.#choice() };
    return undefined;
  }

  #isEnd(): boolean {
    return (
      this.#is(";") ||
      this.#is("}") ||
      this.#is(">") ||
      this.#is(">>") ||
      this.#is("|") ||
      this.#next.t === "line" ||
      this.#next.t === "end"
    );
  }

  #list(end: string): Expression[] {
    const found: Expression[] = [];
    if (this.#take(end)) return found;
    do {
      this.#lines();
      found.push(this.#expression());
    } while (this.#take(","));
    this.#expect(end);
    return found;
  }

  #expression(): Expression {
    if (++this.#depth > DEEPEST) throw new AwkSyntaxError("the program is too deep");
    const left = this.#choice();
    const op = this.#next.text;
    this.#depth--;
    if (this.#next.t !== "op" || !ASSIGNMENTS.has(op)) return left;
    if (left.t !== "variable" && left.t !== "field" && left.t !== "item") throw this.#wrong();
    this.#at++;
    this.#lines();
    return { t: "assign", place: left, op, value: this.#expression() };
  }

  #choice(): Expression {
    const test = this.#binary(0);
    if (!this.#take("?")) return test;
    const yes = this.#expression();
    this.#expect(":");
    return { t: "choice", test, yes, no: this.#expression() };
  }

  /** Parses binary operators. From lowest precedence: `||`, `&&`, `in`, `~`, comparison, concatenation, `+`, `*`. */
  #binary(level: number): Expression {
    if (level === 8) return this.#unary();
    let left = this.#binary(level + 1);
    for (;;) {
      const op = this.#operatorOf(level);
      const isCommand = level === 4 && this.#is("|") && this.#tokens[this.#at + 1]?.text === "getline";
      if (isCommand) {
        this.#at += 2;
        left = { t: "getline", into: this.#maybePlace(), from: "|", name: left };
        continue;
      }
      if (op === undefined) return left;
      if (op !== " ") this.#at++;
      if (level < 2) this.#lines();
      if (op === "in") {
        left = { t: "in", keys: [left], name: this.#next.text };
        this.#at++;
      } else left = { t: "binary", op, left, right: this.#binary(level + 1) };
    }
  }

  #operatorOf(level: number): string | undefined {
    const { t, text } = this.#next;
    if (level === 5) return this.#beginsValue() ? " " : undefined;
    if (t === "name") return level === 2 && text === "in" ? text : undefined;
    if (t !== "op") return undefined;
    const isOf = [
      text === "||",
      text === "&&",
      false,
      text === "~" || text === "!~",
      COMPARISONS.has(text) && !(this.#printing && text === ">"),
      false,
      text === "+" || text === "-",
      text === "*" || text === "/" || text === "%",
    ][level];
    return isOf === true ? text : undefined;
  }

  /** Whether the next token can start a concatenation operand. */
  #beginsValue(): boolean {
    const { t, text } = this.#next;
    if (t === "name") return !WORDS.has(text);
    return (
      t === "number" || t === "text" || (t === "op" && /^(?:\$|!|\(|-|\+\+|--)$/.test(text) && text !== "-")
    );
  }

  #unary(): Expression {
    for (const op of ["!", "-", "+"]) if (this.#take(op)) return { t: "unary", op, of: this.#unary() };
    return this.#power();
  }

  #power(): Expression {
    const base = this.#postfix();
    if (!this.#take("^") && !this.#take("**")) return base;
    return { t: "binary", op: "^", left: base, right: this.#unary() };
  }

  #postfix(): Expression {
    for (const [op, by] of [
      ["++", 1],
      ["--", -1],
    ] as const)
      if (this.#take(op)) return { t: "change", place: this.#place(this.#term()), by, before: true };
    const term = this.#term();
    for (const [op, by] of [
      ["++", 1],
      ["--", -1],
    ] as const)
      if (this.#is(op) && (term.t === "variable" || term.t === "field" || term.t === "item")) {
        this.#at++;
        return { t: "change", place: term, by, before: false };
      }
    return term;
  }

  #place(of: Expression): Place {
    if (of.t === "variable" || of.t === "field" || of.t === "item") return of;
    throw this.#wrong();
  }

  #term(): Expression {
    const next = this.#next;
    this.#at++;
    switch (next.t) {
      case "number":
        return { t: "value", value: Number(next.text) };
      case "text":
        return { t: "value", value: next.text };
      case "pattern":
        return { t: "pattern", source: next.text };
      case "name":
        return this.#named(next);
      default:
        break;
    }
    if (next.text === "$") {
      if (this.#is("++") || this.#is("--")) return { t: "field", of: this.#postfix() };
      return { t: "field", of: this.#term() };
    }
    if (next.text !== "(") {
      this.#at--;
      throw this.#wrong();
    }
    const printing = this.#printing;
    this.#printing = false;
    const inner = this.#list(")");
    this.#printing = printing;
    if (this.#is("in") && inner.length > 1) {
      this.#at += 2;
      return { t: "in", keys: inner, name: this.#tokens[this.#at - 1]?.text ?? "" };
    }
    const [only] = inner;
    if (only === undefined || inner.length > 1) throw this.#wrong();
    return only;
  }

  /** The optional target of `getline`. */
  #maybePlace(): Place | undefined {
    const { t, text } = this.#next;
    return text === "$" || (t === "name" && !WORDS.has(text)) ? this.#place(this.#term()) : undefined;
  }

  #named({ text, called }: Token): Expression {
    if (text === "getline") {
      const into = this.#maybePlace();
      const isFile = this.#take("<");
      return { t: "getline", into, from: isFile ? "<" : "", name: isFile ? this.#postfix() : undefined };
    }
    if (WORDS.has(text)) {
      this.#at--;
      throw this.#wrong();
    }
    if (called === true) {
      this.#expect("(");
      const printing = this.#printing;
      this.#printing = false;
      const args = this.#list(")");
      this.#printing = printing;
      this.#called.push(text);
      return { t: "call", name: text, args };
    }
    if (text === "length") return { t: "call", name: text, args: [] };
    return this.#take("[") ? { t: "item", name: text, keys: this.#list("]") } : { t: "variable", name: text };
  }
}
