/** Drops unknown fields, and nulls in non-nullable fields (apiextensions-apiserver `pkg/apiserver/schema/pruning`). */
import { isRecord } from "../../../shared/data/record";
import { additionalOf, propertyOf, type Schema } from "./schema";

const ROOT = new Set(["apiVersion", "kind", "metadata"]);

interface Pruning {
  /** Paths of the pruned unknown fields. */
  readonly unknown: string[];
  readonly keepsNulls: boolean;
}

/**
 * Prunes an object. Returns the same reference if unchanged.
 * @param keepsNulls keep nulls for validation to reject, as server-side apply does
 */
export function pruneObject<T extends object>(
  object: T,
  schema: Schema,
  keepsNulls = false,
): { object: T; unknown: readonly string[] } {
  const unknown: string[] = [];
  const value = pruneRecord(
    object as Readonly<Record<string, unknown>>,
    schema,
    "",
    { unknown, keepsNulls },
    true,
  );
  return { object: value as T, unknown };
}

/** A null with a default is kept, for defaulting to replace. */
const dropsNull = (schema: Schema): boolean => schema.nullable !== true && schema.default === undefined;

function prune(value: unknown, schema: Schema, path: string, pruning: Pruning): unknown {
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items === undefined) return value;
    let changed = false;
    const made = value.map((item: unknown, i) => {
      const next = prune(item, items, `${path}[${i}]`, pruning);
      changed ||= next !== item;
      return next;
    });
    return changed ? made : value;
  }
  if (!isRecord(value)) return value;
  return pruneRecord(value, schema, path, pruning, schema["x-kubernetes-embedded-resource"] === true);
}

function pruneRecord(
  value: Readonly<Record<string, unknown>>,
  schema: Schema,
  path: string,
  pruning: Pruning,
  whole: boolean,
): unknown {
  const keeps =
    schema["x-kubernetes-preserve-unknown-fields"] === true || schema.additionalProperties === true;
  const additional = additionalOf(schema);
  let changed = false;
  const made: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value)) {
    const at = path === "" ? key : `${path}.${key}`;
    const known = propertyOf(schema, key) ?? additional;
    if (whole && ROOT.has(key)) made[key] = member;
    else if (member === null && known !== undefined && dropsNull(known) && !pruning.keepsNulls)
      changed = true;
    else if (known !== undefined) {
      made[key] = prune(member, known, at, pruning);
      changed ||= made[key] !== member;
    } else if (keeps) made[key] = member;
    else {
      changed = true;
      pruning.unknown.push(at);
    }
  }
  return changed ? made : value;
}
