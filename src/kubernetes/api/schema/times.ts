/**
 * Rewrites timestamps in API payloads. Only fields typed `Time` or `MicroTime` count; other strings are left alone
 * even if they look like times.
 */
import { assertDefined } from "../../../shared/assert";
import { isRecord } from "../../../shared/data/record";
import type { Shape, StructShape } from "./shape";
import { shapeOf } from "./shapes";

/** Transforms a timestamp. */
export type Change = (time: string) => string;

interface TypeMeta {
  readonly apiVersion?: unknown;
  readonly kind?: unknown;
}

/**
 * The fallback shape for custom resources. It covers only metadata and status conditions, including the Gateway API's
 * nested conditions.
 */
let custom: StructShape | undefined;
function customShape(): StructShape {
  if (custom !== undefined) return custom;
  const namespace = assertDefined(shapeOf("v1", "Namespace"), "Namespaces have no schema");
  const struct = (fields: StructShape["fields"]): StructShape => ({ struct: "", version: "", fields });
  const conditions = memberOf(memberOf(namespace, "status"), "conditions") ?? "any";
  const parts = { list: struct({ conditions }) };
  const status = struct({ conditions, listeners: parts, parents: parts });
  custom = struct({ metadata: memberOf(namespace, "metadata") ?? "any", status });
  return custom;
}

/**
 * Returns the object with its times changed, or the same reference if it has none. Recurses into lists and tables.
 *
 * @param type used if the object lacks `apiVersion` or `kind`
 */
export function withTimes<T>(object: T, change: Change, type?: TypeMeta): T {
  if (!isRecord(object)) return object;
  const { apiVersion = type?.apiVersion, kind = type?.kind } = object;
  if (kind === "Table" && String(apiVersion).startsWith("meta.k8s.io/")) {
    return withMember(object, "rows", (rows) =>
      mapped(rows, (row) => withMember(row, "object", (shown) => withTimes(shown, change))),
    ) as T;
  }
  const shape = shapeOf(String(apiVersion), String(kind));
  if (shape !== undefined) return changed(object, shape, change) as T;
  // A value with items and no name is a list.
  const { metadata, items } = object;
  const named = isRecord(metadata) && (metadata["name"] ?? metadata["generateName"]) !== undefined;
  if (!Array.isArray(items) || named) return changed(object, customShape(), change) as T;
  return withMember(object, "items", (all) => mapped(all, (item) => withTimes(item, change))) as T;
}

/** Rewrites the timestamps in a JSON patch for an object of this type. */
export function withTimesInPatch<T>(patch: T, change: Change, type: TypeMeta): T {
  const whole = shapeOf(String(type.apiVersion), String(type.kind)) ?? customShape();
  return mapped(patch, (operation) => {
    const path = isRecord(operation) ? operation["path"] : undefined;
    if (typeof path !== "string") return operation;
    const shape = path.split("/").slice(1).reduce(memberOf, whole);
    return shape === undefined
      ? operation
      : withMember(operation, "value", (value) => changed(value, shape, change));
  }) as T;
}

/** The shape at a JSON pointer segment. No timestamp field's name needs unescaping. */
function memberOf(shape: Shape | undefined, step: string): Shape | undefined {
  if (typeof shape !== "object") return undefined;
  if ("list" in shape) return shape.list;
  return "map" in shape ? shape.map : shape.fields[step];
}

function changed(value: unknown, shape: Shape, change: Change): unknown {
  if (typeof shape === "string") {
    return isTime(shape) && typeof value === "string" ? change(value) : value;
  }
  if ("list" in shape) return mapped(value, (item) => changed(item, shape.list, change));
  if (!isRecord(value)) return value;
  const fields = "map" in shape ? Object.keys(value).map((key) => [key, shape.map] as const) : timed(shape);
  let made: unknown = value;
  for (const [name, field] of fields)
    made = withMember(made, name, (member) => changed(member, field, change));
  return made;
}

/** Caches each struct's fields that are or contain timestamps. */
const timedFields = new WeakMap<StructShape, readonly (readonly [string, Shape])[]>();

function timed(shape: StructShape): readonly (readonly [string, Shape])[] {
  const known = timedFields.get(shape);
  if (known !== undefined) return known;
  const found = Object.entries(shape.fields).filter(([, field]) => hasTimes(field, new Set()));
  timedFields.set(shape, found);
  return found;
}

/** @param seen guards against recursive types */
function hasTimes(shape: Shape, seen: Set<Shape>): boolean {
  if (typeof shape === "string") return isTime(shape);
  if (seen.has(shape)) return false;
  seen.add(shape);
  if ("list" in shape) return hasTimes(shape.list, seen);
  if ("map" in shape) return hasTimes(shape.map, seen);
  return Object.values(shape.fields).some((field) => hasTimes(field, seen));
}

const isTime = (shape: Shape): boolean => shape === "time" || shape === "microTime";

/** Maps a list's items. Other values are returned unchanged. */
function mapped(value: unknown, change: (item: unknown) => unknown): unknown {
  if (!Array.isArray(value)) return value;
  const made = value.map(change);
  return made.some((item, i) => item !== value[i]) ? made : value;
}

/** Transforms one field, preserving key order. Returns the same reference if unchanged. */
function withMember(value: unknown, name: string, change: (member: unknown) => unknown): unknown {
  if (!isRecord(value) || !Object.hasOwn(value, name)) return value;
  const member = change(value[name]);
  return member === value[name] ? value : { ...value, [name]: member };
}
