/** `echo "scale=2; 10/3" | bc`: expressions and variables only. No loops, user functions or other bases. */
import { own } from "../../../../shared/data/own";
import type { Task } from "../../../kernel/task";
import type { ShellIo } from "../../shell/shell-io";
import { Lines, reportToolError, unsupported } from "../inputs";
import { options } from "../options";
import {
  atScale,
  decimalText,
  divided,
  fromLibrary,
  isOfLibrary,
  lengthOf,
  MAX_DIGITS,
  negated,
  plus,
  raised,
  readDecimal,
  remainder,
  root,
  times,
  DecimalError,
  whole,
  type Decimal,
} from "./decimal";

type Operator = readonly [binds: number, apply: (a: Decimal, b: Decimal, scale: number) => Decimal];

const truth = (binds: number, holds: (a: Decimal, b: Decimal) => boolean): Operator => [
  binds,
  (a, b) => whole(Number(holds(a, b))),
];
const order = (holds: (difference: bigint) => boolean): Operator =>
  truth(3, (a, b) => holds(plus(a, negated(b)).digits));

const OPERATORS: Readonly<Record<string, Operator>> = {
  "||": truth(1, (a, b) => a.digits !== 0n || b.digits !== 0n),
  "&&": truth(2, (a, b) => a.digits !== 0n && b.digits !== 0n),
  "==": order((d) => d === 0n),
  "!=": order((d) => d !== 0n),
  "<": order((d) => d < 0n),
  "<=": order((d) => d <= 0n),
  ">": order((d) => d > 0n),
  ">=": order((d) => d >= 0n),
  "+": [4, plus],
  "-": [4, (a, b) => plus(a, negated(b))],
  "*": [5, times],
  "/": [5, divided],
  "%": [5, remainder],
  "^": [6, raised],
};

const TOKEN = /\d+\.?\d*|\.\d+|[a-z]\w*|[=!<>]=|&&|\|\||\S/g;
const BEYOND = /\b(?:define|for|if|while|print|[io]base)\b|[-+*/%^]=|\+\+|--|!(?!=)|\/\*/;
const MAX_SCALE = 20_000;
const TOO_LONG = `Kubarium limits numbers to ${MAX_DIGITS} digits`;
const DEEPEST = 200;
/** The line width at which long numbers wrap. */
const WIDTH = 68;

class Malformed extends Error {}

class Calculator {
  readonly #io: ShellIo;
  readonly #hasLibrary: boolean;
  readonly #variables = new Map<string, Decimal>();
  /** The remaining tokens of the statement, in reverse order. */
  #tokens: string[] = [];

  constructor(io: ShellIo, hasLibrary: boolean) {
    this.#io = io;
    this.#hasLibrary = hasLibrary;
    this.#variables.set("scale", whole(hasLibrary ? 20 : 0));
  }

  /** @returns the value to print, or undefined for an assignment */
  *statement(text: string): Task<Decimal | undefined> {
    const [, name, sum = text] = /^\s*([a-z]\w*)\s*=(?!=)(.*)$/.exec(text) ?? [];
    this.#tokens = (sum.match(TOKEN) ?? []).toReversed();
    const value = yield* this.#expression(1, 0);
    if (this.#tokens.length > 0) throw new Malformed();
    if (name === undefined) return value;
    const kept = name === "scale" ? atScale(value, 0) : value;
    if (name === "scale" && (kept.digits < 0 || kept.digits > MAX_SCALE))
      throw new DecimalError(`scale must be from 0 to ${MAX_SCALE} in Kubarium`);
    this.#variables.set(name, kept);
    return undefined;
  }

  get #scale(): number {
    return Number(this.#variables.get("scale")?.digits);
  }

  *#expression(minPrecedence: number, depth: number): Task<Decimal> {
    let left = yield* this.#operand(depth + 1);
    for (;;) {
      const [binds = 0, apply] = own(OPERATORS, this.#tokens.at(-1) ?? "") ?? [];
      if (apply === undefined || binds < minPrecedence) return left;
      const isPower = this.#tokens.pop() === "^";
      left = apply(left, yield* this.#expression(isPower ? binds : binds + 1, depth + 1), this.#scale);
      const length = lengthOf(left);
      if (length > MAX_DIGITS) throw new DecimalError(TOO_LONG);
      yield* this.#io.work(10 * length);
    }
  }

  *#operand(depth: number): Task<Decimal> {
    const token = this.#tokens.pop() ?? "";
    if (depth > DEEPEST) throw new Malformed();
    if (token === "-") return negated(yield* this.#operand(depth + 1));
    if (token.length > MAX_DIGITS) throw new DecimalError(TOO_LONG);
    if (/^\.?\d/.test(token)) return readDecimal(token);
    if (token === "(") {
      const inner = yield* this.#expression(1, depth);
      if (this.#tokens.pop() !== ")") throw new Malformed();
      return inner;
    }
    if (!/^[a-z]/.test(token)) throw new Malformed();
    if (this.#tokens.at(-1) !== "(") return this.#variables.get(token) ?? whole(0);
    const x = yield* this.#operand(depth + 1);
    yield* this.#io.work(100 * (lengthOf(x) + this.#scale));
    if (token === "sqrt") return root(x, this.#scale);
    if (token === "length") return whole(lengthOf(x));
    if (!this.#hasLibrary || !isOfLibrary(token)) throw new DecimalError(`Function ${token} not defined.`);
    return yield* fromLibrary(token, x, this.#scale, (steps) => this.#io.work(steps));
  }
}

export function* bc(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "lq", long: { mathlib: "l", quiet: "q" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const calculator = new Calculator(io, opts.has("l"));
  const lines = new Lines(io, [...opts.rest, "-"]);
  const wrapped = io.env.get("BC_LINE_LENGTH") === "0" ? /$^/g : new RegExp(`.{${WIDTH}}(?=.)`, "g");
  for (let row = yield* lines.next(); row !== undefined; row = yield* lines.next()) {
    const text = row.text.replace(/#.*/, "");
    const word = BEYOND.exec(text)?.[0];
    if (word !== undefined)
      return reportToolError(io, `Kubarium supports only expressions and variables, not: ${word}`);
    try {
      for (const statement of text.split(";").filter((one) => one.trim() !== "")) {
        if (statement.trim() === "quit") return 0;
        const value = yield* calculator.statement(statement);
        if (value !== undefined) io.out(`${decimalText(value).replaceAll(wrapped, "$&\\\n")}\n`);
      }
    } catch (error) {
      if (error instanceof Malformed) io.err(`(standard_in) ${lines.number + 1}: syntax error\n`);
      else if (error instanceof DecimalError) io.err(`Runtime error (func=(main)): ${error.message}\n`);
      else throw error;
    }
  }
  return 0;
}
