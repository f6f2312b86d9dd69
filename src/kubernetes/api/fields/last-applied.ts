/**
 * Handles the annotation of client-side `kubectl apply` in server-side apply (apimachinery
 * `pkg/util/managedfields/internal/{lastapplied,lastappliedmanager,lastappliedupdater}.go`).
 */
import { compareText } from "../../../shared/text/compare";
import { readJson } from "../../../shared/data/read-json";
import { isRecord } from "../../../shared/data/record";
import type { StructShape } from "../schema/shape";
import type { ApiObject } from "../types";
import { compare } from "./compare";

import { difference, type MaybeSet } from "./field-set";
import { fieldsOf } from "./own";

export const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
/** The total annotation size limit (`TotalAnnotationSizeLimitB`). A larger configuration is not stored. */
const ANNOTATIONS_MAX = 256 * 1024;

function lastApplied(object: ApiObject | undefined): string {
  return object?.metadata?.annotations?.[LAST_APPLIED] ?? "";
}

/** The fields unchanged since the last client-side apply; undefined if there was none in this version. */
export function allowedByLastApplied(
  current: ApiObject | undefined,
  shape: StructShape | undefined,
): MaybeSet {
  const text = lastApplied(current);
  if (current === undefined || text === "") return undefined;
  const applied = readJson(text);
  if (!isRecord(applied) || applied["apiVersion"] !== current.apiVersion) return undefined;
  const { changed, removed } = compare(applied, current, shape);
  return difference(difference(fieldsOf(applied, shape), changed), removed);
}

/** Updates the last-applied annotation, if the object has one. */
export function withLastApplied(
  object: ApiObject,
  config: ApiObject,
  _shape: StructShape | undefined,
): ApiObject {
  const annotations = object.metadata.annotations;
  const before = lastApplied(object);
  if (before === "" || annotations === undefined) return object;
  const text = textOf(config);
  if (text === before) return object;
  const { [LAST_APPLIED]: _before, ...others } = annotations;
  const kept = sizeOf(others) + LAST_APPLIED.length + text.length <= ANNOTATIONS_MAX;
  const next = kept ? { ...others, [LAST_APPLIED]: text } : others;
  return { ...object, metadata: { ...object.metadata, annotations: next } };
}

function sizeOf(annotations: Readonly<Record<string, string>>): number {
  let size = 0;
  for (const [name, value] of Object.entries(annotations)) size += name.length + value.length;
  return size;
}

/** Serializes the configuration without the annotation, like Go: sorted keys and a trailing newline. */
function textOf(config: ApiObject): string {
  const annotations = config.metadata.annotations;
  if (annotations === undefined) return `${JSON.stringify(ordered(config))}\n`;
  const { [LAST_APPLIED]: _own, ...others } = annotations;
  const { annotations: _all, ...metadata } = config.metadata;
  const rest = Object.keys(others).length === 0 ? metadata : { ...metadata, annotations: others };
  return `${JSON.stringify(ordered({ ...config, metadata: rest }))}\n`;
}

function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (!isRecord(value)) return value;
  const made: Record<string, unknown> = {};
  for (const key of Object.keys(value).sort(compareText)) made[key] = ordered(value[key]);
  return made;
}
