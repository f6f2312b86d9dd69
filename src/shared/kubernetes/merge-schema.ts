/**
 * Merge strategies for strategic merge patch: upstream's `patchStrategy` and `patchMergeKey` tags. Without a schema,
 * lists are replaced and objects are merged by key.
 */

interface Strategy {
  /** The name of the Go struct that has the `fields`. */
  readonly struct?: string;
  readonly fields?: Readonly<Record<string, MergeSchema>>;
  readonly map?: MergeSchema;
  readonly list?: MergeSchema;
  readonly merge?: boolean;
  readonly mergeKey?: string;
  readonly replace?: boolean;
  readonly retainKeys?: boolean;
}

/** The merge strategy of a value and its children. A string names a scalar type. Every API shape is one. */
export type MergeSchema = Strategy | string | undefined;

/** Returns a field's merge schema. */
export function memberSchema(schema: MergeSchema, key: string): MergeSchema {
  if (typeof schema !== "object") return undefined;
  return schema.fields === undefined ? schema.map : schema.fields[key];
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
