/** CEL value types beyond JSON, and operations common to all values. */
import { isRecord, listIn } from "../../../shared/data/record";
import { deepEqual } from "../../../shared/data/deep-equal";

/** An evaluation error, such as `no such key: replicas`. */
export class CelError extends Error {}

/** Throws for an operator or function that is not defined for its operand types. */
export function noOverload(): never {
  throw new CelError("no such overload");
}

/** Asserts that a value is a string. */
export const text = (value: unknown): string => (typeof value === "string" ? value : noOverload());

/** The result of `type(x)`. */
export class CelType {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A CEL optional value. */
export class Optional {
  readonly value: unknown;

  constructor(value?: unknown) {
    this.value = value;
  }
}

/** A resource quantity, such as `1Gi` or `250m`. */
export class Quantity {
  readonly milli: number;

  constructor(milli: number) {
    this.milli = milli;
  }
}

/** A duration in microseconds. */
export class Duration {
  readonly us: number;

  constructor(us: number) {
    this.us = us;
  }
}

/** A timestamp in microseconds since cluster creation. */
export class Instant {
  readonly us: number;

  constructor(us: number) {
    this.us = us;
  }
}

export function typeOf(value: unknown): string {
  if (value === null || value === undefined) return "null_type";
  if (typeof value === "boolean") return "bool";
  if (typeof value === "number") return Number.isInteger(value) ? "int" : "double";
  if (typeof value === "string") return "string";
  if (Array.isArray(value)) return "list";
  if (value instanceof CelType) return "type";
  if (value instanceof Optional) return "optional_type";
  if (value instanceof Quantity) return "kubernetes.Quantity";
  if (value instanceof Duration) return "google.protobuf.Duration";
  if (value instanceof Instant) return "google.protobuf.Timestamp";
  return "map";
}

/** Returns a value's comparison key; undefined if its type is not ordered. */
export function rankOf(value: unknown): number | string | undefined {
  if (typeof value === "number" || typeof value === "string") return value;
  if (typeof value === "boolean") return Number(value);
  if (value instanceof Duration || value instanceof Instant) return value.us;
  return value instanceof Quantity ? value.milli : undefined;
}

export function isSame(a: unknown, b: unknown): boolean {
  if (a instanceof CelType || b instanceof CelType)
    return a instanceof CelType && b instanceof CelType && a.name === b.name;
  if (isRecord(a) && isRecord(b) && a.constructor !== b.constructor) return false;
  return deepEqual(a ?? null, b ?? null);
}

export function sizeOf(value: unknown): number {
  if (typeof value === "string") return Array.from(value).length;
  if (Array.isArray(value)) return value.length;
  if (isRecord(value)) return Object.keys(value).length;
  return noOverload();
}

const ESCAPED = /__(underscores|dot|dash|slash|[a-z]+)__/g;
const SIGNS: Readonly<Record<string, string>> = { underscores: "__", dot: ".", dash: "-", slash: "/" };

/** Unescapes property names such as `x__dash__y` and `__namespace__`. */
export const unescaped = (name: string): string =>
  name.replaceAll(ESCAPED, (_, word: string) => SIGNS[word] ?? word);

export function memberOf(of: unknown, key: unknown): unknown {
  if (of instanceof Optional) return of.value === undefined ? undefined : memberOf(of.value, key);
  if (Array.isArray(of)) return typeof key === "number" ? listIn(of)[key] : undefined;
  if (!isRecord(of)) return noOverload();
  const name = String(key);
  if (Object.hasOwn(of, name)) return of[name];
  const plain = unescaped(name);
  return Object.hasOwn(of, plain) ? of[plain] : undefined;
}
