/**
 * Resource names in ResourceQuotas and LimitRanges (`pkg/apis/core/helper/helpers.go`,
 * `pkg/apis/core/validation/validation.go`).
 */
import { invalid } from "../field-error";
import type { FieldError } from "../field-error";
import { isQualifiedName } from "./names";

/** Resources that must be integers. */
const WHOLE = new Set([
  "pods",
  "resourcequotas",
  "services",
  "replicationcontrollers",
  "secrets",
  "persistentvolumeclaims",
  "configmaps",
  "services.nodeports",
  "services.loadbalancers",
]);

/** Unprefixed resource names allowed in a quota. */
const STANDARD_QUOTA = new Set([
  ...WHOLE,
  "cpu",
  "memory",
  "ephemeral-storage",
  "requests.cpu",
  "requests.memory",
  "requests.storage",
  "requests.ephemeral-storage",
  "limits.cpu",
  "limits.memory",
  "limits.ephemeral-storage",
]);
const STANDARD = new Set([...STANDARD_QUOTA, "storage"]);

/** Whether a name is a standard unprefixed resource. */
export function isStandardResource(name: string): boolean {
  return STANDARD.has(name) || /^(requests\.)?hugepages-/.test(name);
}

export function isStandardQuota(name: string): boolean {
  return STANDARD_QUOTA.has(name) || /^(requests\.)?hugepages-/.test(name);
}

export function isWholeResource(name: string): boolean {
  return WHOLE.has(name) || name.startsWith("count/");
}

/** Validates a resource name in a quota's `spec.hard`. */
export function validateQuotaResource(name: string, field: string, errors: FieldError[]): void {
  validateName(name, STANDARD_QUOTA, field, "must be a standard resource for quota", errors);
}

/** Validates a resource name in a LimitRange. */
export function validateLimitResource(name: string, type: string, field: string, errors: FieldError[]): void {
  if (type === "Pod" || type === "Container") {
    const names = new Set(["cpu", "memory", "ephemeral-storage"]);
    validateName(name, names, field, "must be a standard resource for containers", errors);
  } else validateName(name, STANDARD, field, "must be a standard resource type or fully qualified", errors);
}

function validateName(
  name: string,
  known: ReadonlySet<string>,
  field: string,
  message: string,
  errors: FieldError[],
): void {
  const messages = isQualifiedName(name);
  for (const text of messages) errors.push(invalid(field, name, text));
  if (messages.length > 0 || name.includes("/") || name.includes("hugepages-") || known.has(name)) return;
  errors.push(invalid(field, name, message));
}
