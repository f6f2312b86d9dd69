/** Validation of ServiceCIDRs and IPAddresses (`pkg/apis/networking/validation`). */
import { addInvalidErrors, invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { ServiceCidr } from "../types";
import { isDns1123Subdomain, isPathSegment } from "../validation/names";
import { immutable } from "../validation/object-meta";
import { cidrErrors, strictAddressErrors } from "./addresses";

const FIELD = "spec.cidrs";

function validateRange({ spec: { cidrs = [] } }: ServiceCidr): FieldError[] {
  const errors: FieldError[] = [];
  if (cidrs.length === 0) return [required(FIELD, "at least one CIDR required")];
  if (cidrs.length > 2) return [invalid(FIELD, { cidrs }, "may only hold up to 2 values")];
  for (const [i, cidr] of cidrs.entries()) {
    const messages = cidr.includes("/") ? strictAddressErrors(cidr) : cidrErrors(cidr);
    addInvalidErrors(messages, `${FIELD}[${i}]`, cidr, errors);
  }
  if (errors.length === 0 && new Set(cidrs.map((cidr) => cidr.includes(":"))).size < cidrs.length) {
    const text = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64";
    errors.push(invalid(FIELD, cidrs, text));
  }
  return errors;
}

/** The only allowed change is adding a CIDR of the other IP family. */
function validateRangeUpdate(next: ServiceCidr, prev: ServiceCidr): FieldError[] {
  const errors: FieldError[] = [];
  const { cidrs: now = [] } = next.spec;
  const { cidrs: before = [] } = prev.spec;
  const grows = before.length === 1 && now.length === 2;
  if (!grows && now.length !== before.length) immutable(now, before, FIELD, errors);
  else for (const [i, cidr] of before.entries()) immutable(now[i], cidr, `${FIELD}[${i}]`, errors);
  return grows ? [...errors, ...validateRange(next)] : errors;
}

export const serviceCidr: LazyRules["serviceCidr"] = {
  validate: validateRange,
  validateUpdate: validateRangeUpdate,
};

export const ipAddress: LazyRules["ipAddress"] = {
  nameErrors: strictAddressErrors,
  validate({ spec: { parentRef } }) {
    const errors: FieldError[] = [];
    const field = "spec.parentRef";
    if (parentRef === undefined) return [required(field)];
    const { group, namespace } = parentRef;
    if (group) addInvalidErrors(isDns1123Subdomain(group, false), `${field}.group`, group, errors);
    for (const key of ["resource", "name"] as const) {
      const value = parentRef[key] ?? "";
      if (value === "") errors.push(required(`${field}.${key}`));
      else addInvalidErrors(isPathSegment(value, false), `${field}.${key}`, value, errors);
    }
    if (namespace) addInvalidErrors(isPathSegment(namespace, false), `${field}.namespace`, namespace, errors);
    return errors;
  },
};
