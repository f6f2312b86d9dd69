/** The CEL function library (cel-spec "Standard Definitions", apiserver `pkg/cel/library`). */
import { compileExpression, ExpressionError } from "../../../shared/text/expression";
import { listIn } from "../../../shared/data/record";
import { milliValue, quantityProblem } from "../notation/quantity";
import { parseGoDuration } from "../../../shared/time/go-duration";
import { formatTime, parseTime } from "../../../shared/time/time";
import { addressText, NETWORK_FUNCTIONS, NETWORK_METHODS } from "./network";
import {
  CelError,
  CelType,
  Duration,
  Instant,
  isSame,
  noOverload,
  Optional,
  Quantity,
  rankOf,
  sizeOf,
  text,
  typeOf,
} from "./values";

type Call = (...args: readonly unknown[]) => unknown;

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? listIn(value) : noOverload());
const number = (value: unknown): number => (typeof value === "number" ? value : noOverload());
const quantityOf = (value: unknown): Quantity => (value instanceof Quantity ? value : noOverload());

function expression(source: unknown) {
  try {
    return compileExpression(text(source));
  } catch (e) {
    if (e instanceof ExpressionError) throw new CelError(e.message);
    throw e;
  }
}

function asText(value: unknown): string {
  if (typeof value === "string") return value;
  if (value instanceof Duration) return `${value.us / 1_000_000}s`;
  if (value instanceof Instant) return formatTime(value.us);
  if (value instanceof CelType) return value.name;
  const address = addressText(value);
  if (address !== undefined) return address;
  return typeof value === "number" || typeof value === "bigint" || typeof value === "boolean"
    ? String(value)
    : noOverload();
}

function asNumber(value: unknown): number {
  const found = typeof value === "string" && value.trim() !== "" ? Number(value) : Number(rankOf(value));
  if (Number.isNaN(found)) throw new CelError("type conversion error from 'string' to 'int'");
  return found;
}

const found = (value: unknown, all: readonly unknown[]): boolean => all.some((one) => isSame(one, value));

function extreme(
  values: readonly unknown[],
  isBetter: (a: number | string, b: number | string) => boolean,
): unknown {
  if (values.length === 0) throw new CelError("min or max called on empty list");
  return values.reduce((a, b) => (isBetter(rankOf(b) ?? noOverload(), rankOf(a) ?? noOverload()) ? b : a));
}

/** `"%s has %d".format([…])` */
function formatted(pattern: string, values: readonly unknown[]): string {
  let next = 0;
  return pattern.replaceAll(/%(?:\.(\d+))?([sdfx%])/g, (_, digits: string | undefined, letter: string) => {
    if (letter === "%") return "%";
    const value = values[next++];
    if (letter === "f") return number(value).toFixed(Number(digits ?? 6));
    if (letter === "x") return number(value).toString(16);
    return typeof value === "object" && value !== null ? JSON.stringify(value) : asText(value);
  });
}

/** Functions by name. For methods, the receiver is the first argument. */
export const FUNCTIONS: Readonly<Record<string, Call>> = {
  size: sizeOf,
  type: (value) => new CelType(typeOf(value)),
  dyn: (value) => value,
  int: (value) => Math.trunc(asNumber(value)),
  uint: (value) => Math.trunc(asNumber(value)),
  double: asNumber,
  string: asText,
  bool: (value) => (typeof value === "boolean" ? value : asText(value) === "true"),
  duration: (value) => {
    const us = parseGoDuration(text(value));
    if (us === undefined) throw new CelError(`time: invalid duration "${text(value)}"`);
    return new Duration(us);
  },
  timestamp: (value) => new Instant(parseTime(text(value))),
  quantity: (value) => {
    const problem = quantityProblem(text(value));
    if (problem !== undefined) throw new CelError(problem);
    return new Quantity(milliValue(text(value)));
  },
  isQuantity: (value) => quantityProblem(text(value)) === undefined,
  ...NETWORK_FUNCTIONS,
};

export const METHODS: Readonly<Record<string, Call>> = {
  size: sizeOf,
  contains: (of, part) => text(of).includes(text(part)),
  startsWith: (of, part) => text(of).startsWith(text(part)),
  endsWith: (of, part) => text(of).endsWith(text(part)),
  matches: (of, source) => expression(source).test(text(of)),
  find(of, source) {
    const [first] = expression(source).all(text(of));
    return first === undefined ? "" : text(of).slice(...first[0]);
  },
  findAll: (of, source, limit) =>
    Array.from(expression(source).all(text(of)), ([span]) => text(of).slice(...span)).slice(
      0,
      limit === undefined ? undefined : number(limit),
    ),
  charAt: (of, at) => text(of).charAt(number(at)),
  lowerAscii: (of) => text(of).toLowerCase(),
  upperAscii: (of) => text(of).toUpperCase(),
  trim: (of) => text(of).trim(),
  replace(of, old, by, limit) {
    const parts = text(of).split(text(old));
    const times = limit === undefined ? parts.length : number(limit);
    return parts.reduce((sum, part, i) => sum + (i <= times ? text(by) : text(old)) + part);
  },
  split: (of, by) => text(of).split(text(by)),
  substring: (of, from, to) => text(of).slice(number(from), to === undefined ? undefined : number(to)),
  join: (of, by) =>
    list(of)
      .map(text)
      .join(by === undefined ? "" : text(by)),
  format: (of, values) => formatted(text(of), list(values)),
  indexOf: (of, part) =>
    typeof of === "string" ? of.indexOf(text(part)) : list(of).findIndex((one) => isSame(one, part)),
  lastIndexOf: (of, part) =>
    typeof of === "string" ? of.lastIndexOf(text(part)) : list(of).findLastIndex((one) => isSame(one, part)),
  isSorted: (of) =>
    list(of).every(
      (one, i, all) => i === 0 || (rankOf(all[i - 1]) ?? noOverload()) <= (rankOf(one) ?? noOverload()),
    ),
  sum: (of) => list(of).reduce<number>((sum, one) => sum + number(one), 0),
  min: (of) => extreme(list(of), (a, b) => a < b),
  max: (of) => extreme(list(of), (a, b) => a > b),
  distinct: (of) => list(of).filter((one, i, all) => all.findIndex((other) => isSame(other, one)) === i),
  hasValue: (of) => (of instanceof Optional ? of.value !== undefined : noOverload()),
  value: (of) => {
    if (of instanceof Optional && of.value === undefined) throw new CelError("optional.none() dereference");
    return of instanceof Optional ? of.value : noOverload();
  },
  orValue: (of, other) => (of instanceof Optional ? (of.value ?? other) : noOverload()),
  or: (of, other) => (of instanceof Optional && of.value !== undefined ? of : other),
  isGreaterThan: (of, other) => quantityOf(of).milli > quantityOf(other).milli,
  isLessThan: (of, other) => quantityOf(of).milli < quantityOf(other).milli,
  compareTo: (of, other) => Math.sign(quantityOf(of).milli - quantityOf(other).milli),
  add: (of, other) =>
    new Quantity(quantityOf(of).milli + (typeof other === "number" ? other * 1000 : quantityOf(other).milli)),
  sub: (of, other) =>
    new Quantity(quantityOf(of).milli - (typeof other === "number" ? other * 1000 : quantityOf(other).milli)),
  asInteger: (of) => quantityOf(of).milli / 1000,
  asApproximateFloat: (of) => quantityOf(of).milli / 1000,
  isInteger: (of) => Number.isInteger(quantityOf(of).milli / 1000),
  ...NETWORK_METHODS,
  getSeconds: (of) => (of instanceof Duration ? Math.trunc(of.us / 1_000_000) : noOverload()),
};

/** Namespaced functions, such as `sets.contains(a, b)`. */
export const SPACES: Readonly<Record<string, Call>> = {
  "sets.contains": (all, some) => list(some).every((one) => found(one, list(all))),
  "sets.intersects": (all, some) => list(some).some((one) => found(one, list(all))),
  "sets.equivalent": (a, b) =>
    list(a).every((one) => found(one, list(b))) && list(b).every((one) => found(one, list(a))),
  "jsonpatch.escapeKey": (key) => text(key).replaceAll("~", "~0").replaceAll("/", "~1"),
  "optional.of": (value) => new Optional(value),
  "optional.none": () => new Optional(),
  "optional.ofNonZeroValue": (value) => new Optional(value === "" || value === 0 ? undefined : value),
};
