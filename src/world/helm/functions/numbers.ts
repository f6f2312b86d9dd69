/** Sprig template functions for numbers. An `int` is a number, an `int64` a bigint, and a `float64` a GoFloat. */
import { GoFloat } from "../../kit/api";
import { goInt, integerOf, type Fn } from "../../kit/kubectl";
import { spend } from "../../kit/shared";
import { CallError, numberOf, textOf } from "./text";

/** Maximum length of a generated sequence. */
const MAX_ITEMS = 10_000;
/** Sprig computes floats as decimals, so 0.1 + 0.2 is 0.3. Rounding to so many digits has the same effect. */
const DECIMAL_DIGITS = 15;

/** Converts like Go's `cast.ToInt64`: whatever is not a whole number, such as `500m`, is 0. */
export function int64Of(value: unknown): bigint {
  const integer = integerOf(value);
  if (integer !== undefined) return integer;
  if (typeof value !== "string") {
    const number = numberOf(value);
    return Number.isFinite(number) ? BigInt.asIntN(64, BigInt(Math.trunc(number))) : 0n;
  }
  const [, sign, digits] =
    /^([-+]?)(0x[\da-f]{1,15}|0[0-7]{0,20}|[1-9]\d{0,18})(?:\.0+)?$/i.exec(value) ?? [];
  return BigInt(digits?.replace(/^0(?=\d)/, "0o") ?? 0) * (sign === "-" ? -1n : 1n);
}

/** Folds the arguments, from the first. */
const integers =
  (step: (a: bigint, b: bigint) => bigint): Fn =>
  ([first, ...rest]) =>
    rest.map(int64Of).reduce((a, b) => BigInt.asIntN(64, step(a, b)), int64Of(first));

const floats =
  (step: (a: number, b: number) => number): Fn =>
  ([first, ...rest]) =>
    new GoFloat(rest.map(numberOf).reduce((a, b) => step(a, b), numberOf(first)));

const decimals = (step: (a: number, b: number) => number): Fn =>
  floats((a, b) => {
    const result = step(a, b);
    return Number.isInteger(result) ? result : Number(result.toPrecision(DECIMAL_DIGITS));
  });

function divisor<T extends number | bigint>(value: T, message: string): T {
  if (Number(value) === 0) throw new CallError(message);
  return value;
}

const BY_ZERO = "runtime error: integer divide by zero";

function counted(from: number, to: number, step: number): number[] {
  const length = step === 0 ? 0 : Math.max(Math.ceil((to - from) / step), 0);
  if (length > MAX_ITEMS) throw new CallError(`Kubarium counts up to ${MAX_ITEMS} numbers`);
  spend(4 * length);
  return Array.from({ length }, (_, i) => from + i * step);
}

/** Supports `seq 3`, `seq 2 4` and `seq 0 2 10`. The end is inclusive. */
function sequence([first, second, third, more]: readonly number[]): number[] {
  if (first === undefined || more !== undefined) return [];
  const [from, to] = second === undefined ? [1, first] : [first, third ?? second];
  const direction = to < from ? -1 : 1;
  return counted(from, to + direction, third === undefined ? direction : (second ?? 1));
}

function rounded([value, places, threshold = 0.5]: readonly unknown[]): GoFloat {
  const scale = Number(`1e${numberOf(places)}`);
  const scaled = numberOf(value) * scale;
  return new GoFloat((scaled % 1 >= numberOf(threshold) ? Math.ceil(scaled) : Math.floor(scaled)) / scale);
}

const add = integers((a, b) => a + b);
const addf = decimals((a, b) => a + b);

export const NUMBER_FUNCTIONS: Readonly<Record<string, Fn>> = {
  add,
  add1: ([a]) => add([a, 1]),
  add1f: ([a]) => addf([a, 1]),
  addf,
  atoi: ([text]) => (/^[-+]?\d+$/.test(textOf(text)) ? Number(text) : 0),
  ceil: ([a]) => new GoFloat(Math.ceil(numberOf(a))),
  div: integers((a, b) => a / divisor(b, BY_ZERO)),
  divf: floats((a, b) => Number((a / divisor(b, "decimal division by 0")).toFixed(16))),
  float64: ([a]) => new GoFloat(numberOf(a)),
  floor: ([a]) => new GoFloat(Math.floor(numberOf(a))),
  int: ([a]) => goInt(int64Of(a)),
  int64: ([a]) => int64Of(a),
  max: integers((a, b) => (a > b ? a : b)),
  maxf: floats(Math.max),
  min: integers((a, b) => (a < b ? a : b)),
  minf: floats(Math.min),
  mod: integers((a, b) => a % divisor(b, BY_ZERO)),
  mul: integers((a, b) => a * b),
  mulf: decimals((a, b) => a * b),
  round: rounded,
  seq: (args) => sequence(args.map(numberOf)).join(" "),
  sub: integers((a, b) => a - b),
  subf: decimals((a, b) => a - b),
  toDecimal: ([octal]) => (/^[0-7]+$/.test(textOf(octal)) ? int64Of(`0${textOf(octal)}`) : 0n),
  until: ([to]) => counted(0, numberOf(to), numberOf(to) < 0 ? -1 : 1),
  untilStep: ([from, to, step]) => counted(numberOf(from), numberOf(to), numberOf(step)),
};
