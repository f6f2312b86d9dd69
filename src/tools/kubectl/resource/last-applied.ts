/** Helpers for the last-applied-configuration annotation (kubectl `pkg/util/apply.go`). */
import { readJson } from "../../../shared/data/read-json";
import { fail } from "../cli/failure";
import { compareText } from "../../../shared/text/compare";
import { isRecord } from "../../../shared/data/record";
import type { AnyObject } from "./info";

export const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** Parses the annotation, which is untrusted input. @throws Failure */
export function parseLastApplied(text: string): unknown {
  const value = text === "" ? {} : readJson(text);
  if (!isRecord(value)) throw fail(`${LAST_APPLIED}: invalid JSON document`);
  return value;
}

/** Returns the object without the last-applied annotation. */
export function withoutLastApplied(object: AnyObject): AnyObject {
  const { annotations } = object.metadata ?? {};
  if (annotations?.[LAST_APPLIED] === undefined) return object;
  const { [LAST_APPLIED]: _, ...rest } = annotations;
  const { annotations: _all, ...metadata } = object.metadata ?? {};
  if (Object.keys(rest).length === 0) return { ...object, metadata };
  return { ...object, metadata: { ...metadata, annotations: rest } };
}

/** Serializes an object as compact JSON with sorted keys, excluding the annotation itself. */
export function appliedText(object: AnyObject): string {
  const bare = withoutLastApplied(object);
  const annotations = bare.metadata?.annotations ?? {};
  return `${sortedJson({ ...bare, metadata: { ...bare.metadata, annotations } })}\n`;
}

/** Returns the object with the last-applied annotation set. */
export function withLastApplied(object: AnyObject): AnyObject {
  const annotations = { ...object.metadata?.annotations, [LAST_APPLIED]: appliedText(object) };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

function sortedJson(value: unknown): string {
  const text = JSON.stringify(value, (_, item: unknown) => {
    if (!isRecord(item)) return item;
    const entries = Object.entries(item).filter(([, member]) => member !== undefined);
    return Object.fromEntries(entries.sort(([a], [b]) => compareText(a, b)));
  });
  // Match the escaping of Go's JSON encoder.
  return text.replace(/[<>&\u2028\u2029]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
