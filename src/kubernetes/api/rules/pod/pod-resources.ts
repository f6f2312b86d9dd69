/** Defaults and validation of pod-level resources and `resourceClaims`. */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import { compareQuantities } from "../../notation/quantity";
import { podAmounts } from "../../quota/usage";
import type { PodSpec } from "../../types";
import { isDns1123Label, isDns1123Subdomain } from "../../validation/names";
import { isHuge, validateResourceName, validateResources } from "../resources";

const OF_PODS = ["cpu", "memory"];

/** @returns the names of the claims */
export function validateClaims(spec: PodSpec, of: string, errors: FieldError[]): ReadonlySet<string> {
  const names = new Set<string>();
  for (const [i, claim] of (spec.resourceClaims ?? []).entries()) {
    const field = `${of}.resourceClaims[${i}]`;
    const { resourceClaimName, resourceClaimTemplateName } = claim;
    const name = claim.name ?? "";
    if (name === "") errors.push(required(`${field}.name`));
    else if (names.has(name)) errors.push(duplicate(`${field}.name`, name));
    else for (const text of isDns1123Label(name, false)) errors.push(invalid(`${field}.name`, name, text));
    if (name !== "") names.add(name);
    const sources = Object.entries({ resourceClaimName, resourceClaimTemplateName });
    const sourceCount = sources.filter(([, source]) => source !== undefined).length;
    if (sourceCount !== 1) {
      const shown = { Name: name, ResourceClaimName: resourceClaimName ?? null };
      const whole = { ...shown, ResourceClaimTemplateName: resourceClaimTemplateName ?? null };
      const text =
        sourceCount === 0
          ? "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"
          : "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified";
      errors.push(invalid(field, whole, text));
    }
    for (const [key, source] of sources) {
      if (source === undefined) continue;
      for (const text of isDns1123Subdomain(source, false)) {
        errors.push(invalid(`${field}.${key}`, source, text));
      }
    }
  }
  return names;
}

/**
 * With pod-level limits, requests default to the sum of the containers' requests, or else to the limits
 * (`defaultPodRequests`).
 */
export function withPodLevelRequests(spec: PodSpec): PodSpec {
  const { limits = {}, requests } = spec.resources ?? {};
  if (Object.keys(limits).length === 0) return spec;
  const { overhead: _overhead, ...own } = spec;
  const parts = Object.entries(podAmounts(own).requests).filter(([name]) => OF_PODS.includes(name));
  const podLimits = Object.entries(limits).filter(([name]) => OF_PODS.includes(name) || isHuge(name));
  const whole = { ...Object.fromEntries([...podLimits, ...parts]), ...requests };
  return { ...spec, resources: { ...spec.resources, requests: whole } };
}

/** Pod-level resources must cover those of the containers. */
export function validatePodResources(
  spec: PodSpec,
  claims: ReadonlySet<string>,
  of: string,
  errors: FieldError[],
): void {
  const { resources } = spec;
  const containers = spec.containers ?? [];
  if (resources === undefined) return;
  const field = `${of}.resources`;
  if (resources.claims !== undefined) {
    errors.push(forbiddenField(`${field}.claims`, "claims may not be set for Resources at pod-level"));
  }
  validateResources(resources, claims, field, errors, (name, at, found) => {
    if (!validateResourceName(name, at, found) || OF_PODS.includes(name) || isHuge(name)) return;
    found.push(notSupported(at, name, OF_PODS));
  });
  const parts = podAmounts({ ...spec, containers });
  for (const list of ["requests", "limits"] as const) {
    const whole = resources[list] ?? {};
    for (const [name, part] of Object.entries(parts[list])) {
      const amount = whole[name];
      if (amount === undefined || (list === "limits" && !isHuge(name))) continue;
      if (compareQuantities(part, amount) <= 0) continue;
      const text = `must be greater than or equal to aggregate container ${list} of ${part}`;
      errors.push(invalid(`${field}.${list}[${name}]`, amount, text));
    }
  }
  for (const [i, container] of containers.entries()) {
    for (const [name, limit] of Object.entries(container.resources?.limits ?? {})) {
      const podLimit = resources.limits?.[name];
      if (podLimit === undefined || compareQuantities(limit, podLimit) <= 0) continue;
      const text = `must be less than or equal to pod limits of ${podLimit}`;
      errors.push(invalid(`${field}.containers[${i}][${name}].limits`, limit, text));
    }
  }
}
