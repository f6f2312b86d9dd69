/** Parses Rego modules in v1 (`if`, `contains`) and older syntax. */
import { RegoSyntaxError, type Body, type Line, type Module, type Rule, type Term } from "./syntax";

interface Token {
  readonly kind: "name" | "number" | "text" | "sign" | "end";
  readonly text: string;
  readonly row: number;
  /** Whether whitespace precedes the token. `a[b]` is an index expression, but `a [b]` is not. */
  readonly apart: boolean;
}

/** Maximum nesting depth of terms. */
const DEEPEST = 100;
/** Maximum number of consecutive items, lines and operators, since each uses stack space during evaluation. */
const LONGEST = 500;
const END: Token = { kind: "end", text: "", row: 0, apart: true };
const TOKEN = new RegExp(
  [
    String.raw`(?<space>(?:\s|#[^\n]*)+)`,
    String.raw`(?<name>[A-Za-z_]\w*)`,
    String.raw`(?<number>\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)`,
    '(?<text>"(?:\\\\.|[^"\\\\\\n])*"|`[^`]*`)',
    String.raw`(?<sign>:=|==|!=|<=|>=|[-+*/%&|<>=,;:.()[\]{}])`,
  ].join("|"),
  "y",
);

/** Operators grouped by ascending precedence. */
const SIGNS: readonly (readonly string[])[] = [
  [":=", "="],
  ["in"],
  ["==", "!=", "<", "<=", ">", ">="],
  ["|"],
  ["&"],
  ["+", "-"],
  ["*", "/", "%"],
];
const WORDS: ReadonlySet<string> = new Set(["if", "in", "contains", "else", "not", "some", "every", "with"]);

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let row = 1;
  let apart = true;
  for (let at = 0; at < text.length;) {
    TOKEN.lastIndex = at;
    const found = TOKEN.exec(text);
    if (found === null) throw new RegoSyntaxError("illegal token", row);
    const [piece] = found;
    const { space, name, number, text: quoted } = found.groups ?? {};
    if (space === undefined) {
      const kind =
        name !== undefined
          ? "name"
          : number !== undefined
            ? "number"
            : quoted !== undefined
              ? "text"
              : "sign";
      tokens.push({ kind, text: piece, row, apart });
    }
    apart = space !== undefined;
    row += piece.split("\n").length - 1;
    at += piece.length;
  }
  return [...tokens, { ...END, row }];
}

/** @param isStrict rejects pre-v1 syntax, like OPA 1 */
export function readModule(text: string, isStrict = false): Module {
  return new Reader(tokensOf(text), isStrict).module();
}

class Reader {
  readonly #tokens: readonly Token[];
  readonly #isStrict: boolean;
  #at = 0;
  #wildcards = 0;
  #depth = 0;
  #length = 0;

  constructor(tokens: readonly Token[], isStrict: boolean) {
    this.#isStrict = isStrict;
    this.#tokens = tokens;
  }

  get #next(): Token {
    return this.#tokens[this.#at] ?? END;
  }

  #is(text: string): boolean {
    return this.#next.text === text && this.#next.kind !== "text";
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  #must(text: string): void {
    if (!this.#take(text)) this.#fail();
  }

  #fail(): never {
    const { text, kind, row } = this.#next;
    throw new RegoSyntaxError(`unexpected ${kind === "end" ? "eof " : `${text} `}token`, row);
  }

  /** Parses a sequence. `read` must call `more` for each item. */
  #row<T>(read: (more: () => void) => T): T {
    const before = this.#length;
    const found = read(() => {
      if (++this.#length > LONGEST)
        throw new RegoSyntaxError(`Kubarium reads no more than ${LONGEST} terms in a row`, this.#next.row);
    });
    this.#length = before;
    return found;
  }

  #name(): string {
    const { kind, text } = this.#next;
    if (kind !== "name") this.#fail();
    this.#at++;
    return text;
  }

  /** Parses a comma-separated list up to the closing bracket. */
  #list<T>(end: string, one: () => T): readonly T[] {
    return this.#row((more) => {
      const found: T[] = [];
      for (; !this.#take(end); more()) {
        found.push(one());
        this.#more(end);
      }
      return found;
    });
  }

  module(): Module {
    this.#must("package");
    const name = this.#path();
    const imports = new Map<string, string>();
    while (this.#take("import")) {
      const path = this.#path();
      const short = this.#take("as") ? this.#name() : (path.split(".").at(-1) ?? "");
      if (path.startsWith("data.") || path.startsWith("input.")) imports.set(short, path);
    }
    const rules = new Map<string, Rule[]>();
    while (this.#next.kind !== "end") {
      for (const rule of this.#rule()) {
        const known = rules.get(rule.name);
        if (known === undefined) rules.set(rule.name, [rule]);
        else known.push(rule);
      }
    }
    return { name, imports, rules };
  }

  #path(): string {
    let path = this.#name();
    while (this.#next.text === "." || (this.#is("[") && !this.#next.apart))
      if (this.#take(".")) path += `.${this.#name()}`;
      else {
        this.#at++;
        path += `.${this.#next.text.slice(1, -1)}`;
        this.#at++;
        this.#must("]");
      }
    if (path.split(".").length > DEEPEST) this.#fail();
    return path;
  }

  /** Parses a rule, returning one rule per body. */
  #rule(): readonly Rule[] {
    const { row } = this.#next;
    const isDefault = this.#take("default");
    const name = this.#name();
    const params = this.#is("(") && !this.#next.apart ? this.#params() : undefined;
    let key: Term | undefined;
    if (this.#take("contains")) key = this.#term();
    else if (this.#take("[")) {
      key = this.#term();
      this.#must("]");
    }
    const value = this.#value();
    if (isDefault && value?.kind === "name")
      throw new RegoSyntaxError("illegal default rule (value cannot contain var)", row);
    const head = {
      name,
      isDefault,
      ...(params?.length && { params }),
      ...(key && { key }),
      ...(value && { value }),
    };
    const isGuarded = this.#take("if");
    if (!isGuarded && !this.#is("{")) return [{ ...head, body: [] }];
    if (!isGuarded && this.#isStrict)
      throw new RegoSyntaxError(
        `\`if\` keyword is required before ${params ? "function" : "rule"} body`,
        row,
      );
    const bodies = [this.#guard(isGuarded)];
    const otherwise = this.#otherwise(head);
    while (this.#is("{")) bodies.push(this.#guard(false));
    return bodies.map((body) => ({ ...head, body, ...(otherwise && { otherwise }) }));
  }

  #params(): readonly Term[] {
    this.#must("(");
    return this.#list(")", () => this.#term());
  }

  #value(): Term | undefined {
    return this.#take(":=") || this.#take("=") ? this.#term() : undefined;
  }

  #otherwise(head: Omit<Rule, "body" | "value" | "otherwise">): Rule | undefined {
    if (!this.#take("else")) return undefined;
    const value = this.#value();
    const isGuarded = this.#take("if");
    const body = isGuarded || this.#is("{") ? this.#guard(isGuarded) : [];
    const otherwise = this.#otherwise(head);
    return { ...head, body, ...(value && { value }), ...(otherwise && { otherwise }) };
  }

  /** Parses a body in braces, or a single expression after `if`. */
  #guard(mayBeLine: boolean): Body {
    if (mayBeLine && !this.#is("{")) return this.#line();
    this.#must("{");
    return this.#body("}");
  }

  #body(end: string): Body {
    return this.#row((more) => {
      const lines: Line[] = [];
      for (; !this.#take(end); more()) {
        lines.push(...this.#line());
        this.#take(";");
      }
      return lines;
    });
  }

  #line(): readonly Line[] {
    if (this.#take("not")) return [{ kind: "not", term: this.#term() }];
    if (this.#take("every")) {
      const [key, value] = this.#pairOfNames();
      this.#must("in");
      const of = this.#term();
      this.#must("{");
      return [{ kind: "every", key, value, of, body: this.#body("}") }];
    }
    if (!this.#take("some")) return [{ kind: "holds", term: this.#term() }];
    const start = this.#at;
    const names = [this.#operand()];
    while (this.#take(",")) names.push(this.#operand());
    const isIn = this.#is("in");
    const some = { kind: "some", names: names.flatMap((term) => namesIn(term)) } as const;
    if (!isIn) return [some];
    this.#at = start;
    const [key, value] = this.#pairOfNames();
    this.#must("in");
    const right: Term = { kind: "part", of: this.#term(2), at: key ?? this.#wildcard() };
    return [some, { kind: "holds", term: { kind: "pair", sign: "=", left: value, right } }];
  }

  #pairOfNames(): readonly [key: Term | undefined, value: Term] {
    const first = this.#operand();
    return this.#take(",") ? [first, this.#operand()] : [undefined, first];
  }

  #wildcard(): Term {
    return { kind: "name", name: `_${++this.#wildcards}` };
  }

  /** @param bars whether `|` is parsed as the union operator */
  #term(level = 0, bars = true): Term {
    const signs = SIGNS[level];
    if (signs === undefined) return this.#operand();
    return this.#row((more) => {
      for (let left = this.#term(level + 1, bars); ; more()) {
        const { text, kind } = this.#next;
        if (kind === "text" || !signs.includes(text) || (text === "|" && !bars)) return left;
        this.#at++;
        left = { kind: "pair", sign: text, left, right: this.#term(level + 1, bars) };
      }
    });
  }

  #operand(): Term {
    if (++this.#depth > DEEPEST)
      throw new RegoSyntaxError("max parsing recursion depth exceeded", this.#next.row);
    const term = this.#withParts(this.#simple());
    this.#depth--;
    return term;
  }

  #withParts(whole: Term): Term {
    let term = whole;
    for (let parts = 0; ; parts++) {
      if (this.#next.apart) return term;
      if (parts > DEEPEST) this.#fail();
      if (this.#take(".")) term = { kind: "part", of: term, at: { kind: "value", value: this.#name() } };
      else if (this.#take("[")) {
        term = { kind: "part", of: term, at: this.#term() };
        this.#must("]");
      } else if (this.#is("(")) term = { kind: "call", name: dotted(term), args: this.#params() };
      else return term;
    }
  }

  #simple(): Term {
    const { kind, text } = this.#next;
    if (kind === "end" || (WORDS.has(text) && kind === "name" && text !== "contains")) this.#fail();
    this.#at++;
    if (kind === "number") return { kind: "value", value: Number(text) };
    if (kind === "text")
      return { kind: "value", value: text.startsWith("`") ? text.slice(1, -1) : this.#quoted(text) };
    if (kind === "name") return this.#named(text);
    switch (text) {
      case "-": {
        const right = this.#operand();
        return { kind: "pair", sign: "-", left: { kind: "value", value: 0 }, right };
      }
      case "(": {
        const term = this.#term();
        this.#must(")");
        return term;
      }
      case "[":
        return this.#brackets("]", "array");
      case "{":
        return this.#brackets("}", "set");
      default:
        this.#at--;
        return this.#fail();
    }
  }

  #quoted(text: string): string {
    try {
      return String(JSON.parse(text));
    } catch {
      this.#at--;
      return this.#fail();
    }
  }

  #named(name: string): Term {
    if (name === "true" || name === "false") return { kind: "value", value: name === "true" };
    if (name === "null") return { kind: "value", value: null };
    if (name === "_") return this.#wildcard();
    if (name === "set" && this.#is("(")) {
      this.#params();
      return { kind: "set", items: [] };
    }
    return { kind: "name", name };
  }

  /** Parses a collection literal or a comprehension such as `[x | x := y[_]]`. */
  #brackets(end: "]" | "}", kind: "array" | "set"): Term {
    if (this.#take(end)) return kind === "array" ? { kind, items: [] } : { kind: "object", entries: [] };
    // After the first term, `|` starts a comprehension body. A union there needs parentheses.
    const first = this.#term(0, false);
    if (this.#take("|")) return { kind: "each", makes: kind, value: first, body: this.#body(end) };
    if (kind === "set" && this.#take(":")) {
      const value = this.#term(0, false);
      if (this.#take("|")) return { kind: "each", makes: "object", key: first, value, body: this.#body(end) };
      this.#more(end);
      const entry = (): readonly [Term, Term] => {
        const key = this.#term();
        this.#must(":");
        return [key, this.#term()];
      };
      return { kind: "object", entries: [[first, value], ...this.#list(end, entry)] };
    }
    this.#more(end);
    return { kind, items: [first, ...this.#list(end, () => this.#term())] };
  }

  #more(end: string): void {
    if (!this.#is(end)) this.#must(",");
  }
}

/** Reassembles a dotted name such as `regex.match`. */
function dotted(term: Term): string {
  if (term.kind === "name") return term.name;
  if (term.kind !== "part" || term.at.kind !== "value") return "?";
  return `${dotted(term.of)}.${term.at.value}`;
}

/** The variables that a pattern binds. */
function namesIn(term: Term): readonly string[] {
  if (term.kind === "name") return [term.name];
  if (term.kind === "array" || term.kind === "set") return term.items.flatMap(namesIn);
  return term.kind === "object" ? term.entries.flatMap(([, value]) => namesIn(value)) : [];
}
