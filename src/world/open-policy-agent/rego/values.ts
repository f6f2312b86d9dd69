/** Rego values: JSON values and sets. */
import { compareText, isRecord, lengthOf, listIn, own, spend } from "../../kit/shared";

export class RegoSet {
  readonly #items = new Map<string, unknown>();

  constructor(items: Iterable<unknown> = []) {
    for (const item of items) this.#items.set(textOf(item), item);
  }

  has(item: unknown): boolean {
    return this.#items.has(textOf(item));
  }

  /** Sorted by string representation. */
  get items(): readonly unknown[] {
    return [...this.#items].sort(([a], [b]) => compareText(a, b)).map(([, item]) => item);
  }
}

/** The canonical string form of a value, e.g. `{"a", "b"}`, `["a", 1]` or `{"key": "value"}`. */
export function textOf(value: unknown): string {
  spend(10 + lengthOf(value));
  if (value instanceof RegoSet) {
    const items = value.items.map(textOf);
    return items.length === 0 ? "set()" : `{${items.join(", ")}}`;
  }
  if (Array.isArray(value)) return `[${value.map(textOf).join(", ")}]`;
  if (!isRecord(value)) return JSON.stringify(value) ?? "null";
  const keys = Object.keys(value).sort(compareText);
  return `{${keys.map((key) => `${JSON.stringify(key)}: ${textOf(value[key])}`).join(", ")}}`;
}

export const isSame = (a: unknown, b: unknown): boolean => a === b || textOf(a) === textOf(b);

/** Iterates over a collection's keys and values. */
export function* partsOf(value: unknown): Generator<readonly [key: unknown, part: unknown]> {
  if (value instanceof RegoSet) for (const item of value.items) yield [item, item];
  else if (Array.isArray(value)) yield* value.entries();
  else if (isRecord(value)) yield* Object.entries(value);
}

export const RANKS = ["null", "boolean", "number", "string", "array", "object", "set"] as const;

export function typeOf(value: unknown): (typeof RANKS)[number] {
  if (value === null || value === undefined) return "null";
  if (value instanceof RegoSet) return "set";
  if (Array.isArray(value)) return "array";
  const type = typeof value;
  return type === "boolean" || type === "number" || type === "string" ? type : "object";
}

/** Returns a negative number if `a` sorts first. */
export function compare(a: unknown, b: unknown): number {
  const ranks = RANKS.indexOf(typeOf(a)) - RANKS.indexOf(typeOf(b));
  if (ranks !== 0) return ranks;
  if (typeof a === "number" && typeof b === "number") return a - b;
  return typeof a === "string" && typeof b === "string"
    ? compareText(a, b)
    : compareText(textOf(a), textOf(b));
}

export function partOf(whole: unknown, key: unknown): unknown {
  if (whole instanceof RegoSet) return whole.has(key) ? key : undefined;
  if (Array.isArray(whole)) return typeof key === "number" ? listIn(whole)[key] : undefined;
  return isRecord(whole) && typeof key === "string" ? own(whole, key) : undefined;
}

/** Returns `whole` with `value` at a path, without mutating it. Undefined removes the entry. */
export function withPart(whole: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  if (Array.isArray(whole) && key === "-" && value !== undefined)
    return [...listIn(whole), withPart(undefined, rest, value)];
  if (Array.isArray(whole) && /^\d+$/.test(key) && Number(key) < whole.length) {
    const item = withPart(whole[Number(key)], rest, value);
    return whole.toSpliced(Number(key), 1, ...(item === undefined ? [] : [item]));
  }
  const others = [...partsOf(whole)].filter(([name]) => typeof name === "string" && name !== key);
  const part = withPart(partOf(whole, key), rest, value);
  return Object.fromEntries(part === undefined ? others : [...others, [key, part]]);
}

/** Serializes to JSON, with sets as arrays. */
export const jsonOf = (value: unknown, indent = 0): string =>
  JSON.stringify(value, (_key, part: unknown) => (part instanceof RegoSet ? part.items : part), indent);

const LARGEST = 1_000_000;
const DEEPEST = 200;
/** The total size and depth of each collection, cached because elements may be shared. */
const extents = new WeakMap<object, readonly [size: number, depth: number]>();

function extentOf(value: unknown, room: number): readonly [size: number, depth: number] {
  if (typeof value !== "object" || value === null)
    return [typeof value === "string" ? 1 + value.length : 1, 0];
  const known = extents.get(value);
  if (known !== undefined || room < 0) return known ?? [Infinity, Infinity];
  let [size, depth] = [1, 0];
  for (const [, part] of partsOf(value)) {
    const [more, below] = extentOf(part, room - 1);
    [size, depth] = [size + more, Math.max(depth, below + 1)];
  }
  extents.set(value, [size, depth]);
  return [size, depth];
}

/** True if a value is too large or deep to print or compare. */
export function isTooLarge(value: unknown): boolean {
  const [size, depth] = extentOf(value, DEEPEST);
  return size > LARGEST || depth > DEEPEST;
}
