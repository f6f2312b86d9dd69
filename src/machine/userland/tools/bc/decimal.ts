/** Arbitrary-precision fixed-point numbers for bc. Results are truncated, not rounded. */
import type { Task } from "../../../kernel/task";

export interface Decimal {
  /** The unscaled integer value. */
  readonly digits: bigint;
  readonly scale: number;
}

/** An arithmetic error, with bc's message. */
export class DecimalError extends Error {}

export const MAX_DIGITS = 100_000;
/** Extra decimal places for intermediate results. */
const GUARD = 12;

const ten = (places: number): bigint => BigInt(`1${"0".repeat(places)}`);
const abs = (n: bigint): bigint => (n < 0n ? -n : n);

export const whole = (n: number | bigint): Decimal => ({ digits: BigInt(n), scale: 0 });
export const lengthOf = ({ digits }: Decimal): number => String(abs(digits)).length;

export const atScale = ({ digits, scale }: Decimal, to: number): Decimal => ({
  digits: to >= scale ? digits * ten(to - scale) : digits / ten(scale - to),
  scale: to,
});

export function readDecimal(text: string): Decimal {
  const [before = "", after = ""] = text.split(".");
  return { digits: BigInt(before + after), scale: after.length };
}

export function decimalText({ digits, scale }: Decimal): string {
  if (digits === 0n || scale === 0) return String(digits);
  const text = String(abs(digits)).padStart(scale, "0");
  return `${digits < 0n ? "-" : ""}${text.slice(0, -scale)}.${text.slice(-scale)}`;
}

export function plus(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale);
  return { digits: atScale(a, scale).digits + atScale(b, scale).digits, scale };
}

export const negated = ({ digits, scale }: Decimal): Decimal => ({ digits: -digits, scale });

const product = (a: Decimal, b: Decimal): Decimal => ({
  digits: a.digits * b.digits,
  scale: a.scale + b.scale,
});

export const times = (a: Decimal, b: Decimal, scale: number): Decimal =>
  atScale(product(a, b), Math.min(a.scale + b.scale, Math.max(scale, a.scale, b.scale)));

export function divided(a: Decimal, b: Decimal, scale: number): Decimal {
  if (b.digits === 0n) throw new DecimalError("Divide by zero");
  return { digits: (a.digits * ten(scale + b.scale)) / (b.digits * ten(a.scale)), scale };
}

export const remainder = (a: Decimal, b: Decimal, scale: number): Decimal =>
  plus(a, negated(product(divided(a, b, scale), b)));

export function raised(a: Decimal, b: Decimal, scale: number): Decimal {
  const n = Number(atScale(b, 0).digits);
  if (Math.abs(n) * Math.max(lengthOf(a), a.scale) > MAX_DIGITS)
    throw new DecimalError("exponent too large in raise");
  let [all, square] = [whole(1), a];
  for (let rest = Math.abs(n); rest > 0; rest >>= 1) {
    if (rest % 2 === 1) all = product(all, square);
    if (rest > 1) square = product(square, square);
  }
  return n < 0 ? divided(whole(1), all, scale) : atScale(all, Math.min(all.scale, Math.max(scale, a.scale)));
}

function wholeRoot(n: bigint): bigint {
  if (n === 0n) return n;
  for (let root = 1n << BigInt(2 * n.toString(16).length); ;) {
    const next = (root + n / root) >> 1n;
    if (next >= root) return root;
    root = next;
  }
}

export function root(a: Decimal, minScale: number): Decimal {
  if (a.digits < 0n) throw new DecimalError("Square root of a negative number");
  const scale = Math.max(minScale, a.scale);
  return { digits: wholeRoot(atScale(a, 2 * scale).digits), scale };
}

/** A fixed-point context: `one` is the scaled value of 1, and `work` is called for each step. */
interface Fixed {
  readonly one: bigint;
  readonly work: () => Task;
}

/** Sums x + sign·x³/3 + x⁵/5 + … for small x. */
function* oddSeries(x: bigint, sign: bigint, { one, work }: Fixed): Task<bigint> {
  const step = (sign * x * x) / one;
  let sum = 0n;
  for (let [power, n] = [x, 1n]; power !== 0n; [power, n] = [(power * step) / one, n + 2n]) {
    sum += power / n;
    yield* work();
  }
  return sum;
}

/** Sums every `stride`th term x^n/n!, starting at n = `first`. Signs alternate if `stride` is 2. */
function* taylor(x: bigint, first: bigint, stride: 1n | 2n, { one, work }: Fixed): Task<bigint> {
  let sum = 0n;
  for (let [term, n] = [first === 0n ? one : x, first]; term !== 0n; n += stride) {
    sum += term;
    term = (term * x) / one / (n + 1n);
    if (stride === 2n) term = (-term * x) / one / (n + 2n);
    yield* work();
  }
  return sum;
}

function* arctangent(x: bigint, fixed: Fixed): Task<bigint> {
  const { one } = fixed;
  let halved = 0n;
  // Halve the angle repeatedly so that the series converges faster.
  for (; abs(x) > one / 100n; halved++) {
    x = (x * one) / (one + wholeRoot(one * one + x * x));
    yield* fixed.work();
  }
  return (yield* oddSeries(x, -1n, fixed)) << halved;
}

function* logarithm(x: bigint, fixed: Fixed): Task<bigint> {
  if (x <= 0n) throw new DecimalError("Logarithm of a number that is not positive");
  const { one } = fixed;
  let roots = 1n;
  for (; abs(x - one) > one / 10n; roots++) {
    x = wholeRoot(x * one);
    yield* fixed.work();
  }
  return (yield* oddSeries(((x - one) * one) / (x + one), 1n, fixed)) << roots;
}

/** The argument limit for `e`, `s` and `c`. Larger values make the intermediate terms too large. */
const LARGEST = 10_000n;

const LIBRARY = {
  a: arctangent,
  l: logarithm,
  e: (x, fixed) => taylor(x, 0n, 1n, fixed),
  s: (x, fixed) => taylor(x, 1n, 2n, fixed),
  c: (x, fixed) => taylor(x, 0n, 2n, fixed),
} satisfies Record<string, (x: bigint, fixed: Fixed) => Task<bigint>>;

export const isOfLibrary = (name: string): name is keyof typeof LIBRARY => Object.hasOwn(LIBRARY, name);

/** Evaluates a `bc -l` math library function. */
export function* fromLibrary(
  name: keyof typeof LIBRARY,
  x: Decimal,
  scale: number,
  work: (steps: number) => Task,
): Task<Decimal> {
  const size = "al".includes(name) ? 0n : abs(atScale(x, 0).digits);
  if (size > LARGEST) throw new DecimalError(`Argument too large in ${name}`);
  const places = Math.max(scale, x.scale) + GUARD + Number(size);
  const fixed = { one: ten(places), work: () => work(places + (places * places) / 1000) };
  return atScale({ digits: yield* LIBRARY[name](atScale(x, places).digits, fixed), scale: places }, scale);
}
