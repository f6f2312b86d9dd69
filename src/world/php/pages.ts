/** Interprets introductory PHP: variables, strings, `if` and calls. No loops or user functions. */
import type { Task } from "../kit/kernel";
import { own } from "../kit/shared";

/** Arrays and objects are both maps. */
export type Value = string | number | boolean | null | ReadonlyMap<string, Value>;

/** Thrown when a script uses an unsupported feature. */
export class Beyond extends Error {}

/** A script's execution environment. */
export interface Run {
  readonly variables: Map<string, Value>;
  echo(text: string): void;
  /** Calls a function, `new NAME`, or `->NAME` with the receiver as the first argument. @throws Beyond */
  call(name: string, args: readonly Value[]): Task<Value>;
}

type Code = (run: Run) => Task<Value>;

const LONGEST = 20_000;
const LONGEST_TEXT = 1_000_000;
const DEEPEST = 40;

export function textOf(value: Value = null): string {
  if (value instanceof Map) throw new Beyond();
  return value === true ? "1" : typeof value === "string" || typeof value === "number" ? String(value) : "";
}

/** A partially modeled array or object. */
export class Partly extends Map<string, Value> {}

export const isTrue = (value: Value): boolean =>
  value instanceof Map ? value.size > 0 : Boolean(value) && value !== "0";

const isNumeric = (value: Value): boolean => /^-?\d+$/.test(textOf(value));

function numberOf(value: Value): number {
  if (textOf(value) !== "" && !isNumeric(value)) throw new Beyond();
  return Number(textOf(value));
}

function memberOf(all: Value, name: string): Value {
  const isKnown = !(all instanceof Partly) || all.has(name) || name.startsWith("HTTP_");
  if (typeof all === "string" || !isKnown) throw new Beyond();
  return typeof all === "object" ? (all?.get(name) ?? null) : null;
}

function joined(a: Value, b: Value): string {
  const text = textOf(a) + textOf(b);
  if (text.length > LONGEST_TEXT) throw new Beyond();
  return text;
}

function isLike(a: Value, b: Value): boolean {
  if ([a, b].some((one) => one === null || typeof one === "boolean")) return isTrue(a) === isTrue(b);
  return isNumeric(a) && isNumeric(b) ? numberOf(a) === numberOf(b) : textOf(a) === textOf(b);
}

/** An operator's precedence, implementation and short-circuit test. */
type Operator = readonly [
  binds: number,
  apply: (a: Value, b: Value) => Value,
  decides?: (a: Value) => boolean,
];
const either = (binds: number): Operator => [binds, (a, b) => isTrue(a) || isTrue(b), isTrue];
const both = (binds: number): Operator => [binds, (a, b) => isTrue(a) && isTrue(b), (a) => !isTrue(a)];
const numeric = (binds: number, apply: (a: number, b: number) => Value): Operator => [
  binds,
  (a, b) => apply(numberOf(a), numberOf(b)),
];
/** The precedence of assignment. */
const ASSIGNED = 3;
const OPERATORS: Readonly<Record<string, Operator>> = {
  or: either(1),
  and: both(2),
  "?:": [ASSIGNED, (a, b) => (isTrue(a) ? a : b), isTrue],
  "??": [4, (a, b) => a ?? b, (a) => a !== null],
  "||": either(5),
  "&&": both(6),
  "==": [7, isLike],
  "!=": [7, (a, b) => !isLike(a, b)],
  "===": [7, (a, b) => a === b],
  "!==": [7, (a, b) => a !== b],
  "<": numeric(8, (a, b) => a < b),
  ">": numeric(8, (a, b) => a > b),
  ".": [9, joined],
  "+": numeric(10, (a, b) => a + b),
  "-": numeric(10, (a, b) => a - b),
  "*": numeric(11, (a, b) => a * b),
};

const PASSED = String.raw`\s+|(?://|#)(?:(?!\?>).)*|/\*[^]*?\*/`;
const QUOTED = String.raw`"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'`;
const CODE = new RegExp(
  String.raw`${PASSED}|(\?>\n?|${QUOTED}|\d+\.\d+|\$?\w+|[=!]==?|->|\?[?:]|&&|\|\||\.=|\S)`,
  "y",
);
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", $: "$", '"': '"', "\\": "\\" };

/** Tokenizes a script. Text outside `<?php … ?>` becomes an `echo`. */
function tokensOf(text: string): string[] {
  if (text.length > LONGEST) throw new Beyond();
  const tokens: string[] = [];
  for (let at = 0; at < text.length;) {
    const [opening = "", outside = "", how] = /^([^]*?)(?:<\?(php|=)|$)/.exec(text.slice(at)) ?? [];
    tokens.push("echo", `'${outside.replaceAll(/['\\]/g, "\\$&")}'`, ";", ...(how === "=" ? ["echo"] : []));
    for (at += opening.length; at < text.length;) {
      CODE.lastIndex = at;
      const [all = " ", token] = CODE.exec(text) ?? [];
      at += all.length;
      if (token?.startsWith("?>") === true) break;
      if (token !== undefined) tokens.push(token);
    }
    tokens.push(";");
  }
  return tokens;
}

const constant = (value: Value): Code =>
  function* give() {
    return value;
  };

const variable =
  (name: string): Code =>
  (run) =>
    constant(run.variables.get(name) ?? null)(run);

function* valuesOf(codes: readonly Code[], run: Run): Task<Value[]> {
  const values: Value[] = [];
  for (const code of codes) values.push(yield* code(run));
  return values;
}

const made = (codes: readonly Code[], make: (values: readonly Value[], run: Run) => Value): Code =>
  function* give(run) {
    return make(yield* valuesOf(codes, run), run);
  };

const called = (name: string, args: readonly Code[]): Code =>
  function* give(run) {
    return yield* run.call(name, yield* valuesOf(args, run));
  };

const member = (of: Code, key: Code): Code =>
  made([of, key], ([all = null, name]) => memberOf(all, textOf(name)));

const chosen = (test: Code, yes: Code, no: Code): Code =>
  function* give(run) {
    return yield* (isTrue(yield* test(run)) ? yes : no)(run);
  };

/** Compiles a double-quoted string with interpolation. */
function filled(text: string): Code {
  if (/\{\$(?!\w+\})|\$\w+(?:\[|->)/.test(text)) throw new Beyond();
  const parts = text.split(/(\\[^]|\{\$\w+\}|\$[A-Za-z_]\w*)/).map((part, i) => {
    if (i % 2 === 0) return constant(part);
    return part.startsWith("\\")
      ? constant(own(ESCAPES, part.slice(1)) ?? part)
      : variable(part.replaceAll(/[{}]/g, ""));
  });
  return made(parts, (values) => values.reduce(joined, ""));
}

const CONSTANTS: Readonly<Record<string, Value>> = { true: true, false: false, null: null, php_eol: "\n" };

class Reader {
  /** In reverse order. */
  readonly #tokens: string[];

  constructor(text: string) {
    this.#tokens = tokensOf(text).reverse();
  }

  #takes(word: string): boolean {
    return this.#tokens.at(-1)?.toLowerCase() === word && this.#tokens.pop() !== undefined;
  }

  #needs(word: string): void {
    if (!this.#takes(word)) throw new Beyond();
  }

  block(depth: number): Code {
    const all: Code[] = [];
    while (depth === 0 ? this.#tokens.length > 0 : !this.#takes("}")) all.push(this.#statement(depth + 1));
    return made(all, () => null);
  }

  #statement(depth: number): Code {
    if (depth > DEEPEST) throw new Beyond();
    if (this.#takes(";")) return constant(null);
    if (this.#takes("{")) return this.block(depth);
    if (this.#takes("if") || this.#takes("elseif")) {
      const test = this.#operand(depth);
      const yes = this.#statement(depth + 1);
      const goesOn = this.#takes("else") || this.#tokens.at(-1) === "elseif";
      return chosen(test, yes, goesOn ? this.#statement(depth + 1) : constant(null));
    }
    if (this.#takes("echo") || this.#takes("print"))
      return made(
        this.#list(";", depth),
        (values, run) => (run.echo(values.reduce<string>(joined, "")), null),
      );
    const code = this.#expression(0, depth);
    this.#needs(";");
    return code;
  }

  #list(end: string, depth: number): readonly Code[] {
    const all: Code[] = [];
    while (!this.#takes(end)) {
      if (all.length > 0) this.#needs(",");
      all.push(this.#expression(0, depth));
    }
    return all;
  }

  #expression(least: number, from: number): Code {
    let left = this.#operand(from + 1);
    // Each operator adds a level of nesting to its left operand.
    for (let depth = from + 1; ; depth += 0.1) {
      if (least <= ASSIGNED && this.#takes("?")) {
        const yes = this.#expression(ASSIGNED, depth);
        this.#needs(":");
        left = chosen(left, yes, this.#expression(ASSIGNED + 1, depth));
        continue;
      }
      const [binds = 0, apply, decides] = own(OPERATORS, this.#tokens.at(-1)?.toLowerCase() ?? "") ?? [];
      if (apply === undefined || binds < least) return left;
      this.#tokens.pop();
      const [first, second] = [left, this.#expression(binds + 1, depth)];
      left = function* give(run) {
        const a = yield* first(run);
        return apply(a, decides?.(a) === true ? null : yield* second(run));
      };
    }
  }

  #operand(depth: number): Code {
    if (depth > DEEPEST) throw new Beyond();
    const token = this.#tokens.pop() ?? "";
    if (token === "!") return made([this.#operand(depth + 1)], ([value = null]) => !isTrue(value));
    if (token === "@") return this.#operand(depth + 1);
    if (/^\d+$/.test(token)) return constant(Number(token));
    if (/^'[^]+/.test(token)) return constant(token.slice(1, -1).replaceAll(/\\(['\\])/g, "$1"));
    if (/^"[^]+/.test(token)) return filled(token.slice(1, -1));
    if (/^\$_(?!ENV$|GET$|SERVER$)[A-Z]+$/.test(token)) throw new Beyond();
    if (token.startsWith("$")) return this.#ofVariable(token, depth);
    if (token === "(") {
      const inner = this.#expression(0, depth);
      this.#needs(")");
      return inner;
    }
    if (!/^[a-z_]/i.test(token)) throw new Beyond();
    const name = (token === "new" ? `new ${this.#tokens.pop()}` : token).toLowerCase();
    if (this.#takes("(")) return called(name, this.#list(")", depth));
    return Object.hasOwn(CONSTANTS, name) ? constant(CONSTANTS[name] ?? null) : called(name, []);
  }

  #ofVariable(name: string, from: number): Code {
    const appends = this.#takes(".=");
    if (appends || this.#takes("="))
      return made([this.#expression(ASSIGNED, from)], ([value = null], { variables }) => {
        const whole = appends ? joined(variables.get(name) ?? null, value) : value;
        variables.set(name, whole);
        return whole;
      });
    let code = variable(name);
    for (let depth = from; depth <= DEEPEST; depth++) {
      if (this.#takes("[")) {
        code = member(code, this.#expression(0, depth));
        this.#needs("]");
      } else if (this.#takes("->")) {
        const field = this.#tokens.pop() ?? "";
        code = this.#takes("(")
          ? called(`->${field}`, [code, ...this.#list(")", depth)])
          : member(code, constant(field));
      } else return code;
    }
    throw new Beyond();
  }
}

/** @throws Beyond */
export const runPage = (text: string, run: Run): Task<Value> => new Reader(text).block(0)(run);
