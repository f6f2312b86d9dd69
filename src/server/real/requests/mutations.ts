/** Mechanical changes of an object, one place at a time. */
import { isRecord } from "../../../shared/record";
import { namedString } from "../../../sim/api/schema/named-strings";
import type { ScalarShape, Shape } from "../../../sim/api/schema/shape";

/** The way to a place: keys and indices. */
export type Path = readonly string[];
type Placed = readonly [path: Path, value: unknown];

/** Every value within a value. */
export function* places(value: unknown, path: Path = []): Generator<Placed> {
  if (path.length > 0) yield [path, value];
  if (typeof value !== "object" || value === null) return;
  for (const [key, member] of Object.entries(value)) yield* places(member, [...path, key]);
}

/** A copy with another value at a place; undefined takes the place away. */
export function withValue(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (isRecord(whole)) return { ...whole, [key]: withValue(whole[key], rest, value) };
  const items: unknown[] = Array.isArray(whole) ? whole : [];
  return items
    .map((item, i) => (String(i) === key ? withValue(item, rest, value) : item))
    .filter((item) => item !== undefined);
}

/** What somebody might write in the place of a value, by the name of the mistake. */
export function mistakes(value: unknown): Record<string, unknown> {
  if (typeof value === "string") {
    const words = { "wrong word": "Wrong_Value!", "other word": "other", "too long": "a".repeat(254) };
    return { "wrong type": 7, empty: "", ...words, ...(/^\d/.test(value) && { negative: `-${value}` }) };
  }
  if (typeof value === "number") {
    return { "wrong type": "7", negative: -1, zero: 0, large: 100_001, "too large": 2 ** 31 };
  }
  if (Array.isArray(value)) return { "wrong type": {}, empty: [], twice: value.concat(value.slice(0, 1)) };
  if (isRecord(value)) return { "wrong type": [], empty: {}, "unknown key": { ...value, "Bad key": "1" } };
  return { "wrong type": "true", flipped: value !== true };
}

/** Another value of the same type. */
export function another(value: unknown): unknown {
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (typeof value === "string") return /^\d+[A-Za-z%]*$/.test(value) ? `2${value}` : "other";
  return Array.isArray(value) ? [] : {};
}

/** Types that a creator does not write, that another kind covers, or that hold themselves. */
const SKIPPED = /(ObjectMeta|Status|PodTemplateSpec|JobTemplateSpec|JSONSchemaProps|EphemeralContainer)$/;
const TIME = "2026-01-01T00:00:00.000000Z";
const SCALARS: Readonly<Record<ScalarShape, unknown>> = {
  string: "a",
  int32: 1,
  int64: 1,
  double: 1,
  bool: true,
  intOrString: 1,
  quantity: 1,
  bytes: "YQ==",
  time: TIME,
  microTime: TIME,
  object: { a: "1" },
  any: 1,
};
/** What an item needs before its other fields are looked at, by the name of its list. */
const FIRST_ITEMS: Readonly<Record<string, object>> = {
  volumes: { name: "v" },
  initContainers: { name: "i", image: "a" },
};

/** For each field that a value lacks: its path, and the whole value with that field set. */
export function* withEachField(
  shape: Shape,
  value: unknown,
  path: Path = [],
  word?: string,
): Generator<Placed> {
  if (typeof shape === "string" || "map" in shape) {
    if (value === undefined) yield [path, typeof shape === "string" ? (word ?? SCALARS[shape]) : { a: "1" }];
  } else if ("list" in shape) {
    const first: unknown = Array.isArray(value) ? value[0] : FIRST_ITEMS[path.at(-1) ?? ""];
    for (const [at, item] of withEachField(shape.list, first, path)) yield [at, [item]];
  } else if (!SKIPPED.test(shape.struct)) {
    const given = isRecord(value) ? value : {};
    for (const [key, field] of Object.entries(shape.fields)) {
      const known = namedString(shape.struct, key)?.values[0];
      for (const [at, member] of withEachField(field, given[key], [...path, key], known)) {
        yield [at, { ...given, [key]: member }];
      }
    }
  }
}
