/**
 * Merge strategies for strategic merge patch: upstream's `patchStrategy` and `patchMergeKey` tags, read from shapes.
 * Without a shape, lists are replaced and objects are merged by key.
 */
import type { Shape, StructShape } from "../schema/shape";
import { shapeOf } from "../schema/shapes";

/** The merge strategy of a value and its children. */
export type MergeSchema = Shape | undefined;

/** Returns a kind's merge schema, e.g. for `("apps/v1", "Deployment")`. */
export function mergeSchemaOf(apiVersion: string, kind: string): StructShape | undefined {
  return shapeOf(apiVersion, kind);
}

/** Returns a field's merge schema. */
export function memberSchema(schema: MergeSchema, key: string): MergeSchema {
  if (typeof schema !== "object") return undefined;
  if ("struct" in schema) return schema.fields[key];
  return "map" in schema ? schema.map : undefined;
}

/** Whether an object has the `replace` strategy. */
export function isReplaced(schema: MergeSchema): boolean {
  return typeof schema === "object" && !("list" in schema) && schema.replace === true;
}

/** Whether an object or list has the `retainKeys` strategy. */
export function retainsKeys(schema: MergeSchema): boolean {
  return typeof schema === "object" && schema.retainKeys === true;
}

/** Returns a list's merge strategy, merge key and item schema. */
export function listSchema(schema: MergeSchema): {
  merge: boolean;
  mergeKey: string | undefined;
  item: MergeSchema;
} {
  if (typeof schema !== "object" || !("list" in schema)) return REPLACED;
  return { merge: schema.merge === true, mergeKey: schema.mergeKey, item: schema.list };
}

const REPLACED = { merge: false, mergeKey: undefined, item: undefined };
