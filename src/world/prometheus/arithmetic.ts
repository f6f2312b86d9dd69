/** PromQL functions, aggregations and operators. */
import { SECOND, type Micros } from "../kit/kernel";
import { own } from "../kit/shared";
import { Beyond, Refusal, textOf, tidy, type Labels, type Point, type Sample } from "./store";

export type Vector = readonly Sample[];
type Table<T> = Readonly<Record<string, T>>;
type Fold = (values: readonly number[]) => number;

const sum: Fold = (values) => values.reduce((a, b) => a + b, 0);

export const FOLDS: Table<Fold> = {
  sum,
  avg: (values) => sum(values) / values.length,
  count: (values) => values.length,
  min: (values) => values.reduce((a, b) => (b < a || Number.isNaN(a) ? b : a)),
  max: (values) => values.reduce((a, b) => (b > a || Number.isNaN(a) ? b : a)),
};

type OverTime = (points: readonly Point[], from: Micros, to: Micros) => number | undefined;

/** The increase of a series, extrapolated to the range boundaries if samples are close to them. */
const growth =
  (isCounter: boolean): OverTime =>
  (points, from, to) => {
    const [[start, first] = [0, 0], [end, last] = [0, 0]] = [points[0], points.at(-1)];
    if (end === start) return undefined;
    const lost = points.map(([, value], i) => (value > (points[i + 1]?.[1] ?? value) ? value : 0));
    const grown = last - first + (isCounter ? sum(lost) : 0);
    const [span, step] = [end - start, (end - start) / (points.length - 1)];
    const reach = (gap: Micros): Micros => (gap < step * 1.1 ? gap : step / 2);
    const toZero = isCounter && grown > 0 && first >= 0 ? (span * first) / grown : Infinity;
    return grown * ((span + Math.min(reach(start - from), toZero) + reach(to - end)) / span);
  };

export const OVER_TIME: Table<OverTime> = {
  increase: growth(true),
  delta: growth(false),
  rate(points, from, to) {
    const grown = growth(true)(points, from, to);
    return grown === undefined ? undefined : grown / ((to - from) / SECOND);
  },
  irate(points) {
    const [a, b] = points.slice(-2);
    return a && b && (b[1] < a[1] ? b[1] : b[1] - a[1]) / ((b[0] - a[0]) / SECOND);
  },
  changes: (points) => points.filter(([, value], i) => !Object.is(value, points[i - 1]?.[1] ?? value)).length,
  ...Object.fromEntries(
    Object.entries(FOLDS).map(([name, fold]): [string, OverTime] => [
      `${name}_over_time`,
      (points) => fold(points.map(([, value]) => value)),
    ]),
  ),
};

export const EACH: Table<(value: number) => number> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  round: Math.round,
};

const OPERATORS: Table<(a: number, b: number) => number | boolean> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "%": (a, b) => a % b,
  "^"(a, b) {
    // Other exponents are not deterministic across JavaScript engines.
    if (!Number.isInteger(b) || b < 0 || b > 64) throw new Beyond("powers other than 0, 1, 2 to 64");
    return Array.from({ length: b }).reduce<number>((product) => product * a, 1);
  },
  "==": (a, b) => a === b,
  "!=": (a, b) => a !== b,
  ">": (a, b) => a > b,
  "<": (a, b) => a < b,
  ">=": (a, b) => a >= b,
  "<=": (a, b) => a <= b,
};

export const nameless = (labels: Labels): Labels => tidy(labels, (name) => name !== "__name__");

/** Keeps only the named labels, or all others if `only` is false. */
export const chosen = (labels: Labels, names: readonly string[], only: boolean): Labels =>
  tidy(labels, (name) => (only ? names.includes(name) : !names.includes(name) && name !== "__name__"));

export interface Operation {
  readonly sign: string;
  readonly isBool: boolean;
  /** True for `on`, false for `ignoring`. */
  readonly isOn: boolean;
  readonly names: readonly string[];
  /** The "many" side of the match, and the labels that it copies from the other side. */
  readonly many: "left" | "right" | undefined;
  readonly taken: readonly string[];
}

export function operate(how: Operation, left: number | Vector, right: number | Vector): number | Vector {
  const { sign, isBool, isOn, names, many, taken } = how;
  const keyOf = ({ labels }: Sample): string => textOf(chosen(labels, names, isOn));
  if (["and", "or", "unless"].includes(sign)) {
    if (typeof left === "number" || typeof right === "number")
      throw new Refusal(`set operator "${sign}" not allowed in binary scalar expression`);
    const keys = new Set((sign === "or" ? left : right).map(keyOf));
    if (sign === "or") return [...left, ...right.filter((one) => !keys.has(keyOf(one)))];
    return left.filter((one) => keys.has(keyOf(one)) === (sign === "and"));
  }
  const apply = own(OPERATORS, sign);
  if (apply === undefined) throw new Beyond(`the operator ${sign}`);
  const compares = /[=<>]/.test(sign);
  if (isBool && !compares) throw new Refusal("bool modifier can only be used on comparison operators");
  const result = (labels: Labels, a: number, b: number, kept: number): Vector => {
    if (compares && !isBool) return apply(a, b) === true ? [{ labels, value: kept }] : [];
    return [{ labels: nameless(labels), value: Number(apply(a, b)) }];
  };
  if (typeof left === "number") {
    if (typeof right !== "number")
      return right.flatMap(({ labels, value }) => result(labels, left, value, value));
    if (compares && !isBool) throw new Refusal("comparisons between scalars must use BOOL modifier");
    return Number(apply(left, right));
  }
  if (typeof right === "number")
    return left.flatMap(({ labels, value }) => result(labels, value, right, value));
  const [several, single] = many === "right" ? [right, left] : [left, right];
  const partners = new Map(single.map((one) => [keyOf(one), one]));
  if (partners.size < single.length && several.length > 0)
    throw new Refusal("many-to-many matching not allowed: matching labels must be unique on one side");
  const all = several.flatMap((one) => {
    const other = partners.get(keyOf(one));
    if (other === undefined) return [];
    const more = Object.fromEntries(taken.map((name) => [name, own(other.labels, name) ?? ""]));
    const labels = tidy(
      { ...one.labels, ...more },
      (name) => many !== undefined || names.includes(name) === isOn,
    );
    const [a, b] = many === "right" ? [other.value, one.value] : [one.value, other.value];
    return result(labels, a, b, a);
  });
  if (many === undefined && new Set(all.map(keyOf)).size < all.length)
    throw new Refusal(
      "multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)",
    );
  return all;
}
