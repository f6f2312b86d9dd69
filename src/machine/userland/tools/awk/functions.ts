/** awk functions that depend only on their arguments and the program's variables. */
import { filledFormat, shownFloat, shownInteger, shownText } from "../../text/format";
import * as calculus from "../calculus";
import type { Expression, Place } from "./ast";
import { AwkError, bounded, read, type Memory } from "./memory";
import { numberOf, textOf, type Value } from "./values";

/** Implements `sprintf`, with the format as the first value. */
export function formatted([format = "", ...values]: readonly Value[]): string {
  let at = 0;
  return bounded(
    filledFormat(textOf(format), (directive) => {
      const { kind } = directive;
      const value = values[at++] ?? "";
      if (kind === "*") return String(Math.trunc(numberOf(value)));
      if (kind === "c" && typeof value === "number")
        return shownText(String.fromCodePoint(Math.max(0, Math.min(value, 0x10ffff))), directive);
      if (kind === "c") return shownText(textOf(value).slice(0, 1), directive);
      if (kind === "s") return shownText(textOf(value), directive);
      const number = numberOf(value);
      if (/[eEfFgG]/.test(kind) || !Number.isFinite(number)) return shownFloat(number, directive);
      return shownInteger(BigInt(Math.trunc(number)), directive);
    }),
  );
}

/** Exposes arguments both as expressions (for lvalues and patterns) and as values. */
export interface Call {
  readonly args: readonly Expression[];
  readonly value: (i: number) => Value;
  readonly write: (place: Place, value: Value) => void;
  readonly memory: Memory;
}

const text = (call: Call, i: number): string => (i < call.args.length ? textOf(call.value(i)) : "");
const number = (call: Call, i: number): number => (i < call.args.length ? numberOf(call.value(i)) : 0);

/** Returns the source of a regex literal or dynamic regex argument. */
function sourceOf(call: Call, i: number): string {
  const arg = call.args[i];
  return arg?.t === "pattern" ? arg.source : text(call, i);
}

function nameOf({ args }: Call, i: number, program: string): string {
  const arg = args[i];
  if (arg?.t !== "variable") throw new AwkError(`${program}: argument ${i + 1} is a list`);
  return arg.name;
}

function split(call: Call): Value {
  const { memory, args } = call;
  const whole = text(call, 0);
  const list = memory.list(nameOf(call, 1, "split"));
  const by = args[2] === undefined ? memory.text("FS") : sourceOf(call, 2);
  const parts =
    args[2]?.t === "pattern" && whole !== "" ? memory.partsAt(whole, by) : memory.parts(whole, by);
  list.clear();
  for (const [i, part] of parts.entries()) list.set(String(i + 1), read(part));
  return parts.length;
}

/** Implements `sub` and `gsub`. The target defaults to `$0`. */
function exchange(call: Call, every: boolean): Value {
  const { args, memory } = call;
  const place: Expression = args[2] ?? { t: "field", of: { t: "value", value: 0 } };
  const old = args[2] === undefined ? memory.line : text(call, 2);
  const fresh = text(call, 1);
  let done = 0;
  const made = memory.pattern(sourceOf(call, 0)).replaced(old, ([[start, end] = [0, 0]], count) => {
    if (count > 1 && !every) return undefined;
    done++;
    return fresh.replace(/\\&|&|\\\\/g, (sign) => (sign === "&" ? old.slice(start, end) : sign.slice(1)));
  });
  if (done > 0 && (place.t === "variable" || place.t === "field" || place.t === "item"))
    call.write(place, bounded(made));
  return done;
}

function match(call: Call): Value {
  const { memory } = call;
  const [found] = memory.pattern(sourceOf(call, 1)).first(text(call, 0)) ?? [];
  memory.set("RSTART", found === undefined ? 0 : found[0] + 1);
  memory.set("RLENGTH", found === undefined ? -1 : found[1] - found[0]);
  return found === undefined ? 0 : found[0] + 1;
}

function substr(call: Call): Value {
  const from = Math.round(number(call, 1));
  const until = call.args[2] === undefined ? Number.POSITIVE_INFINITY : from + Math.round(number(call, 2));
  return text(call, 0).slice(Math.max(0, from - 1), Math.max(0, until - 1));
}

function length(call: Call): Value {
  const [first] = call.args;
  if (first?.t === "variable" && call.memory.cell(first.name).isList)
    return call.memory.list(first.name).size;
  return Array.from(first === undefined ? call.memory.line : text(call, 0)).length;
}

export const FUNCTIONS: ReadonlyMap<string, (call: Call) => Value> = new Map<string, (call: Call) => Value>([
  ["length", length],
  ["substr", substr],
  ["index", (call) => text(call, 0).indexOf(text(call, 1)) + 1],
  ["split", split],
  ["sub", (call) => exchange(call, false)],
  ["gsub", (call) => exchange(call, true)],
  ["match", match],
  ["sprintf", (call) => formatted(call.args.map((_, i) => call.value(i)))],
  ["toupper", (call) => text(call, 0).toUpperCase()],
  ["tolower", (call) => text(call, 0).toLowerCase()],
  ["int", (call) => Math.trunc(number(call, 0))],
  ["sqrt", (call) => Math.sqrt(number(call, 0))],
  ["exp", (call) => calculus.exp(number(call, 0))],
  ["log", (call) => calculus.log(number(call, 0))],
  ["sin", (call) => calculus.sin(number(call, 0))],
  ["cos", (call) => calculus.cos(number(call, 0))],
  ["atan2", (call) => calculus.atan2(number(call, 0), number(call, 1))],
]);

export function calculated(op: string, a: number, b: number): number {
  switch (op) {
    case "+":
      return a + b;
    case "-":
      return a - b;
    case "*":
      return a * b;
    case "/":
      return a / b;
    case "%":
      return a % b;
    default:
      return calculus.pow(a, b);
  }
}
