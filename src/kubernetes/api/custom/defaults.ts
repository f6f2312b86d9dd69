/**
 * Applies schema defaults (apiextensions-apiserver `pkg/apiserver/schema/defaulting`). A null in a non-nullable
 * field counts as absent if the field has a default.
 */
import { isRecord } from "../../../shared/data/record";
import { additionalOf, propertyOf, type Schema } from "./schema";

/** The value with its defaults; the same reference if none was missing. */
export function withDefaults(value: unknown, schema: Schema): unknown {
  if (value === null && schema.nullable !== true && schema.default !== undefined && schema.default !== null)
    return withDefaults(schema.default, schema);
  if (Array.isArray(value)) return listWithDefaults(value, schema);
  if (!isRecord(value)) return value;
  let made: Record<string, unknown> | undefined;
  const set = (key: string, member: unknown): void => {
    made ??= { ...value };
    made[key] = member;
  };
  for (const [key, property] of Object.entries(schema.properties ?? {})) {
    if (value[key] === undefined && property.default !== undefined) set(key, property.default);
  }
  const additional = additionalOf(schema);
  for (const [key, member] of Object.entries(made ?? value)) {
    const known = propertyOf(schema, key) ?? additional;
    if (known === undefined) continue;
    const next = withDefaults(member, known);
    if (next !== member) set(key, next);
  }
  return made ?? value;
}

function listWithDefaults(value: readonly unknown[], { items }: Schema): readonly unknown[] {
  if (items === undefined) return value;
  let changed = false;
  const made = value.map((item) => {
    const next = withDefaults(item, items);
    changed ||= next !== item;
    return next;
  });
  return changed ? made : value;
}
