/** Validation of pod specs, in pods and in templates (`pkg/apis/core/validation/validation.go` ValidatePodSpec). */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, PodSpec } from "../../types";
import { isDns1123Subdomain, isQualifiedName } from "../../validation/names";
import { validateLabels } from "../../validation/object-meta";
import { oneOf } from "../../validation/ports";
import { validateTolerations } from "../placement";
import { validateResources } from "../resources";
import { validateAffinity, validateSpread } from "./affinity";
import { containersOf } from "./annotations";
import { validateContainer, validateHostPortConflicts, validateHostPorts } from "./container";
import type { ContainerContext } from "./container";
import { validateFileVolumes } from "./env";
import { validateEphemeral } from "./ephemeral";
import { validateDns, validateHostAliases, validateHostNames, validateHostnameOverride } from "./network";
import { validateClaims, validatePodResources } from "./pod-resources";
import { validatePodSecurity } from "./security";
import { validateVolumes } from "./volumes";

const RESTART_POLICIES: readonly string[] = ["Always", "OnFailure", "Never"];
const DNS_POLICIES: readonly string[] = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"];
const PREEMPTION_POLICIES: readonly string[] = ["PreemptLowerPriority", "Never"];
const SYSTEMS: readonly string[] = ["linux", "windows"];
const MAX_INT32 = 2_147_483_647;
const NO_CLAIMS: ReadonlySet<string> = new Set();

/**
 * Validates a defaulted pod spec. Errors are in upstream's order.
 * @param pod the pod name; undefined in templates
 */
export function validatePodSpec(spec: PodSpec, field: string, pod?: string): FieldError[] {
  const errors: FieldError[] = [];
  validateContainers(spec, pod, field, errors);
  oneOf(spec.restartPolicy, RESTART_POLICIES, `${field}.restartPolicy`, errors);
  oneOf(spec.dnsPolicy, DNS_POLICIES, `${field}.dnsPolicy`, errors);
  if (spec.nodeSelector !== undefined) validateLabels(spec.nodeSelector, `${field}.nodeSelector`, errors);
  validatePodSecurity(spec, field, errors);
  if (spec.affinity !== undefined) validateAffinity(spec.affinity, `${field}.affinity`, errors);
  validateDns(spec, field, errors);
  validateGates(spec, field, errors);
  if (spec.topologySpreadConstraints !== undefined) {
    validateSpread(spec.topologySpreadConstraints, `${field}.topologySpreadConstraints`, errors);
  }
  validateHostProcess(spec, field, errors);
  validateHostUsers(spec, field, errors);
  validateHostnameOverride(spec, field, errors);
  validateReference(spec.serviceAccountName, `${field}.serviceAccountName`, errors);
  validateReference(spec.nodeName, `${field}.nodeName`, errors);
  const deadline = spec.activeDeadlineSeconds;
  if (deadline !== undefined && !(deadline >= 1 && deadline <= MAX_INT32)) {
    const text = `must be between 1 and ${MAX_INT32}, inclusive`;
    errors.push(invalid(`${field}.activeDeadlineSeconds`, deadline, text));
  }
  validateHostNames(spec, field, errors);
  if (spec.tolerations !== undefined) validateTolerations(spec.tolerations, `${field}.tolerations`, errors);
  validateHostAliases(spec, field, errors);
  validateReference(spec.priorityClassName, `${field}.priorityClassName`, errors);
  // An absent name is valid, an empty one is not.
  for (const text of isDns1123Subdomain(spec.runtimeClassName ?? "x", false)) {
    errors.push(invalid(`${field}.runtimeClassName`, spec.runtimeClassName, text));
  }
  if (spec.preemptionPolicy !== undefined) {
    oneOf(spec.preemptionPolicy, PREEMPTION_POLICIES, `${field}.preemptionPolicy`, errors);
  }
  if (spec.overhead !== undefined) {
    validateResources({ limits: spec.overhead }, NO_CLAIMS, `${field}.overhead`, errors);
  }
  if (spec.os !== undefined) {
    const { name: system } = spec.os;
    if (!system) errors.push(required(`${field}.os.name`));
    else if (!SYSTEMS.includes(system)) errors.push(notSupported(`${field}.os`, system, SYSTEMS));
  }
  validateFileVolumes(spec, field, errors);
  return errors;
}

function validateContainers(
  spec: PodSpec,
  pod: string | undefined,
  field: string,
  errors: FieldError[],
): void {
  const context: ContainerContext = {
    names: new Set(),
    volumes: validateVolumes(spec.volumes ?? [], pod, `${field}.volumes`, errors),
    claims: validateClaims(spec, field, errors),
    grace: spec.terminationGracePeriodSeconds ?? 0,
    restartPolicy: spec.restartPolicy,
    hostUsers: spec.hostUsers !== false,
  };
  const { initContainers = [], ephemeralContainers = [] } = spec;
  const containers = spec.containers ?? [];
  if (containers.length === 0) errors.push(required(`${field}.containers`));
  for (const [i, container] of containers.entries()) {
    validateContainer(container, "main", context, `${field}.containers[${i}]`, errors);
  }
  validateHostPortConflicts(containers, `${field}.containers`, errors);
  for (const [i, container] of initContainers.entries()) {
    validateContainer(container, "init", context, `${field}.initContainers[${i}]`, errors);
  }
  // An ephemeral container has a subset of Container's fields.
  for (const [i, container] of (ephemeralContainers as readonly Container[]).entries()) {
    const at = `${field}.ephemeralContainers[${i}]`;
    validateContainer(container, "ephemeral", context, at, errors);
    validateEphemeral(ephemeralContainers[i]!, spec, at, errors);
  }
  validatePodResources(spec, context.claims, field, errors);
  if (spec.hostNetwork !== true) return;
  for (const [i, container] of containers.entries()) {
    validateHostPorts(container, pod !== undefined, `${field}.containers[${i}]`, errors);
  }
}

/** Validates readiness gates and scheduling gates. */
function validateGates(spec: PodSpec, field: string, errors: FieldError[]): void {
  for (const [i, { conditionType = "" }] of (spec.readinessGates ?? []).entries()) {
    for (const text of isQualifiedName(conditionType)) {
      errors.push(invalid(`${field}.readinessGates[${i}].conditionType`, conditionType, text));
    }
  }
  const seen = new Set<string>();
  for (const [i, { name = "" }] of (spec.schedulingGates ?? []).entries()) {
    const at = `${field}.schedulingGates[${i}]`;
    for (const text of isQualifiedName(name)) errors.push(invalid(at, name, text));
    if (seen.has(name)) errors.push(duplicate(at, name));
    seen.add(name);
  }
}

/** Either all containers or none must be Windows HostProcess containers, which require hostNetwork. */
function validateHostProcess(spec: PodSpec, field: string, errors: FieldError[]): void {
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess ?? false;
  const each = new Set(
    [...containersOf(spec, field)].map(([one]) => one.securityContext?.windowsOptions?.hostProcess ?? ofPod),
  );
  if (!each.has(true)) return;
  const when = "pod contains any hostProcess containers";
  if (each.has(false))
    errors.push(invalid(field, "", `If ${when} then all containers must be HostProcess containers`));
  if (spec.hostNetwork !== true)
    errors.push(invalid(`${field}.hostNetwork`, false, `hostNetwork must be true if ${when}`));
}

/** `hostUsers: false` cannot be combined with any other host namespace. */
function validateHostUsers(spec: PodSpec, field: string, errors: FieldError[]): void {
  if (spec.hostUsers !== false) return;
  const { hostNetwork, hostPID: HostPID, hostIPC: HostIPC } = spec;
  const text = "when `hostUsers` is false";
  for (const [name, shared] of Object.entries({ hostNetwork, HostPID, HostIPC })) {
    if (shared === true) errors.push(forbiddenField(`${field}.${name}`, text));
  }
  for (const [{ volumeDevices = [] }, at] of containersOf(spec, field)) {
    if (volumeDevices.length > 0) errors.push(forbiddenField(`${at}.volumeDevices`, text));
  }
}

/** Checks only the syntax of the name, not that the object exists. */
function validateReference(name: string | undefined, field: string, errors: FieldError[]): void {
  if (name === undefined || name === "") return;
  for (const text of isDns1123Subdomain(name, false)) errors.push(invalid(field, name, text));
}
