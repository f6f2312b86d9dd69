/** Validation of PersistentVolumes (`pkg/apis/core/validation/validation.go` ValidatePersistentVolumeSpec). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { resolvePath } from "../../../shared/text/path";
import type { PersistentVolume } from "../types";
import { isDns1123Label, isDns1123Subdomain } from "../validation/names";
import { validatePositiveQuantity } from "../validation/resources";
import { validateNodeSelector } from "./placement";
import { validateAccessModes, validateClassAndMode } from "../validation/volume-claim";
import { validateNoBacksteps } from "./pod/paths";
import { validateSource } from "./pod/sources";
import { validateDriverName } from "./storage";
import { formatUpdateDiff } from "./update-diff";
import { goValue, NODE_SELECTOR_TERM } from "../go-value";

type Spec = PersistentVolume["spec"];

const RECLAIM: readonly string[] = ["Delete", "Recycle", "Retain"];
/** All volume sources, in upstream's validation order. */
const SOURCES = [
  "hostPath",
  "gcePersistentDisk",
  "awsElasticBlockStore",
  "glusterfs",
  "flocker",
  "nfs",
  "rbd",
  "quobyte",
  "cephfs",
  "iscsi",
  "cinder",
  "fc",
  "flexVolume",
  "azureFile",
  "vsphereVolume",
  "photonPersistentDisk",
  "portworxVolume",
  "azureDisk",
  "scaleIO",
  "local",
  "storageos",
  "csi",
] as const;
const SECRETS = [
  "controllerPublishSecretRef",
  "controllerExpandSecretRef",
  "nodePublishSecretRef",
  "nodeExpandSecretRef",
] as const;

/** Maps deprecated node labels to their replacements. */
const NEWER: ReadonlyMap<string, string> = new Map([
  ["failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"],
  ["failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"],
  ["beta.kubernetes.io/os", "kubernetes.io/os"],
  ["beta.kubernetes.io/arch", "kubernetes.io/arch"],
  ["beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"],
]);

type Kind = (typeof SOURCES)[number];

const sourcesOf = (spec: Spec): readonly Kind[] => SOURCES.filter((kind) => spec[kind] !== undefined);

function validate(volume: PersistentVolume): FieldError[] {
  const { spec } = volume;
  const errors: FieldError[] = [];
  validateAccessModes(spec.accessModes, "spec.accessModes", errors, "");
  const { capacity = {}, persistentVolumeReclaimPolicy: policy, nodeAffinity } = spec;
  const resources = Object.entries(capacity);
  if (resources.length === 0) errors.push(required("spec.capacity"));
  if (capacity["storage"] === undefined || resources.length > 1) {
    errors.push(notSupported("spec.capacity", spec.capacity ?? null, ["storage"]));
  }
  for (const [name, text] of resources) validatePositiveQuantity(text, `spec.capacity[${name}]`, errors);
  if (policy && !RECLAIM.includes(policy)) {
    errors.push(notSupported("spec.persistentVolumeReclaimPolicy", policy, RECLAIM));
  }
  if (nodeAffinity?.required !== undefined) {
    validateNodeSelector(nodeAffinity.required, "spec.nodeAffinity.required", errors);
  } else if (nodeAffinity !== undefined) {
    errors.push(required("spec.nodeAffinity.required", "must specify required node constraints"));
  }
  validateSources(volume, errors);
  if (policy === "Recycle" && spec.hostPath && resolvePath("/", spec.hostPath.path) === "/") {
    const text = "may not be 'recycle' for a hostPath mount of '/'";
    errors.push(forbiddenField("spec.persistentVolumeReclaimPolicy", text));
  }
  validateClassAndMode(spec, "spec", errors);
  const { volumeAttributesClassName } = spec;
  if (volumeAttributesClassName === "") {
    errors.push(required("spec.volumeAttributesClassName", "an empty string is disallowed"));
  }
  if (volumeAttributesClassName !== undefined && spec.csi === undefined) {
    errors.push(required("spec.csi", "has to be specified when using volumeAttributesClassName"));
  }
  return errors;
}

/** Requires exactly one volume source. */
function validateSources({ metadata, spec }: PersistentVolume, errors: FieldError[]): void {
  const [first, ...others] = sourcesOf(spec);
  if (first === undefined) errors.push(required("spec", "must specify a volume type"));
  else if (first === "csi") validateCsi(spec.csi, errors);
  else if (first === "local") {
    const path = spec.local?.path ?? "";
    if (path === "") errors.push(required("spec.local.path"));
    validateNoBacksteps(path, "spec.local.path", errors);
    if (spec.nodeAffinity === undefined) {
      errors.push(required("spec.nodeAffinity", "Local volume requires node affinity"));
    }
  } else {
    // Same as for pod volumes, except that Secret references have a namespace.
    validateSource(first, { ...spec, name: metadata.name }, `spec.${first}`, errors);
    validateNamespaces(spec, errors);
  }
  for (const kind of others) {
    const field = kind === "cephfs" ? "spec.cephFS" : `spec.${kind}`;
    // Upstream allows flexVolume alongside another source.
    if (kind === "flexVolume") validateSource(kind, { ...spec, name: metadata.name }, field, errors);
    else errors.push(forbiddenField(field, "may not specify more than 1 volume type"));
  }
}

function validateNamespaces({ glusterfs, azureFile, cinder, storageos }: Spec, errors: FieldError[]): void {
  const namespace = glusterfs?.endpointsNamespace;
  const why = "if the endpointnamespace is set, it must be a valid namespace name";
  for (const text of namespace === "" ? [why] : isDns1123Label(namespace ?? "x", false)) {
    errors.push(invalid("spec.glusterfs.endpointsNamespace", namespace, text));
  }
  if (azureFile?.secretNamespace === "") errors.push(required("spec.azureFile.secretNamespace"));
  for (const [kind, secret] of Object.entries({
    cinder: cinder?.secretRef,
    storageos: storageos?.secretRef,
  })) {
    if (secret !== undefined && !secret.namespace) errors.push(required(`spec.${kind}.secretRef.namespace`));
  }
}

function validateCsi(csi: Spec["csi"], errors: FieldError[]): void {
  errors.push(...validateDriverName(csi?.driver ?? "", "spec.csi.driver"));
  if (!csi?.volumeHandle) errors.push(required("spec.csi.volumeHandle"));
  for (const key of SECRETS) {
    const secret = csi?.[key];
    if (secret === undefined) continue;
    for (const [part, rule] of [
      ["name", isDns1123Subdomain],
      ["namespace", isDns1123Label],
    ] as const) {
      const [at, value] = [`spec.csi.${key}.${part}`, secret[part]];
      if (!value) errors.push(required(at));
      else for (const text of rule(value, false)) errors.push(invalid(at, value, text));
    }
  }
}

function validateUpdate(next: PersistentVolume, prev: PersistentVolume): FieldError[] {
  const errors = validate(next);
  const [now, before] = [next.spec, prev.spec];
  // controllerExpandSecretRef may be set once after creation.
  const csi = { ...now.csi };
  if (before.csi?.controllerExpandSecretRef === undefined) delete csi.controllerExpandSecretRef;
  const sources = (spec: Partial<Spec>): object =>
    Object.fromEntries(SOURCES.flatMap((kind) => (spec[kind] ? [[kind, spec[kind]]] : [])));
  const [was, is] = [sources(before), { ...sources(now), ...(now.csi && { csi }) }];
  if (!deepEqual(is, was)) {
    const field = "spec.persistentvolumesource";
    errors.push(
      forbiddenField(
        field,
        `${field} is immutable after creation${formatUpdateDiff("PersistentVolume", was, is)}`,
      ),
    );
  }
  if (now.volumeMode !== before.volumeMode) {
    errors.push(invalid("volumeMode", now.volumeMode, "field is immutable"));
  }
  if (before.nodeAffinity !== undefined && !deepEqual(now.nodeAffinity, relabelled(before, now))) {
    const text = "field is immutable, except for updating from beta label to GA";
    errors.push(
      invalid(
        "nodeAffinity",
        goValue(now.nodeAffinity, { Required: { NodeSelectorTerms: [NODE_SELECTOR_TERM] } }),
        text,
      ),
    );
  }
  if (before.volumeAttributesClassName !== undefined && now.volumeAttributesClassName === undefined) {
    const text = "update from non-nil value to nil is forbidden";
    errors.push(forbiddenField("spec.volumeAttributesClassName", text));
  }
  return errors;
}

/** The old node affinity, with deprecated label keys replaced wherever the new affinity uses their successors. */
function relabelled({ nodeAffinity: before }: Spec, { nodeAffinity: now }: Spec): Spec["nodeAffinity"] {
  const terms = before?.required?.nodeSelectorTerms.map((term, i) => {
    const { matchExpressions: next = [] } = now?.required?.nodeSelectorTerms?.[i] ?? {};
    const { matchExpressions: prev } = term;
    const list = prev?.map((one, j) => ({ ...one, key: isNewer(next[j]?.key, one.key) ?? one.key }));
    return list === undefined ? term : { ...term, matchExpressions: list };
  });
  return terms === undefined ? before : { required: { nodeSelectorTerms: terms } };
}

/** @returns `label` if it is the replacement for `older` */
const isNewer = (label: string | undefined, older: string): string | undefined =>
  NEWER.get(older) === label ? label : undefined;

export const persistentVolume: LazyRules["persistentVolume"] = { validate, validateUpdate };
