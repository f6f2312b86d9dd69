/** Validation of a pod's ResourceClaim statuses, including the claim for extended resources. */
import { addInvalidErrors, duplicate, invalid, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { PodSpec, PodStatus } from "../../types";
import { isDns1123Label, isDns1123Subdomain } from "../../validation/names";

interface Mapping {
  readonly containerName?: string;
  readonly resourceName?: string;
  readonly requestName?: string;
}

/** Adds fields missing from `kubernetes-types`. */
type Status = PodStatus & {
  readonly extendedResourceClaimStatus?: {
    readonly resourceClaimName?: string;
    readonly requestMappings?: readonly Mapping[];
  };
};

export function validateClaimStatuses(
  { resourceClaimStatuses: list = [], extendedResourceClaimStatus: extended }: Status,
  spec: PodSpec,
  errors: FieldError[],
): void {
  const { resourceClaims = [] } = spec;
  const seen = new Set<string>();
  for (const [i, { name, resourceClaimName }] of list.entries()) {
    const field = `status.resourceClaimStatuses[${i}].name`;
    if (!resourceClaims.some((claim) => claim.name === name))
      errors.push(invalid(field, name, "must match the name of an entry in `spec.resourceClaims`"));
    if (seen.has(name)) errors.push(duplicate(field, name));
    seen.add(name);
    if (resourceClaimName !== undefined)
      addInvalidErrors(isDns1123Subdomain(resourceClaimName, false), field, resourceClaimName, errors);
  }
  if (extended === undefined) return;
  const field = "status.extendedResourceClaimStatus";
  const { requestMappings = [], resourceClaimName: claim = "" } = extended;
  if (requestMappings.length === 0)
    errors.push(required(`${field}.requestMappings`, "at least one request mapping is required"));
  validateMappings(requestMappings, spec, field, errors);
  if (claim === "") errors.push(required(`${field}.resourceClaimName`));
  else addInvalidErrors(isDns1123Subdomain(claim, false), `${field}.resourceClaimName`, claim, errors);
}

function validateMappings(
  list: readonly Mapping[],
  { initContainers = [], containers }: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  const seen = new Set<string>();
  for (const [i, mapping] of list.entries()) {
    const at = `${field}.requestMappings[${i}]`;
    const { containerName = "", resourceName = "", requestName = "" } = mapping;
    const container = [...containers, ...initContainers].find(({ name }) => name === containerName);
    const entry = "must match the name of an entry in spec.initContainers.name or spec.containers.name";
    const requested =
      "must match the extended resource name of an entry in spec.initContainers.resources.requests " +
      "or spec.containers.resources.requests";
    if (container === undefined) errors.push(invalid(`${at}.containerName`, containerName, entry));
    else if (container.resources?.requests?.[resourceName] === undefined)
      errors.push(invalid(`${at}.resourceName`, resourceName, requested));
    addInvalidErrors(isDns1123Label(requestName, false), `${field}.requestName`, requestName, errors);
    const key = [containerName, resourceName, requestName].join(" ");
    if (seen.has(key)) {
      errors.push(
        duplicate(`${at}.containerName`, containerName),
        duplicate(`${at}.resourceName`, resourceName),
        duplicate(`${at}.requestName`, requestName),
      );
    }
    seen.add(key);
  }
}
