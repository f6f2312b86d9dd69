/** Validation of pod status updates (`ValidatePodStatusUpdate`). */
import { addInvalidErrors, forbiddenField, invalid } from "../../field-error";
import type { FieldError } from "../../field-error";
import { couldRestartAll, restartsAfter } from "../../objects/restarts";
import type { Container, ContainerStatus, Pod, PodCondition, PodSpec, PodStatus } from "../../types";
import { isDns1123Subdomain, isQualifiedName } from "../../validation/names";
import { immutable } from "../../validation/object-meta";
import { ipErrors, isIpv6, withoutKeptAddresses } from "../addresses";
import { validateClaimStatuses } from "./claim-statuses";
import { validateHealth } from "./health";

const typeIn = ({ type }: { readonly type?: string }): string => type ?? "";

export function validateStatus(next: Pod, prev: Pod): FieldError[] {
  const errors: FieldError[] = [];
  const { status: now } = next;
  const { status: before } = prev;
  validateGeneration(now, "status", errors);
  for (const [i, condition] of (now.conditions ?? []).entries()) {
    const type = typeIn(condition);
    addInvalidErrors(isQualifiedName(type), `status.conditions[${i}].Type`, type, errors);
    validateGeneration(condition, `status.conditions[${i}]`, errors);
  }
  const { nominatedNodeName: node = "" } = now;
  if (node !== "" && node !== before.nominatedNodeName) {
    const field = "status.nominatedNodeName";
    for (const text of isDns1123Subdomain(node, false)) errors.push(invalid(field, node, text));
    if (prev.spec.nodeName) {
      errors.push(forbiddenField(field, "may not be set on pods that are already bound to a node"));
    }
  }
  for (const [list, containers] of [
    ["containerStatuses", prev.spec.containers],
    ["initContainerStatuses", prev.spec.initContainers],
    ["ephemeralContainerStatuses", undefined],
  ] as const) {
    validateEnded(now[list], before[list], containers ?? [], prev.spec, `status.${list}`, errors);
    validateHealth(now[list], next.spec, `status.${list}`, errors);
  }
  if (before.qosClass !== undefined) immutable(now.qosClass, before.qosClass, "status.qosClass", errors);
  validateClaimStatuses(now, next.spec, errors);
  if (now.podIPs === before.podIPs && now.hostIPs === before.hostIPs) return errors;
  errors.push(...withoutKeptAddresses(addressErrors(now), () => addressErrors(before)));
  return errors;
}

function addressErrors({ podIP, podIPs = [], hostIP, hostIPs = [] }: PodStatus): FieldError[] {
  const errors: FieldError[] = [];
  validateIps(podIPs, "status.podIPs", errors);
  if (podIP !== undefined && podIPs.length > 0 && podIPs[0]?.ip !== podIP) {
    errors.push(invalid("status.podIPs", podIPs, "podIPs[0] must be equal to podIP"));
  }
  if (hostIPs.length > 0 && hostIP !== hostIPs[0]?.ip) {
    errors.push(invalid("status.hostIPs[0].ip", hostIPs[0]?.ip, "must be equal to `hostIP`"));
  }
  validateIps(hostIPs, "status.hostIPs", errors);
  return errors;
}

/** Validates `observedGeneration`. */
function validateGeneration(
  { observedGeneration: seen = 0 }: (PodStatus | PodCondition) & { readonly observedGeneration?: number },
  of: string,
  errors: FieldError[],
): void {
  if (seen < 0) errors.push(invalid(`${of}.observedGeneration`, seen, "must be a non-negative integer"));
}

/** A terminated container that cannot restart must remain terminated. */
function validateEnded(
  next: readonly ContainerStatus[] = [],
  prev: readonly ContainerStatus[] = [],
  containers: readonly Container[],
  spec: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  for (const [i, { name, state }] of prev.entries()) {
    const ended = state?.terminated;
    const now = ended === undefined ? undefined : next.find((status) => status.name === name);
    if (ended === undefined || now === undefined || now.state?.terminated !== undefined) continue;
    const container = containers.find((one) => one.name === name);
    if (container !== undefined && (restartsAfter(container, spec, ended.exitCode) || couldRestartAll(spec)))
      continue;
    errors.push(forbiddenField(`${field}[${i}].state`, "may not be transitioned to non-terminated state"));
  }
}

/** At most one address per IP family. */
function validateIps(list: readonly { readonly ip?: string }[], field: string, errors: FieldError[]): void {
  for (const [i, { ip = "" }] of list.entries()) {
    for (const text of ipErrors(ip)) errors.push(invalid(`${field}[${i}]`, ip, text));
  }
  if (list.length < 2 || new Set(list.map(({ ip = "" }) => isIpv6(ip))).size === list.length) return;
  errors.push(invalid(field, list, "may specify no more than one IP for each IP family"));
}
