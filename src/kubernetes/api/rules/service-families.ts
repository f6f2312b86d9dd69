/**
 * Validation of a Service's cluster IPs and IP families (`ValidateServiceClusterIPsRelatedFields`), and the limits
 * of an IPv4-only cluster (`pkg/registry/core/service/storage/alloc.go` initIPFamilyFields).
 */
import { duplicate, invalid, notSupported } from "../field-error";
import type { FieldError } from "../field-error";
import type { Service } from "../types";
import { ipErrors, isIpv6 } from "./addresses";

type Spec = Service["spec"];

const FAMILIES: readonly string[] = ["IPv4", "IPv6"];
const FAMILY_POLICIES: readonly string[] = ["PreferDualStack", "RequireDualStack", "SingleStack"];

/** Returns clusterIPs, falling back to clusterIP. */
export function clusterIpsOf({ clusterIP, clusterIPs = [] }: Spec): readonly string[] {
  return clusterIPs.length === 0 && clusterIP ? [clusterIP] : clusterIPs;
}

export function validateFamilies(spec: Spec): FieldError[] {
  const errors: FieldError[] = [];
  if (spec.type !== "ExternalName") validateForm(spec, errors);
  return errors;
}

/** Existing IPs and families are immutable. A second one may be added, or removed if `ipFamilyPolicy` allows. */
export function validateFamiliesUpdate(next: Spec, prev: Spec): FieldError[] {
  const errors: FieldError[] = [];
  if (next.type === "ExternalName" || prev.type === "ExternalName") return errors;
  const [now, before] = [clusterIpsOf(next), clusterIpsOf(prev)];
  const isFree = now[0] === "None";
  if (!isFree || before[0] !== "None") validateKept(now, before, next, "clusterIP", errors);
  if (isFree || before[0] === "None") return errors;
  validateKept(next.ipFamilies ?? [], prev.ipFamilies ?? [], next, "ipFamily", errors);
  return errors;
}

function validateKept(
  now: readonly string[],
  before: readonly string[],
  { ipFamilyPolicy: policy }: Spec,
  what: "clusterIP" | "ipFamily",
  errors: FieldError[],
): void {
  const field = what === "clusterIP" ? "spec.clusterIPs" : "spec.ipFamilies";
  if (before.length > 0 && now.length === 0) {
    errors.push(invalid(`${field}[0]`, now, `primary ${what} can not be unset`));
    return;
  }
  for (const [i, one] of before.entries()) {
    if (now[i] !== one && (i === 0 || now.length === before.length))
      errors.push(invalid(`${field}[${i}]`, now, "may not change once set"));
  }
  if (now.length === 1 && before.length > 1 && policy !== "SingleStack") {
    const text = `must be set to 'SingleStack' when releasing the secondary ${what}`;
    errors.push(invalid("spec.ipFamilyPolicy", policy, text));
  }
}

function validateForm(spec: Spec, errors: FieldError[]): void {
  const { clusterIP = "", ipFamilies = [], ipFamilyPolicy: policy } = spec;
  const ips = clusterIpsOf(spec);
  if (clusterIP !== "" && ips[0] !== clusterIP) {
    errors.push(invalid("spec.clusterIPs", ips, "first value must match `clusterIP`"));
  } else if (clusterIP === "" && ips.length > 0) {
    errors.push(invalid("spec.clusterIPs", ips, "must be empty when `clusterIP` is not specified"));
  }
  for (const [i, family] of ipFamilies.entries()) {
    if (!FAMILIES.includes(family)) errors.push(notSupported(`spec.ipFamilies[${i}]`, family, FAMILIES));
    if (ipFamilies.indexOf(family) < i) errors.push(duplicate(`spec.ipFamilies[${i}]`, family));
  }
  if (policy !== undefined && !FAMILY_POLICIES.includes(policy)) {
    errors.push(notSupported("spec.ipFamilyPolicy", policy, FAMILY_POLICIES));
  }
  if (validateIps(ips, errors)) validateMatch(ips, ipFamilies, errors);
}

/** @returns whether the list is all valid IPs, or just `None` */
function validateIps(ips: readonly string[], errors: FieldError[]): boolean {
  let valid = true;
  for (const [i, ip] of ips.entries()) {
    if (i === 0 && ip === "None") {
      if (ips.length === 1) continue;
      errors.push(invalid("spec.clusterIPs", ips, "'None' must be the first and only value"));
      valid = false;
      continue;
    }
    for (const text of ipErrors(ip)) {
      errors.push(invalid(`spec.clusterIPs[${i}]`, ip, text));
      valid = false;
    }
  }
  if (ips.length > 2) errors.push(invalid("spec.clusterIPs", ips, "may only hold up to 2 values"));
  return valid;
}

function validateMatch(ips: readonly string[], families: readonly string[], errors: FieldError[]): void {
  if (ips.length > 1 && new Set(ips.map(isIpv6)).size < 2) {
    errors.push(invalid("spec.clusterIPs", ips, "may specify no more than one IP for each IP family"));
  }
  for (const [i, ip] of ips.entries()) {
    const family = families[i];
    if (ip === "None" || family === undefined || !FAMILIES.includes(family)) continue;
    if (isIpv6(ip) === (family === "IPv6")) continue;
    const text = `expected an ${family} value as indicated by \`ipFamilies[${i}]\``;
    errors.push(invalid(`spec.clusterIPs[${i}]`, ip, text));
  }
}

/** Rejects Services for which this cluster cannot allocate an address. */
export function validateSupport({ spec }: Service): FieldError[] {
  const errors: FieldError[] = [];
  if (spec.type === "ExternalName") return errors;
  const { ipFamilies = [], selector = {} } = spec;
  const ips = clusterIpsOf(spec);
  // A headless Service without a selector may have endpoints of either IP family.
  const isFree = spec.clusterIP === "None" && Object.keys(selector).length === 0;
  const policy = spec.ipFamilyPolicy ?? (isFree ? "RequireDualStack" : "SingleStack");
  for (const [list, what] of [
    [ips, "cluster IPs"],
    [ipFamilies, "IP families"],
  ] as const) {
    if (policy !== "SingleStack" || list.length < 2) continue;
    const text = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`;
    errors.push(invalid("spec.ipFamilyPolicy", policy, text));
  }
  for (const [i, ip] of ips.entries()) {
    if (i < ipFamilies.length || !isIpv6(ip)) continue;
    errors.push(invalid(`spec.clusterIPs[${i}]`, ips, "IPv6 is not configured on this cluster"));
  }
  if (errors.length > 0 || isFree) return errors;
  if (policy === "RequireDualStack") {
    const text = "this cluster is not configured for dual-stack services";
    errors.push(invalid("spec.ipFamilyPolicy", policy, text));
  }
  for (const [i, family] of ipFamilies.entries()) {
    if (family !== "IPv4")
      errors.push(invalid(`spec.ipFamilies[${i}]`, family, "not configured on this cluster"));
  }
  return errors;
}
