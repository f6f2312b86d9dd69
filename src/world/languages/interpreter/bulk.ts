/** Large values that programs allocate to fill memory. Only their size is stored. */
import { UNSUPPORTED, isList, Thing, type Scope, type Value } from "./values";

/** Strings of this size or larger are not materialized. */
const LARGE = 100_000;
/** Maximum depth when measuring lists and objects. */
const DEEPEST = 4;
/** Bytes per list item. */
const POINTER = 8;

/** A large string, list or buffer. */
export class Bulk extends Thing {
  readonly length: number;
  /** Bytes per item. */
  readonly each: number;

  constructor(length: Value, each = 1) {
    super([], false);
    if (typeof length !== "number" || !(length >= 0 && length <= Number.MAX_SAFE_INTEGER)) throw UNSUPPORTED;
    this.length = Math.floor(length);
    this.each = each;
    this.fields.set("length", this.length);
  }
}

/** Python's `"x" * 9` and `[0] * 9`. */
export function repeated(what: Value, times: Value): Value {
  if (typeof times !== "number" || !Number.isInteger(times) || times < 0) throw UNSUPPORTED;
  if (what instanceof Bulk) return new Bulk(what.length * times, what.each);
  if (isList(what)) return new Bulk(what.length * times, POINTER);
  if (typeof what !== "string") throw UNSUPPORTED;
  return what.length * times < LARGE ? what.repeat(times) : new Bulk(what.length * times);
}

/** The total bytes reachable from a scope. Shared values are counted once. */
export function weightIn(scope: Scope | undefined, seen = new Set<Value>()): number {
  if (scope === undefined) return 0;
  const weigh = (value: Value, depth: number): number => {
    if (typeof value === "string") return value.length;
    if (typeof value !== "object" || value === null || depth > DEEPEST || seen.has(value)) return 0;
    seen.add(value);
    if (value instanceof Bulk) return value.length * value.each;
    const inner = isList(value) ? value : value.isData ? [...value.fields.values()] : [];
    return inner.reduce<number>((sum, one) => sum + POINTER + weigh(one, depth + 1), 0);
  };
  return weigh([...scope.names.values()], 0) + weightIn(scope.outer, seen);
}
