import { deepEqual } from "../../../shared/data/deep-equal";
import { defaultPodTemplate } from "../defaults/pod-spec";
import { forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import { specDefaults } from "../kinds/workload-parts";
import type { LazyRules } from "../lazy-rules";
import type { PodTemplateSpec, StatefulSet } from "../types";
import { isDns1123Label } from "../validation/names";
import { validateNonNegative } from "../validation/resources";
import {
  validateAvailable,
  validateCollisionCount,
  validateCounts,
  validateSelector,
  validateStatusCounts,
  validateWorkloadTemplate,
} from "../validation/workload";
import { persistentVolumeClaim } from "./persistent-volume-claim";
import { goValue } from "../go-value";

type Spec = StatefulSet["spec"];
type Strategy = NonNullable<Spec["updateStrategy"]>;

/** `pkg/apis/apps/v1/defaults.go`. */
const REVISION_HISTORY = 10;
const STATUS_PARTS = ["readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"];
const RETENTION: readonly string[] = ["Retain", "Delete"];
const STRATEGY = { Type: "", RollingUpdate: { Partition: 0, MaxUnavailable: null } };
const CLAIM_DEFAULTS = { apiVersion: "v1", kind: "PersistentVolumeClaim" };

const defaults = specDefaults<StatefulSet>((spec) => {
  spec.podManagementPolicy ??= "OrderedReady";
  spec.updateStrategy = defaultStrategy(spec.updateStrategy ?? {});
  spec.persistentVolumeClaimRetentionPolicy = {
    whenDeleted: "Retain",
    whenScaled: "Retain",
    ...spec.persistentVolumeClaimRetentionPolicy,
  };
  spec.replicas ??= 1;
  spec.revisionHistoryLimit ??= REVISION_HISTORY;
  spec.template = defaultPodTemplate(spec.template);
  if (spec.volumeClaimTemplates !== undefined) {
    spec.volumeClaimTemplates = spec.volumeClaimTemplates.map(defaultClaim);
  }
});

/** Drops `maxUnavailable`, because the MaxUnavailableStatefulSet feature gate is disabled. */
function withoutGated(set: StatefulSet): StatefulSet {
  const strategy = set.spec.updateStrategy;
  if (strategy?.rollingUpdate?.maxUnavailable === undefined) return set;
  const { maxUnavailable: _gated, ...rollingUpdate } = strategy.rollingUpdate;
  return { ...set, spec: { ...set.spec, updateStrategy: { ...strategy, rollingUpdate } } };
}

type Claim = NonNullable<Spec["volumeClaimTemplates"]>[number];

function defaultClaim(claim: Claim): Claim {
  const spec = { volumeMode: "Filesystem", ...claim.spec };
  return { ...CLAIM_DEFAULTS, ...claim, spec, status: { phase: "Pending", ...claim.status } } as Claim;
}

function defaultStrategy(strategy: Strategy): Strategy {
  const { type = "RollingUpdate" } = strategy;
  // An explicit `type` without `rollingUpdate` gets no default partition.
  if (type !== "RollingUpdate" || (strategy.type && !strategy.rollingUpdate)) return strategy;
  return { ...strategy, type, rollingUpdate: { partition: 0, ...strategy.rollingUpdate } };
}

/** Immutable fields are validated only on create. */
function validate(set: StatefulSet, isNew: boolean): FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = set;
  const policy = spec.podManagementPolicy;
  if (policy !== "OrderedReady" && policy !== "Parallel") {
    const text = "must be 'OrderedReady' or 'Parallel'";
    errors.push(invalid("spec.podManagementPolicy", policy, text));
  }
  validateStrategy(spec.updateStrategy ?? {}, errors);
  validateRetention(spec.persistentVolumeClaimRetentionPolicy ?? {}, errors);
  for (const [i, claim] of isNew ? (spec.volumeClaimTemplates ?? []).entries() : []) {
    const at = `spec.volumeClaimTemplates[${i}].spec`;
    errors.push(...persistentVolumeClaim.validateSpec(claim.spec ?? {}, at));
  }
  validateCounts(spec, errors);
  validateNonNegative(spec.ordinals?.start, "spec.ordinals.start", errors);
  if (isNew) validateServiceName(spec.serviceName, errors);
  validateSelector(spec.selector, "spec.selector", errors, "statefulset");
  validateWorkloadTemplate(asItWillBe(spec), spec.selector, "StatefulSet", errors);
  return errors;
}

function validateStrategy(strategy: Strategy, errors: FieldError[]): void {
  const field = "spec.updateStrategy";
  if (strategy.type === "OnDelete") {
    if (strategy.rollingUpdate === undefined) return;
    const text = "only allowed for updateStrategy 'RollingUpdate'";
    errors.push(invalid(`${field}.rollingUpdate`, strategy.rollingUpdate, text));
  } else if (strategy.type === "RollingUpdate") {
    validateNonNegative(strategy.rollingUpdate?.partition, `${field}.rollingUpdate.partition`, errors);
  } else if (strategy.type === undefined || strategy.type === "") errors.push(required(field));
  else errors.push(invalid(field, goValue(strategy, STRATEGY), "must be 'RollingUpdate' or 'OnDelete'"));
}

function validateRetention(
  policy: NonNullable<Spec["persistentVolumeClaimRetentionPolicy"]>,
  errors: FieldError[],
): void {
  for (const key of ["whenDeleted", "whenScaled"] as const) {
    const value = policy[key];
    if (value !== undefined && RETENTION.includes(value)) continue;
    errors.push(notSupported(`spec.persistentVolumeClaimRetentionPolicy.${key}`, value ?? "", RETENTION));
  }
}

const NO_CLAIMS: Claim[] = [];
const templatesAsTheyWillBe = new WeakMap<
  PodTemplateSpec,
  { readonly claims: unknown; readonly made: PodTemplateSpec }
>();

/** The template to validate: adds volumes for the claim templates, and drops names that the controller overrides. */
function asItWillBe({
  template,
  volumeClaimTemplates: claims = NO_CLAIMS,
}: Spec): PodTemplateSpec | undefined {
  if (template?.spec === undefined) return template;
  const { subdomain, hostname, ...rest } = template.spec;
  if (claims.length === 0 && !subdomain && !hostname) return template;
  const known = templatesAsTheyWillBe.get(template);
  if (known?.claims === claims) return known.made;
  const names = [...new Set(claims.map((claim) => claim.metadata?.name ?? ""))];
  const own = (template.spec.volumes ?? []).filter((volume) => !names.includes(volume.name));
  const volumes = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const made = { ...template, spec: { ...rest, volumes: [...volumes, ...own] } };
  templatesAsTheyWillBe.set(template, { claims, made });
  return made;
}

const UPDATABLE =
  "'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', " +
  "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds'";

/** Returns only the immutable fields of a spec. */
function fixedPart(spec: Spec): Partial<Spec> {
  const made: Partial<Spec> = { ...spec };
  delete made.replicas;
  delete made.ordinals;
  delete made.template;
  delete made.updateStrategy;
  delete made.revisionHistoryLimit;
  delete made.persistentVolumeClaimRetentionPolicy;
  delete made.minReadySeconds;
  return made;
}

function validateServiceName(name: string | undefined, errors: FieldError[]): void {
  if (name === undefined || name === "") return;
  for (const text of isDns1123Label(name, false)) errors.push(invalid("spec.serviceName", name, text));
}

export const statefulSet: LazyRules["statefulSet"] = {
  defaults,
  prepare: withoutGated,
  validate: (set) => validate(set, true),
  validateUpdate(next, prev) {
    if (next.spec === prev.spec) return [];
    const errors = validate(next, false);
    if (!deepEqual(fixedPart(next.spec), fixedPart(prev.spec))) {
      const text = `updates to statefulset spec for fields other than ${UPDATABLE} are forbidden`;
      errors.push(forbiddenField("spec", text));
    }
    return errors;
  },
  validateStatusUpdate(next, prev) {
    const errors: FieldError[] = [];
    validateStatusCounts({ ...next.status }, STATUS_PARTS, errors);
    validateAvailable(next.status, errors, "status.readyReplicas");
    validateCollisionCount(next.status.collisionCount, prev.status.collisionCount, errors);
    return errors;
  },
};
