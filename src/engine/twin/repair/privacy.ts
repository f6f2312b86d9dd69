/**
 * Redacts user data. Each object is walked by its schema, and a string is kept only if `allowlist.ts` allows it.
 * Equal values stay equal, so clients still authenticate and controllers see no new revisions.
 */
import { isRecord } from "../../../shared/data/record";
import { configMaps } from "../../../kubernetes/api/kinds/config-map";
import { controllerRevisions } from "../../../kubernetes/api/kinds/controller-revision";
import { daemonSets } from "../../../kubernetes/api/kinds/daemon-set";
import { dataOf, templateOf as templateIn } from "../../../kubernetes/api/objects/revision-data";
import type { Shape, StructShape } from "../../../kubernetes/api/schema/shape";
import { shapeOf } from "../../../kubernetes/api/schema/shapes";
import type { ConfigMap, Container, ControllerRevision, StoredObject } from "../../../kubernetes/api/types";
import { isKeptAnnotation, KEPT_FIELDS, NGINX_ANNOTATION_PREFIX } from "./allowlist";
import { titleOf, type TwinDraft, type Repair, type DraftObject } from "./twin-draft";
import { isModelled } from "./models";
import {
  configKeyUsesOf,
  redactContainer,
  redactorOf,
  redactConfigKey,
  REGENERATED_CONFIG_MAPS,
  CONTAINER_INPUT_FIELDS,
} from "./redact-container";
import type { Redactor } from "./redactor";
import { renormalize } from "./normalize";
import { containersOf, templateOf, withTemplate } from "./templates";

type Fields = Readonly<Record<string, unknown>>;

/** This annotation repeats the whole object. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
/** `kubectl debug` containers have ended. The data of ConfigMaps and revisions is added back later. */
const DROPPED_FIELDS: ReadonlySet<string> = new Set([
  "ephemeralContainers",
  "managedFields",
  "mountOptions",
  "data",
  "binaryData",
]);
/** Kinds that are handled separately. A dump's Secrets are never read: a twin's are synthetic. */
const SPECIAL_KINDS: ReadonlySet<string> = new Set(["ConfigMap", "ControllerRevision", "Secret"]);
/** The API's format for a `reason`. */
const CAMEL_CASE = /^(?:[A-Z][a-z\d]*)+$/;

export const redactValues: Repair = (cluster) => {
  const redactor = redactorOf(cluster);
  const others = cluster.all
    .filter(({ kind }) => !SPECIAL_KINDS.has(kind))
    .map((one) => redact(one, redactor));
  const revisions = cluster.of(controllerRevisions).map((one) => redactRevision(one, redactor));
  const read = keptConfigValues(cluster, redactor);
  const changed: ConfigMap[] = [];
  const configs = cluster.of(configMaps).flatMap((one) => {
    if (REGENERATED_CONFIG_MAPS.has(one.metadata.name)) return [];
    const keys = Object.keys({ ...one.data, ...one.binaryData });
    const data = Object.fromEntries(keys.map((key) => [key, read.get(one)?.get(key) ?? ""]));
    if (keys.some((key) => data[key] !== one.data?.[key])) changed.push(one);
    return { ...redact(one, redactor), ...(keys.length > 0 && { data }) };
  });
  return {
    drop: cluster.of(configMaps).filter(({ metadata }) => REGENERATED_CONFIG_MAPS.has(metadata.name)),
    put: [...others, ...revisions, ...configs],
    guesses: { valuesLeftOut: changed.map(titleOf) },
  };
};

/** The redacted values of the ConfigMap keys that modelled programs read. */
function keptConfigValues(
  cluster: TwinDraft,
  redactor: Redactor,
): ReadonlyMap<ConfigMap, ReadonlyMap<string, string>> {
  const read = new Map<ConfigMap, Map<string, string>>();
  for (const object of cluster.all) {
    const spec = templateOf(object)?.spec;
    for (const container of containersOf(spec)) {
      if (spec === undefined || !isModelled(container, spec)) continue;
      for (const reading of configKeyUsesOf(cluster, object.metadata.namespace, spec, container)) {
        const { config, key } = reading;
        const texts = read.get(config) ?? new Map<string, string>();
        // A value that is a password for one reader is redacted for all.
        if (!texts.has(key) || texts.get(key) === config.data?.[key])
          read.set(config, texts.set(key, redactConfigKey(reading, redactor).kept));
      }
    }
  }
  return read;
}

/** A revision's data has no schema, so it is decoded as a DaemonSet's template. */
function redactRevision(revision: ControllerRevision, redactor: Redactor): DraftObject {
  const { apiVersion, kind } = daemonSets;
  const set = renormalize(daemonSets, {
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
    return field === "reason" && CAMEL_CASE.test(value) ? value : redactor.hide(value);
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
  const inputs: Fields | undefined =
    struct === "Container" ? redactContainer(value, redactor).kept : undefined;
  const result: Record<string, unknown> = {};
  for (const [field, member] of Object.entries(value)) {
    if (DROPPED_FIELDS.has(field)) continue;
    let kept: unknown;
    if (field === "message") kept = omitted?.has(field) === true ? undefined : "";
    else if (inputs !== undefined && CONTAINER_INPUT_FIELDS.has(field)) kept = inputs[field];
    else
      kept = redactValue(
        field === "conditions" ? withoutReplicaFailure(member) : member,
        fields[field],
        field,
        redactor,
      );
    if (kept !== undefined) result[field] = kept;
  }
  return result;
}

/** Controllers write the message of a ReplicaFailure condition only when it is new. */
function withoutReplicaFailure(conditions: unknown): unknown {
  if (!Array.isArray(conditions)) return conditions;
  const kept = conditions.filter((one) => !isRecord(one) || one["type"] !== "ReplicaFailure");
  return kept.length === 0 && conditions.length > 0 ? undefined : kept;
}

function redactAnnotations(annotations: Fields, redactor: Redactor): Fields | undefined {
  const kept = Object.entries(annotations).flatMap(([key, value]) => {
    if (isKeptAnnotation(key, String(value))) return [[key, value]];
    // ingress-nginx would act on a placeholder. A header value only needs to compare equal.
    const isObeyed = key.startsWith(NGINX_ANNOTATION_PREFIX) && !key.endsWith("-header-value");
    return key === LAST_APPLIED || isObeyed ? [] : [[key, redactor.hide(String(value))]];
  });
  // The API server drops empty maps, and templates must compare equal.
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
