/** Looks up the schema from which a strategic merge patch takes its merge strategies. */
import type { StructShape } from "../schema/shape";
import { shapeOf } from "../schema/shapes";

/** Returns a kind's merge schema, e.g. for `("apps/v1", "Deployment")`. */
export function mergeSchemaOf(apiVersion: string, kind: string): StructShape | undefined {
  return shapeOf(apiVersion, kind);
}
