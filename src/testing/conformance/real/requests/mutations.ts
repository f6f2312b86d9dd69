/** Generates mutations of an object, one field at a time. */
import { isRecord } from "../../../../shared/data/record";
import { namedString } from "../../../../kubernetes/api/schema/named-strings";
import type { ScalarShape, Shape } from "../../../../kubernetes/api/schema/shape";

/** The keys and indices that lead to a nested value. */
export type Path = readonly string[];
type PathValue = readonly [path: Path, value: unknown];

/** Yields every nested value with its path. */
export function* walkValues(value: unknown, path: Path = []): Generator<PathValue> {
  if (path.length > 0) yield [path, value];
  if (typeof value !== "object" || value === null) return;
  for (const [key, member] of Object.entries(value)) yield* walkValues(member, [...path, key]);
}

/** Returns a copy with `value` at the path; undefined removes the entry. */
export function withValue(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (isRecord(whole)) return { ...whole, [key]: withValue(whole[key], rest, value) };
  const items: unknown[] = Array.isArray(whole) ? whole : [];
  return items
    .map((item, i) => (String(i) === key ? withValue(item, rest, value) : item))
    .filter((item) => item !== undefined);
}

/** Returns likely wrong replacements for a value, keyed by the kind of mistake. */
export function mutationsOf(value: unknown): Record<string, unknown> {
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

/** Returns a different value of the same type. */
export function differentValue(value: unknown): unknown {
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (typeof value === "string") return /^\d+[A-Za-z%]*$/.test(value) ? `2${value}` : "other";
  return Array.isArray(value) ? [] : {};
}

/** Types that are not set on create, are covered by another kind, or are recursive. */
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
/** The fields that a list item needs before its other fields are validated, by list name. */
const FIRST_ITEMS: Readonly<Record<string, object>> = {
  volumes: { name: "v" },
  initContainers: { name: "i", image: "a" },
};

/** Yields the path of each unset field, together with a copy of the value that has this field set. */
export function* withEachField(
  shape: Shape,
  value: unknown,
  path: Path = [],
  enumValue?: string,
): Generator<PathValue> {
  if (typeof shape === "string" || "map" in shape) {
    if (value === undefined)
      yield [path, typeof shape === "string" ? (enumValue ?? SCALARS[shape]) : { a: "1" }];
  } else if ("list" in shape) {
    const first: unknown = Array.isArray(value) ? value[0] : FIRST_ITEMS[path.at(-1) ?? ""];
    for (const [at, item] of withEachField(shape.list, first, path)) yield [at, [item]];
  } else if (!SKIPPED.test(shape.struct)) {
    const existing = isRecord(value) ? value : {};
    for (const [key, field] of Object.entries(shape.fields)) {
      const known = namedString(shape.struct, key)?.values[0];
      for (const [at, member] of withEachField(field, existing[key], [...path, key], known)) {
        yield [at, { ...existing, [key]: member }];
      }
    }
  }
}
