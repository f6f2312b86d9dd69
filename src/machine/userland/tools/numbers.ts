/** Numeric tools: seq, expr. */
import type { Task } from "../../kernel/task";
import { filledFormat, shownFloat } from "../text/format";
import { readPattern } from "../text/pattern";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options } from "./options";

const NUMBER = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d{1,2})?$/;
/** The number of lines per write. */
const BATCH = 200;

/** Parses options, treating a negative number as an operand. */
function seqOptions(args: readonly string[]): ReturnType<typeof options> {
  const from = args.findIndex(
    (arg, i) => NUMBER.test(arg) && !/^(?:-[sf]|--separator|--format)$/.test(args[i - 1] ?? ""),
  );
  const own = from < 0 ? args : args.slice(0, from);
  const long = { "equal-width": "w", separator: "s", format: "f" };
  const opts = options(own, { flags: "w", values: "sf", long });
  return { ...opts, rest: [...opts.rest, ...(from < 0 ? [] : args.slice(from))] };
}

function* seq(io: ShellIo): Task<number> {
  const opts = seqOptions(io.args);
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const { rest } = opts;
  const wrong = rest.find((text) => !NUMBER.test(text));
  if (wrong !== undefined) return reportToolError(io, `invalid floating point argument: '${wrong}'`);
  if (rest.length === 0) return reportToolError(io, "missing operand");
  if (rest.length > 3) return reportToolError(io, `extra operand '${rest[3]}'`);
  const [from = "1", by = "1"] = rest.length === 1 ? [] : rest.length === 2 ? [rest[0]] : rest;
  const to = rest.at(-1) ?? "";
  const [start, step, end] = [Number(from), Number(by), Number(to)];
  if (step === 0) return reportToolError(io, `invalid Zero increment value: '${by}'`);
  const digits = Math.max(...[from, by].map((text) => text.split(".")[1]?.length ?? 0));
  const width = opts.has("w") ? Math.max(...[start, end].map((n) => n.toFixed(digits).length)) : 0;
  const format = opts.value("f");
  const shown = (value: number): string => {
    if (format !== undefined) return filledFormat(format, (directive) => shownFloat(value, directive));
    if (digits + width === 0) return String(value);
    const text = Math.abs(value).toFixed(digits);
    return value < 0 ? `-${text.padStart(width - 1, "0")}` : text.padStart(width, "0");
  };
  const separator = opts.value("s") ?? "\n";
  const last = Math.floor((end - start) / step + 1e-9);
  for (let n = 0; n <= last; n += BATCH) {
    const count = Math.min(BATCH, last - n + 1);
    const texts = Array.from({ length: count }, (_, i) => shown(start + (n + i) * step));
    io.out(texts.join(separator) + (n + count > last ? "\n" : separator));
    yield* io.work(BATCH * 8);
  }
  return 0;
}

/** An `expr` evaluation error. */
class Wrong extends Error {}

type Side = (a: string, b: string) => string;

const INTEGER = /^-?\d+$/;
const integers =
  (reckon: (a: bigint, b: bigint) => bigint): Side =>
  (a, b) => {
    if (!INTEGER.test(a) || !INTEGER.test(b)) throw new Wrong("non-integer argument");
    return String(reckon(BigInt(a), BigInt(b)));
  };
const nonZero = (b: bigint): bigint => {
  if (b === 0n) throw new Wrong("division by zero");
  return b;
};
const compared =
  (holds: (order: number) => boolean): Side =>
  (a, b) => {
    const numbers = INTEGER.test(a) && INTEGER.test(b);
    const order = numbers ? Number(BigInt(a) - BigInt(b)) : a < b ? -1 : a > b ? 1 : 0;
    return holds(order) ? "1" : "0";
  };
const isNothing = (text: string): boolean => /^-?0*$/.test(text);

/** Matches an anchored pattern, and returns its first group or the match length. */
function matched(text: string, pattern: string): string {
  const read = readPattern(`^${pattern.replace(/^\^/, "")}`, {});
  if (!read.ok) throw new Wrong(read.error);
  const [whole, group] = read.value.first(text) ?? [];
  if (whole === undefined) return /\\\(/.test(pattern) ? "" : "0";
  return group === undefined ? String(whole[1]) : text.slice(...group);
}

/** `expr` operators in order of increasing precedence. */
const LEVELS: readonly Readonly<Record<string, Side>>[] = [
  { "|": (a, b) => (isNothing(a) ? (isNothing(b) ? "0" : b) : a) },
  { "&": (a, b) => (isNothing(a) || isNothing(b) ? "0" : a) },
  {
    "<": compared((n) => n < 0),
    "<=": compared((n) => n <= 0),
    "=": compared((n) => n === 0),
    "==": compared((n) => n === 0),
    "!=": compared((n) => n !== 0),
    ">=": compared((n) => n >= 0),
    ">": compared((n) => n > 0),
  },
  { "+": integers((a, b) => a + b), "-": integers((a, b) => a - b) },
  {
    "*": integers((a, b) => a * b),
    "/": integers((a, b) => a / nonZero(b)),
    "%": integers((a, b) => a % nonZero(b)),
  },
  { ":": matched },
];

const FUNCTIONS: Readonly<Record<string, readonly [count: number, of: (...args: string[]) => string]>> = {
  length: [1, (text = "") => String(text.length)],
  match: [2, (text = "", pattern = "") => matched(text, pattern)],
  index: [2, (text = "", signs = "") => String(Array.from(text).findIndex((c) => signs.includes(c)) + 1)],
  substr: [
    3,
    (text = "", from = "", length = "") =>
      Number(from) >= 1 && Number(length) >= 1
        ? text.slice(Number(from) - 1, Number(from) - 1 + Number(length))
        : "",
  ],
};

class Sum {
  readonly #args: readonly string[];
  #at = 0;

  constructor(args: readonly string[]) {
    this.#args = args;
  }

  whole(): string {
    const value = this.#level(0);
    const left = this.#args[this.#at];
    if (left !== undefined) throw new Wrong(`syntax error: unexpected argument '${left}'`);
    return value;
  }

  #next(): string {
    const next = this.#args[this.#at++];
    if (next === undefined)
      throw new Wrong(`syntax error: missing argument after '${this.#args.at(-1) ?? ""}'`);
    return next;
  }

  #level(level: number): string {
    const operators = LEVELS[level];
    if (operators === undefined) return this.#term();
    let value = this.#level(level + 1);
    for (;;) {
      const sign = this.#args[this.#at] ?? "";
      const operator = Object.hasOwn(operators, sign) ? operators[sign] : undefined;
      if (operator === undefined) return value;
      this.#at++;
      value = operator(value, this.#level(level + 1));
    }
  }

  #term(): string {
    const next = this.#next();
    if (next === "+") return this.#next();
    if (next === "(") {
      const value = this.#level(0);
      if (this.#next() !== ")") throw new Wrong("syntax error: expecting ')'");
      return value;
    }
    const [count = 0, of] = (Object.hasOwn(FUNCTIONS, next) ? FUNCTIONS[next] : undefined) ?? [];
    return of === undefined ? next : of(...Array.from({ length: count }, () => this.#term()));
  }
}

/** `expr 1 + 2`, comparisons, `length TEXT` and `TEXT : PATTERN`. */
function* expr(io: ShellIo): Task<number> {
  if (io.args.length === 0) return reportToolError(io, "missing operand", 2);
  try {
    const value = new Sum(io.args.slice(0, 1000)).whole();
    io.out(`${value}\n`);
    return Number(isNothing(value));
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
    return reportToolError(io, e.message, 2);
  }
}

export const numberTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["seq", seq],
  ["expr", expr],
]);
