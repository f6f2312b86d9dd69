/**
 * What people wrote into their cluster stays with them. Each object is walked by its schema, and a text stays only
 * if `allowlist.ts` says so. What was equal stays equal: clients still get in, and controllers see no new versions.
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

/** It repeats the whole object. */
const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
/** Containers of `kubectl debug` have ended. The data of ConfigMaps and revisions is put in again. */
const DROPPED: ReadonlySet<string> = new Set([
  "ephemeralContainers",
  "managedFields",
  "mountOptions",
  "data",
  "binaryData",
]);
/** Secrets of a dump are never read: those of a twin are made up. */
const APART: ReadonlySet<string> = new Set(["ConfigMap", "ControllerRevision", "Secret"]);
/** As the API asks of a reason. */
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

/** What stays of the keys that modelled programs read. */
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
        // What is a password to one reader is gone for all.
        if (!texts.has(key) || texts.get(key) === config.data?.[key])
          read.set(config, texts.set(key, redactReading(reading, redactor).kept));
      }
    }
  }
  return read;
}

/** Its data may be anything, and has no schema: it is read as the template of a set. */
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

/** Only texts are changed, and fields taken out that an object need not have: so it keeps its type. */
function redact(object: StoredObject, redactor: Redactor): StoredObject;
function redact(object: StoredObject, redactor: Redactor): unknown {
  return redactValue(withoutUnknownHooks(object), shapeOf(object.apiVersion, object.kind), "", redactor);
}

/** Nobody knows what a hook does in a container that is not modelled. */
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

/** Undefined: nothing of it stays. */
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

/** Controllers say why they cannot make pods only when the condition is new. */
function lasting(conditions: unknown): unknown {
  if (!Array.isArray(conditions)) return conditions;
  const kept = conditions.filter((one) => !isRecord(one) || one["type"] !== "ReplicaFailure");
  return kept.length === 0 && conditions.length > 0 ? undefined : kept;
}

function redactAnnotations(annotations: Fields, redactor: Redactor): Fields | undefined {
  const kept = Object.entries(annotations).flatMap(([key, value]) => {
    if (isKeptAnnotation(key, String(value))) return [[key, value]];
    // ingress-nginx would obey a placeholder. That of a header's value only has to be equal.
    const isObeyed = key.startsWith(NGINX) && !key.endsWith("-header-value");
    return key === LAST_APPLIED || isObeyed ? [] : [[key, redactor.hide(String(value))]];
  });
  // The API server keeps no empty ones, and templates are compared.
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
