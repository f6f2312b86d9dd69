/** Compares and diffs objects with kubectl's equality and error messages. */
import type { MergeSchema } from "../../../shared/kubernetes/merge-schema";
import { createStrategicPatch, type DiffOptions } from "../../../shared/kubernetes/strategic-patch";
import { goText } from "../../../kubernetes/api/notation/go-text";
import type { JsonObject } from "../../../kubernetes/api/patch/patch-error";
import { fail } from "../cli/failure";
import { compactJson } from "../print/json";

export const diffObjects = (
  original: JsonObject,
  modified: JsonObject,
  schema: MergeSchema,
  options: DiffOptions,
): JsonObject =>
  createStrategicPatch(original, modified, schema, { ...options, isEqual: sameJson, textOf: goText, fail });

/** Compares values as JSON. A missing field is not equal to `null`. */
export function sameJson(a: unknown, b: unknown): boolean {
  return a === b || compactJson(a) === compactJson(b);
}
