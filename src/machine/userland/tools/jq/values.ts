/** Comparison, arithmetic and type names of jq values. */
import { lengthOf, spend } from "../../../../shared/programs/work-budget";
import { compareCodePoints } from "../../../../shared/text/compare";
import { isRecord } from "../../../../shared/data/record";

export type Dict = Readonly<Record<string, unknown>>;

/** A jq runtime error. `error(x)` can throw any value. */
export class JqError extends Error {
  readonly value: unknown;

  constructor(value: unknown) {
    super(typeof value === "string" ? value : `${toJson(value)} (not a string)`);
    this.value = value;
  }
}

/** Thrown when a simulation limit is exceeded. Filters cannot catch it. */
export class JqStopped extends JqError {}

export const tooLong = (): JqStopped => new JqStopped("the filter exceeds Kubarium's step limit");

/** A fixed nesting limit, because stack sizes differ between JavaScript engines. */
const MAX_DEPTH = 500;

/** Charges for visiting one node of a value. With structural sharing, a cheap value can have billions of nodes. */
export function visit(depth: number, units = 4): void {
  if (depth > MAX_DEPTH) throw new JqStopped("the nesting exceeds Kubarium's depth limit");
  spend(units);
}

function payForText(value: unknown, depth: number): void {
  visit(depth, 16 + depth + lengthOf(value));
  if (Array.isArray(value)) for (const item of value) payForText(item, depth + 1);
  else if (isRecord(value))
    for (const key of Object.keys(value)) {
      spend(key.length);
      payForText(value[key], depth + 1);
    }
}

/** Charges the work budget for cloning an object. */
export const payForFields = (value: object): void => spend(8 * Object.keys(value).length);

export function typeOf(value: unknown): string {
  if (value === null || value === undefined) return "null";
  return Array.isArray(value) ? "array" : typeof value;
}

/** Serializes JSON, by default in insertion order. `indent` is spaces or a tab. */
export function toJson(value: unknown, indent = "", sorted = false): string {
  payForText(value, 0);
  const plain = sorted ? inOrder(value) : value;
  return JSON.stringify(plain, (_, v: unknown) => finite(v), indent === "" ? undefined : indent) ?? "null";
}

const LARGEST = 1.7976931348623157e308;

function finite(value: unknown): unknown {
  if (value === Number.POSITIVE_INFINITY) return LARGEST;
  return value === Number.NEGATIVE_INFINITY ? -LARGEST : value;
}

function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (!isRecord(value)) return value;
  return Object.fromEntries(keysOf(value).map((key) => [key, inOrder(value[key])]));
}

export function keysOf(value: Dict): string[] {
  payForFields(value);
  return Object.keys(value).sort(compareCodePoints);
}

/** Formats a truncated value for error messages: `object ({"a":1})`. */
export function shown(value: unknown): string {
  const text = toJson(value);
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
}

const ORDER = ["null", "false", "true", "number", "string", "array", "object"];
const rank = (value: unknown): number =>
  ORDER.indexOf(typeof value === "boolean" ? String(value) : typeOf(value));

/** Compares in jq order: null < false < true < numbers < strings < arrays < objects. */
export function compare(a: unknown, b: unknown, depth = 0): number {
  visit(depth, 4 + (Math.min(lengthOf(a), lengthOf(b)) >> 3));
  const byType = rank(a) - rank(b);
  if (byType !== 0) return byType;
  if (typeof a === "number") return a === b ? 0 : a < (b as number) || Number.isNaN(a) ? -1 : 1;
  if (typeof a === "string") return compareCodePoints(a, b as string);
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const order = compare(a[i], b[i], depth + 1);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (!isRecord(a) || !isRecord(b)) return 0;
  const [left, right] = [keysOf(a), keysOf(b)];
  const byKeys = compare(left, right);
  if (byKeys !== 0) return byKeys;
  for (const key of left) {
    const order = compare(a[key], b[key], depth + 1);
    if (order !== 0) return order;
  }
  return 0;
}

export const isTrue = (value: unknown): boolean => value !== false && value !== null && value !== undefined;

/** The maximum length of a string or array. */
const MAX_LENGTH = 10_000_000;

export function calculate(op: string, a: unknown, b: unknown): unknown {
  const wrong = (what: string): JqError => new JqError(`${shown(a)} and ${shown(b)} cannot be ${what}`);
  const both = typeof a === "number" && typeof b === "number";
  switch (op) {
    case "==":
      return compare(a, b) === 0;
    case "!=":
      return compare(a, b) !== 0;
    case "<":
      return compare(a, b) < 0;
    case "<=":
      return compare(a, b) <= 0;
    case ">":
      return compare(a, b) > 0;
    case ">=":
      return compare(a, b) >= 0;
    case "+":
      if (a === null || a === undefined) return b;
      if (b === null || b === undefined) return a;
      if (both) return a + b;
      if ((typeof a === "string" || Array.isArray(a)) && a.length + lengthOf(b) > MAX_LENGTH)
        throw wrong("added: too long");
      if (typeof a === "string" && typeof b === "string") return a + b;
      if (Array.isArray(a) && Array.isArray(b)) {
        spend(2 * (a.length + b.length));
        return a.concat(b);
      }
      if (isRecord(a) && isRecord(b)) return { ...a, ...b };
      throw wrong("added");
    case "-":
      if (both) return a - b;
      if (Array.isArray(a) && Array.isArray(b))
        return a.filter((item) => !b.some((other) => compare(item, other) === 0));
      throw wrong("subtracted");
    case "*":
      if (both) return a * b;
      if (typeof a === "string" && typeof b === "number") return repeated(a, b);
      if (isRecord(a) && isRecord(b)) return deepMerge(a, b);
      throw wrong("multiplied");
    case "/":
      if (both) {
        if (b === 0)
          throw new JqError(`${shown(a)} and ${shown(b)} cannot be divided because the divisor is zero`);
        return a / b;
      }
      if (typeof a === "string" && typeof b === "string") {
        spend(2 * a.length);
        return a === "" ? [] : a.split(b);
      }
      throw wrong("divided");
    default:
      if (!both) throw wrong("divided");
      if (Math.trunc(b) === 0)
        throw new JqError(`${shown(a)} and ${shown(b)} cannot be divided because the divisor is zero`);
      return Math.trunc(a) % Math.trunc(b);
  }
}

function repeated(text: string, times: number): string | null {
  if (times <= 0) return null;
  if (text.length * times > MAX_LENGTH) throw new JqError("Repeat string result too long");
  return text.repeat(Math.max(1, Math.floor(times)));
}

function deepMerge(a: Dict, b: Dict, depth = 0): Dict {
  visit(depth, 32);
  payForFields(a);
  payForFields(b);
  const merged = Object.entries(b).map(([key, value]): [string, unknown] => {
    const old = Object.hasOwn(a, key) ? a[key] : undefined;
    return [key, isRecord(old) && isRecord(value) ? deepMerge(old, value, depth + 1) : value];
  });
  return { ...a, ...Object.fromEntries(merged) };
}
