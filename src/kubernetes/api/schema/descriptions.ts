/**
 * Type and field descriptions for OpenAPI and `kubectl explain`. Loaded lazily, shared by all clusters, and without
 * effect on the simulation.
 */
import { Lazy } from "../../../shared/lazy";

/** Descriptions by schema name and field. The type's own is under `""`. */
export type Descriptions = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const descriptions = new Lazy<Descriptions>("the API descriptions");

/** The description of a type or one of its fields, if any. */
export function descriptionOf(schema: string, field = ""): string | undefined {
  const table = descriptions.get();
  const text = Object.hasOwn(table, schema) ? table[schema]?.[field] : undefined;
  return text === "" ? undefined : text;
}
