/** A shared expression parser for JavaScript, Python and Go. Compiles each expression to a closure. */
import { own } from "../../kit/shared";
import { Bulk, repeated } from "./bulk";
import { Tokens } from "./tokens";
import {
  action,
  bare,
  UNSUPPORTED,
  bounded,
  data,
  fieldOf,
  filled,
  Float,
  invoke,
  isList,
  isTrue,
  Raised,
  Scope,
  textOf,
  Thing,
  type Value,
} from "./values";

/** A compiled expression. `set` is present if it is assignable. */
export interface Code {
  (scope: Scope): Value;
  readonly set?: (scope: Scope, value: Value) => void;
}
/** A compiled statement. It produces a result only when it executes `return`. */
export type Statement = (scope: Scope) => { readonly value: Value } | undefined;

export interface Parameter {
  readonly name: string;
  readonly usual?: Code | undefined;
}

const DEEPEST_CALL = 20;

export const functionOf =
  (parameters: readonly Parameter[], body: Statement): Code =>
  (outer) =>
    action((args, named) => {
      const scope = new Scope(outer);
      const { effort } = scope;
      if (--effort.left < 0 || ++effort.depth > DEEPEST_CALL) throw UNSUPPORTED;
      for (const [i, { name, usual }] of parameters.entries())
        scope.names.set(name, i < args.length ? args[i] : (named.get(name) ?? usual?.(scope)));
      const caller = effort.here;
      effort.here = scope;
      const value = body(scope)?.value;
      effort.here = caller;
      effort.depth--;
      return value;
    });

/** Runs a block in its own scope. */
export const scoped =
  (block: Statement): Statement =>
  (outer) =>
    block(new Scope(outer));

export const inOrder =
  (statements: readonly Statement[]): Statement =>
  (scope) => {
    for (const statement of statements) {
      const returned = statement(scope);
      if (returned !== undefined) return returned;
    }
    return undefined;
  };

/** Operators by ascending precedence. */
const LEVELS = ["|| ?? or", "&& and", "== != === !== < > <= >= is", "+ -", "* / // %", "**"].map((one) =>
  one.split(" "),
);
/** Uses repeated multiplication, which is deterministic across JavaScript engines. */
function power(base: number, exponent: number): number {
  if (!Number.isInteger(exponent) || exponent < 0 || exponent > 64) throw UNSUPPORTED;
  return Array.from({ length: exponent }).reduce<number>((made) => made * base, 1);
}

const NUMERIC: Readonly<Record<string, (a: number, b: number) => Value>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "**": power,
  "%": (a, b) => a % b,
  "<": (a, b) => a < b,
  ">": (a, b) => a > b,
  "<=": (a, b) => a <= b,
  ">=": (a, b) => a >= b,
};
/** Python uses floor division rather than truncation. */
const ROUNDED_DOWN: typeof NUMERIC = {
  "//": (a, b) => Math.floor(a / b),
  "%": (a, b) => (a % b) + (a % b !== 0 && a < 0 !== b < 0 ? b : 0),
};

function combined(sign: string, a: Value, b: Value, isPython: boolean): Value {
  if (/^(?:[=!]==?|is)$/.test(sign)) {
    if (!isPython && sign.length === 3) return (a === b) === (sign === "===");
    const isLoose = !isPython && sign.length === 2 && [a, b].some((one) => typeof one === "number");
    return (
      (isLoose ? Number(textOf(a)) === Number(textOf(b)) : (bare(a) ?? null) === (bare(b) ?? null)) !==
      sign.startsWith("!")
    );
  }
  if (isPython && sign === "*" && (typeof a === "string" || isList(a) || a instanceof Bulk))
    return repeated(a, b);
  if (sign === "+" && b instanceof Bulk && (a instanceof Bulk || typeof a === "string"))
    return new Bulk(a.length + b.length, b.each);
  const texts = [a, b].filter((one) => typeof one === "string").length;
  if (sign === "+" && texts > Number(isPython)) return bounded(textOf(a) + textOf(b));
  if (sign === "%" && typeof a === "string") return filled(a, isList(b) ? [...b] : [b], true);
  const reckon = (isPython ? own(ROUNDED_DOWN, sign) : undefined) ?? own(NUMERIC, sign);
  const [x, y] = [bare(a), bare(b)];
  if (reckon === undefined || typeof x !== "number" || typeof y !== "number") throw UNSUPPORTED;
  if (isPython && y === 0 && /[/%]/.test(sign)) throw new Raised("ZeroDivisionError: division by zero");
  const made = reckon(x, y);
  if (!isPython || typeof made !== "number") return made;
  if (sign === "/" || a instanceof Float || b instanceof Float) return new Float(made);
  // Python's integers have arbitrary precision.
  if (!Number.isSafeInteger(made)) throw UNSUPPORTED;
  return made;
}

/** Python's subscript operator, `all[key]`. */
function itemOf(all: Value, key: string): Value {
  if (all instanceof Thing && all.isData && !all.fields.has(key)) throw new Raised(`KeyError: '${key}'`);
  if (isList(all) && Number(key) >= all.length) throw new Raised("IndexError: list index out of range");
  return fieldOf(all, key, true);
}

export class Expressions {
  readonly #tokens: Tokens;
  /** Reads the statements between `{` and `}`. */
  readonly #block: (() => Statement) | undefined;

  /** A hook that parses Go-specific syntax at the current position. */
  readonly #foreign: (() => Code | undefined) | undefined;

  constructor(tokens: Tokens, block?: () => Statement, foreign?: () => Code | undefined) {
    this.#foreign = foreign;
    this.#tokens = tokens;
    this.#block = block;
  }

  read(): Code {
    return this.#tokens.nested(() => this.#assignment());
  }

  /** Parses a parameter list up to the closing parenthesis. */
  parameters(): readonly Parameter[] {
    const tokens = this.#tokens;
    tokens.needs("(");
    return tokens.list(")", () => {
      const name = tokens.take("name");
      if (tokens.takes(":")) tokens.take("name");
      return { name, usual: tokens.takes("=") ? this.read() : undefined };
    });
  }

  #assignment(): Code {
    const tokens = this.#tokens;
    const left = this.#choice();
    const { set } = left;
    const sign = ["=", "+=", "-=", "++"].find((one) => set !== undefined && tokens.takes(one));
    if (sign === undefined) return left;
    const right = sign === "++" ? () => 1 : this.read();
    return (scope) => {
      const old = sign === "=" ? undefined : left(scope);
      const value =
        sign === "=" ? right(scope) : combined(sign.charAt(0), old, right(scope), tokens.isPython);
      set?.(scope, value);
      return sign === "++" ? old : value;
    };
  }

  #choice(): Code {
    const tokens = this.#tokens;
    const first = this.#binary(0);
    if (!tokens.takes(tokens.isPython ? "if" : "?")) return first;
    const second = this.read();
    tokens.needs(tokens.isPython ? "else" : ":");
    const no = this.read();
    const [test, yes] = tokens.isPython ? [second, first] : [first, second];
    return (scope) => (isTrue(test(scope)) ? yes(scope) : no(scope));
  }

  #binary(level: number): Code {
    const tokens = this.#tokens;
    const signs = LEVELS[level];
    if (signs === undefined) return this.#postfix();
    if (level === 2 && tokens.takes("not")) return this.#negated(() => this.#binary(level));
    const isSigned = tokens.sees("-");
    const first = this.#binary(level + 1);
    const rest: (readonly [string, Code])[] = [];
    while (signs.some((sign) => tokens.sees(sign))) {
      const sign = tokens.take();
      // `**` is right-associative and binds more tightly than unary minus.
      if (sign === "**" && (rest.length > 0 || isSigned)) throw UNSUPPORTED;
      // Division in Go depends on the operand types, which are not tracked.
      if (sign === "/" && this.#foreign !== undefined) throw UNSUPPORTED;
      rest.push([sign === "is" && tokens.takes("not") ? "!==" : sign, this.#binary(level + 1)]);
    }
    if (rest.length === 0) return first;
    return (scope) =>
      rest.reduce((value, [sign, next]) => {
        if (sign === "??") return value ?? next(scope);
        if (level < 2) return isTrue(value) === (level === 0) ? value : next(scope);
        return combined(sign, value, next(scope), tokens.isPython);
      }, first(scope));
  }

  #negated(read: () => Code): Code {
    const inner = this.#tokens.nested(read);
    return (scope) => !isTrue(inner(scope));
  }

  #postfix(): Code {
    const tokens = this.#tokens;
    if (tokens.takes("!")) return this.#negated(() => this.#postfix());
    if (tokens.sees("++") || tokens.sees("-")) {
      const isStep = tokens.take() === "++";
      const inner = tokens.nested(() => this.#postfix());
      return (scope) => {
        const old = inner(scope);
        if (typeof old === "string") throw UNSUPPORTED;
        const value = combined(isStep ? "+" : "*", old, isStep ? 1 : -1, tokens.isPython);
        if (isStep) inner.set?.(scope, value);
        return value;
      };
    }
    // The modeled constructors work with or without `new`.
    tokens.takes("new");
    return this.#after(this.#primary());
  }

  #after(code: Code): Code {
    const tokens = this.#tokens;
    const on = (next: Code): Code => tokens.nested(() => this.#after(next));
    if (tokens.takes("(")) return on(this.#call(code));
    if (tokens.takes(".")) {
      const name = tokens.take("name");
      return on(this.#field(code, () => name));
    }
    if (!tokens.takes("[")) return code;
    const key = this.read();
    tokens.needs("]");
    const field = this.#field(code, key);
    if (!tokens.isPython) return on(field);
    const item = (scope: Scope): Value => itemOf(code(scope), textOf(key(scope)));
    return on(Object.assign(item, { set: field.set }));
  }

  #field(of: Code, key: Code): Required<Code> & Code {
    const set = (scope: Scope, value: Value): void => {
      const holder = of(scope);
      if (!(holder instanceof Thing)) throw UNSUPPORTED;
      holder.fields.set(textOf(key(scope)), value);
    };
    return Object.assign((scope: Scope) => fieldOf(of(scope), textOf(key(scope)), this.#tokens.isPython), {
      set,
    });
  }

  #call(what: Code): Code {
    const tokens = this.#tokens;
    const given = tokens.list(")", () => {
      const name = tokens.isPython && tokens.sees("=", 1) ? tokens.take("name") : "";
      if (name !== "") tokens.take();
      return [name, this.read()] as const;
    });
    return (scope) => {
      const called = what(scope);
      const values = given.map(([name, code]) => [name, code(scope)] as const);
      const args = values.filter(([name]) => name === "").map(([, value]) => value);
      return invoke(called, args, new Map(values));
    };
  }

  #primary(): Code {
    const tokens = this.#tokens;
    const made = this.#foreign?.() ?? this.#function();
    if (made !== undefined) return made;
    const { kind } = tokens.ahead();
    const text = tokens.take();
    if (kind === "number")
      return () => (tokens.isPython && text.includes(".") ? new Float(Number(text)) : Number(text));
    if (kind === "text" || kind === "template") return this.#text(text, kind === "template");
    if (kind === "name") return this.#name(text);
    if (text === "{") return this.#object();
    if (text !== "(" && text !== "[") throw UNSUPPORTED;
    const all = tokens.list(text === "(" ? ")" : "]", () => this.read());
    const [first] = all;
    return text === "(" && all.length === 1 && first !== undefined
      ? first
      : (scope) => all.map((one) => one(scope));
  }

  #name(name: string): Code {
    const set = (scope: Scope, value: Value): void => {
      const isOwn = this.#tokens.isPython && !scope.shared.has(name);
      (isOwn ? scope : (scope.holder(name) ?? scope)).names.set(name, value);
    };
    return Object.assign((scope: Scope) => scope.get(name), { set });
  }

  #text(text: string, isTemplate: boolean): Code {
    const { isPython } = this.#tokens;
    const parts = isTemplate ? text.split(isPython ? /\{([^{}]*)\}/ : /\$\{([^{}]*)\}/) : [text];
    const codes = parts.map((part, i): Code => {
      if (i % 2 === 0) return () => part;
      const inner = new Tokens(part, isPython);
      const code = new Expressions(inner).read();
      if (inner.ahead().kind !== "end") throw UNSUPPORTED;
      return code;
    });
    // Python concatenates adjacent string literals.
    if (isPython && /text|template/.test(this.#tokens.ahead().kind))
      codes.push(this.#tokens.nested(() => this.#primary()));
    return (scope) => codes.reduce((all, code) => bounded(all + textOf(code(scope), isPython)), "");
  }

  #object(): Code {
    const tokens = this.#tokens;
    const fields = tokens.list("}", () => {
      const name = tokens.take(tokens.isPython ? "text" : undefined);
      return [name, tokens.takes(":") ? this.read() : this.#name(name)] as const;
    });
    return (scope) => data(fields.map(([name, code]) => [name, code(scope)]));
  }

  /** Parses a JavaScript function, if present. */
  #function(): Code | undefined {
    const tokens = this.#tokens;
    const block = this.#block;
    if (block === undefined) return undefined;
    tokens.takes("async");
    if (tokens.takes("function")) {
      if (!tokens.sees("(")) tokens.take("name");
      return functionOf(this.parameters(), block());
    }
    let end = 0;
    if (tokens.sees("("))
      do end++;
      while (tokens.ahead(end).kind === "name" || tokens.sees(",", end));
    if (!tokens.sees("=>", end + 1)) return undefined;
    const parameters = end === 0 ? [{ name: tokens.take("name") }] : this.parameters();
    tokens.needs("=>");
    if (tokens.sees("{")) return functionOf(parameters, block());
    const result = this.read();
    return functionOf(parameters, (scope) => ({ value: result(scope) }));
  }
}
