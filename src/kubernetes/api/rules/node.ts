/** Validation of a Node's status and pod CIDRs (`ValidateNode`). */
import { addInvalidErrors, duplicate, invalid } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { Node } from "../types";
import { isWholeResource } from "../validation/quota-names";
import { validateQuantity } from "../validation/resources";
import { cidrErrors } from "./addresses";
import { isExtended } from "./resources";

/** Adds fields missing from `kubernetes-types`. */
interface ReportedStatus extends NonNullable<Node["status"]> {
  readonly declaredFeatures?: readonly string[];
}
interface NodeInfo extends Partial<NonNullable<Node["status"]["nodeInfo"]>> {
  readonly swap?: { readonly capacity?: number };
}

const NAME_MAX = 253;

function validateAlways({ status }: Node): FieldError[] {
  const errors: FieldError[] = [];
  for (const key of ["capacity", "allocatable"] as const) {
    for (const [name, amount] of Object.entries(status[key] ?? {})) {
      validateQuantity(amount, `status.${key}.${name}`, errors, isExtended(name) || isWholeResource(name));
    }
  }
  const { declaredFeatures = [] }: ReportedStatus = status;
  validateFeatures(declaredFeatures, errors);
  return errors;
}

/** Declared features must be sorted and unique. */
function validateFeatures(features: readonly string[], errors: FieldError[]): void {
  for (const [i, name] of features.entries()) {
    const at = `status.declaredFeatures[${i}]`;
    const before = features[i - 1] ?? "";
    if (name === before) errors.push(duplicate(at, name));
    else if (name < before) errors.push(invalid(at, name, "list must be sorted alphabetically"));
    addInvalidErrors(featureNameErrors(name), at, name, errors);
  }
}

function featureNameErrors(name: string): readonly string[] {
  const text = `invalid feature name ${JSON.stringify(name)}: must`;
  if (name.length > NAME_MAX) return [`${text} be no more than ${NAME_MAX} characters`];
  if (/^([A-Z][A-Za-z0-9]*)(\/[A-Za-z0-9]+)*$/.test(name)) return [];
  return [
    `${text} start with an UpperCamelCase segment, with subsequent segments separated by '/' ` +
      "(e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes",
  ];
}

/** Validates swap capacity and pod CIDRs (at most one per IP family). */
function validate({ spec, status }: Node): FieldError[] {
  const { podCIDRs = [] } = spec;
  const errors: FieldError[] = [];
  const { swap: { capacity = 1 } = {} }: NodeInfo = status.nodeInfo ?? {};
  if (capacity <= 0) {
    errors.push(invalid("metadata.nodeSwapStatus.capacity", capacity, "must be greater than zero"));
  }
  const field = "spec.podCIDRs";
  for (const [i, cidr] of podCIDRs.entries()) {
    for (const text of cidrErrors(cidr)) errors.push(invalid(`${field}[${i}]`, cidr, text));
  }
  const families = new Set(podCIDRs.map((cidr) => cidr.includes(":")));
  if (families.size < podCIDRs.length) {
    errors.push(invalid(field, podCIDRs, "may specify no more than one CIDR for each IP family"));
  }
  return errors;
}

export const node: LazyRules["node"] = { validate, validateAlways };
