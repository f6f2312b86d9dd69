/** Converts a dumped object to its stored form: current API version, with defaults. */
import { assert } from "../../../shared/assert";
import { isRecord, recordsIn } from "../../../shared/data/record";
import { formatTime } from "../../../shared/time/time";
import { coerceToShape } from "../../../kubernetes/api/renewal/coerce";
import { renewed, renewedRef } from "../../../kubernetes/api/renewal/renew";
import { findKind } from "../../../kubernetes/api/registry";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import { decodeObject } from "../../../kubernetes/api/schema/decode";
import { shapeOf } from "../../../kubernetes/api/schema/shapes";
import type { ApiObject, StoredObject } from "../../../kubernetes/api/types";
import type { DumpObject, Fields } from "../reading/objects";
import { templateOf } from "./templates";
import { syntheticUid, type SyntheticBody, type DraftObject } from "./twin-draft";

/** Returns undefined if the object cannot be decoded. */
export function normalizeDumpObject({ def, namespace, name, object }: DumpObject): StoredObject | undefined {
  const body: Fields = { ...object, ...renewed(def, object), metadata: metadataOf(object) };
  const result = decoded(def, body);
  if (result === undefined) return undefined;
  const whole = complete(def, result, namespace, name);
  const spec = templateOf(whole)?.spec;
  return spec === undefined || Array.isArray(spec.containers) ? whole : undefined;
}

function decoded(def: ResourceDefinition, body: Fields): ApiObject | undefined {
  const { apiVersion, kind } = def;
  const { metadata = {}, ...rest } = body;
  const old = findKind(String(body["apiVersion"]), kind);
  if (old?.conversion === undefined || old.kind !== kind)
    return read(apiVersion, kind, { ...rest, metadata });
  const whole = read(old.apiVersion, kind, { ...rest, metadata: {} });
  const about = read(apiVersion, kind, { metadata });
  return whole && about && old.conversion.toHub({ ...whole, metadata: about.metadata });
}

/** Redacted or hand-edited fields may not match the schema. They are dropped, and the rest is decoded. */
function read(apiVersion: string, kind: string, input: Fields): ApiObject | undefined {
  const body = { ...input, apiVersion, kind, metadata: input["metadata"] ?? {} };
  const { object, problem } = decodeObject(apiVersion, kind, body);
  if (problem === undefined) return object;
  const shape = shapeOf(apiVersion, kind);
  const rest = shape && coerceToShape(body, shape);
  if (!isRecord(rest)) return undefined;
  const again = decodeObject(apiVersion, kind, {
    ...rest,
    apiVersion,
    kind,
    metadata: rest["metadata"] ?? {},
  });
  return again.problem === undefined ? again.object : undefined;
}

/** Decodes and defaults a modified object, as the API server would. */
export function renormalize<T extends StoredObject>(
  def: ResourceDefinition<T>,
  changed: DraftObject,
): T | undefined {
  const result = decoded(def, { ...changed });
  return result === undefined
    ? undefined
    : complete(def, result, changed.metadata.namespace, changed.metadata.name);
}

const isOf = <T extends ApiObject>({ kind }: ResourceDefinition<T>, object: ApiObject): object is T =>
  object.kind === kind;

/** Completes a synthetic object as the API server would store it. */
export function normalizeSynthetic<T extends ApiObject>(
  def: ResourceDefinition<T>,
  body: SyntheticBody,
  namespace: string | undefined,
  name: string,
): T & StoredObject {
  // An object of unknown age is new.
  const metadata = { ...body.metadata, creationTimestamp: body.metadata.creationTimestamp || formatTime(0) };
  const input = { ...body, metadata };
  return complete(def, decoded(def, input) ?? input, namespace, name);
}

/** Adds defaults, the initial status and server-set metadata. */
function complete<T extends ApiObject>(
  def: ResourceDefinition<T>,
  object: ApiObject,
  namespace: string | undefined,
  name: string,
): T & StoredObject {
  const { uid = "", creationTimestamp = "", ...input } = object.metadata;
  const metadata = {
    ...input,
    name,
    ...(namespace === undefined ? {} : { namespace }),
    uid: uid === "" ? syntheticUid(def.kind, namespace, name) : uid,
    resourceVersion: "",
    creationTimestamp,
  };
  const { applyDefaults, prepareForCreate, hasStatus }: ResourceDefinition = def;
  const result = applyDefaults({ ...object, metadata });
  const status = hasStatus ? { status: { ...statusOf(prepareForCreate(result)), ...statusOf(result) } } : {};
  const whole = { ...result, ...status, metadata };
  assert(isOf(def, whole), "defaulting preserves the object's kind");
  return whole;
}

const statusOf = (object: DraftObject | ApiObject): object =>
  "status" in object && isRecord(object.status) ? object.status : {};

/** Field ownership, and metadata that the server regenerates. */
const DROPPED_METADATA: ReadonlySet<string> = new Set([
  "managedFields",
  "resourceVersion",
  "selfLink",
  "clusterName",
]);

function metadataOf({ metadata }: Fields): Fields {
  const kept = Object.entries(isRecord(metadata) ? metadata : {}).filter(
    ([key]) => !DROPPED_METADATA.has(key),
  );
  return Object.fromEntries(
    kept.map(([key, value]) => [key, key === "ownerReferences" ? recordsIn(value).map(renewedRef) : value]),
  );
}
