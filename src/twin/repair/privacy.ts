/**
 * Redacts user data. Each object is walked by its schema, and a string is kept only if `allowlist.ts` allows it.
 * Equal values stay equal, so clients still authenticate and controllers see no new revisions.
 */
import { isRecord } from "../../shared/record";
import { configMaps } from "../../sim/api/kinds/config-map";
import { controllerRevisions } from "../../sim/api/kinds/controller-revision";
import { daemonSets } from "../../sim/api/kinds/daemon-set";
import { dataOf, templateOf as templateIn } from "../../sim/api/objects/revision-data";
import type { Shape, StructShape } from "../../sim/api/schema/shape";
import { shapeOf } from "../../sim/api/schema/shapes";
import type { ConfigMap, Container, ControllerRevision, StoredObject } from "../../sim/api/types";
import { isKeptAnnotation, KEPT_FIELDS, NGINX } from "./allowlist";
import { titleOf, type Cluster, type Repair, type Whole } from "./cluster";
import { isModelled } from "./models";
import { readingsOf, redactContainer, redactorOf, redactReading, RENEWED, TOLD } from "./redact-container";
import type { Redactor } from "./redactor";
import { reread } from "./served";
import { containersOf, templateOf, withTemplate } from "./templates";

type Fields = Readonly<Record<string, unknown>>;

/** This annotation repeats the whole object. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
/** `kubectl debug` containers have ended. The data of ConfigMaps and revisions is added back later. */
const DROPPED: ReadonlySet<string> = new Set([
  "ephemeralContainers",
  "managedFields",
  "mountOptions",
  "data",
  "binaryData",
]);
/** Kinds that are handled separately. A dump's Secrets are never read: a twin's are synthetic. */
const APART: ReadonlySet<string> = new Set(["ConfigMap", "ControllerRevision", "Secret"]);
/** The API's format for a `reason`. */
const ONE_WORD = /^(?:[A-Z][a-z\d]*)+$/;

export const leaveOutValues: Repair = (cluster) => {
  const redactor = redactorOf(cluster);
  const others = cluster.all.filter(({ kind }) => !APART.has(kind)).map((one) => redact(one, redactor));
  const revisions = cluster.of(controllerRevisions).map((one) => redactRevision(one, redactor));
  const read = textsRead(cluster, redactor);
  const changed: ConfigMap[] = [];
  const configs = cluster.of(configMaps).flatMap((one) => {
    if (RENEWED.has(one.metadata.name)) return [];
    const keys = Object.keys({ ...one.data, ...one.binaryData });
    const data = Object.fromEntries(keys.map((key) => [key, read.get(one)?.get(key) ?? ""]));
    if (keys.some((key) => data[key] !== one.data?.[key])) changed.push(one);
    return { ...redact(one, redactor), ...(keys.length > 0 && { data }) };
  });
  return {
    drop: cluster.of(configMaps).filter(({ metadata }) => RENEWED.has(metadata.name)),
    put: [...others, ...revisions, ...configs],
    guesses: { valuesLeftOut: changed.map(titleOf) },
  };
};

/** The redacted values of the ConfigMap keys that modelled programs read. */
function textsRead(
  cluster: Cluster,
  redactor: Redactor,
): ReadonlyMap<ConfigMap, ReadonlyMap<string, string>> {
  const read = new Map<ConfigMap, Map<string, string>>();
  for (const object of cluster.all) {
    const spec = templateOf(object)?.spec;
    for (const container of containersOf(spec)) {
      if (spec === undefined || !isModelled(container, spec)) continue;
      for (const reading of readingsOf(cluster, object.metadata.namespace, spec, container)) {
        const { config, key } = reading;
        const texts = read.get(config) ?? new Map<string, string>();
        // A value that is a password for one reader is redacted for all.
        if (!texts.has(key) || texts.get(key) === config.data?.[key])
          read.set(config, texts.set(key, redactReading(reading, redactor).kept));
      }
    }
  }
  return read;
}

/** A revision's data has no schema, so it is decoded as a DaemonSet's template. */
function redactRevision(revision: ControllerRevision, redactor: Redactor): Whole {
  const { apiVersion, kind } = daemonSets;
  const set = reread(daemonSets, {
    apiVersion,
    kind,
    metadata: revision.metadata,
    spec: { template: templateIn(revision) },
  });
  const template = set?.spec.template.spec?.containers && templateOf(redact(set, redactor));
  return { ...redact(revision, redactor), data: dataOf(template ?? {}) };
}

/** Only changes strings and removes optional fields, so the object keeps its type. */
function redact(object: StoredObject, redactor: Redactor): StoredObject;
function redact(object: StoredObject, redactor: Redactor): unknown {
  return redactValue(withoutUnknownHooks(object), shapeOf(object.apiVersion, object.kind), "", redactor);
}

/** Drops the lifecycle hooks of unmodelled containers, whose effects are unknown. */
function withoutUnknownHooks(object: StoredObject): StoredObject {
  const template = templateOf(object);
  const spec = template?.spec;
  if (spec === undefined || !containersOf(spec).some(({ lifecycle }) => lifecycle)) return object;
  const change = (container: Container): Container => {
    const { lifecycle: _hooks, ...rest } = container;
    return isModelled(container, spec) ? container : rest;
  };
  const first = spec.initContainers && { initContainers: spec.initContainers.map(change) };
  return withTemplate(object, {
    ...template,
    spec: { ...spec, containers: spec.containers.map(change), ...first },
  });
}

/** Returns undefined to drop the value. */
function redactValue(value: unknown, shape: Shape | undefined, field: string, redactor: Redactor): unknown {
  if (shape === undefined || shape === "object" || shape === "any" || shape === "bytes") return undefined;
  if (typeof shape === "string") {
    if (shape !== "string" || typeof value !== "string" || KEPT_FIELDS.has(field)) return value;
    return field === "reason" && ONE_WORD.test(value) ? value : redactor.hide(value);
  }
  if ("list" in shape)
    return Array.isArray(value) ? value.map((item) => redactValue(item, shape.list, field, redactor)) : value;
  if (!isRecord(value)) return value;
  if ("struct" in shape) return redactStruct(value, shape, redactor);
  if (field === "annotations") return redactAnnotations(value, redactor);
  const redactMember = (key: string, member: unknown): unknown =>
    field === "parameters"
      ? redactor.value(key, String(member))
      : redactValue(member, shape.map, field, redactor);
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, redactMember(key, member)]));
}

function redactStruct(value: Fields, { struct, fields, omitted }: StructShape, redactor: Redactor): Fields {
  const told: Fields | undefined = struct === "Container" ? redactContainer(value, redactor).kept : undefined;
  const made: Record<string, unknown> = {};
  for (const [field, member] of Object.entries(value)) {
    if (DROPPED.has(field)) continue;
    let kept: unknown;
    if (field === "message") kept = omitted?.has(field) === true ? undefined : "";
    else if (told !== undefined && TOLD.has(field)) kept = told[field];
    else
      kept = redactValue(field === "conditions" ? lasting(member) : member, fields[field], field, redactor);
    if (kept !== undefined) made[field] = kept;
  }
  return made;
}

/** Controllers write the message of a ReplicaFailure condition only when it is new. */
function lasting(conditions: unknown): unknown {
  if (!Array.isArray(conditions)) return conditions;
  const kept = conditions.filter((one) => !isRecord(one) || one["type"] !== "ReplicaFailure");
  return kept.length === 0 && conditions.length > 0 ? undefined : kept;
}

function redactAnnotations(annotations: Fields, redactor: Redactor): Fields | undefined {
  const kept = Object.entries(annotations).flatMap(([key, value]) => {
    if (isKeptAnnotation(key, String(value))) return [[key, value]];
    // ingress-nginx would act on a placeholder. A header value only needs to compare equal.
    const isObeyed = key.startsWith(NGINX) && !key.endsWith("-header-value");
    return key === LAST_APPLIED || isObeyed ? [] : [[key, redactor.hide(String(value))]];
  });
  // The API server drops empty maps, and templates must compare equal.
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
