/** Defaults and validation of ResourceClaim specs (`pkg/apis/resource/{validation/validation,v1/defaults}.go`). */
import { duplicate, invalid, notSupported, required, type FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { DeviceSubRequest } from "../types";
import { isDns1123Label, isDns1123Subdomain } from "../validation/names";

const MODES = ["All", "ExactCount"];
const ONE_OF = "exactly one of `exactly` or `firstAvailable` is required";

function withCount<T extends DeviceSubRequest>(request: T): T {
  const { allocationMode = "ExactCount", count } = request;
  return { ...request, allocationMode, ...(allocationMode === "ExactCount" ? { count: count ?? 1 } : {}) };
}

function validateDevices(request: DeviceSubRequest, at: string, errors: FieldError[]): void {
  const { deviceClassName: name = "", allocationMode: mode = "", count = 0 } = request;
  if (name === "") errors.push(required(`${at}.deviceClassName`));
  else
    for (const text of isDns1123Subdomain(name, false))
      errors.push(invalid(`${at}.deviceClassName`, name, text));
  if (!MODES.includes(mode)) errors.push(notSupported(`${at}.allocationMode`, mode, MODES));
  else if (mode === "ExactCount" && count <= 0)
    errors.push(invalid(`${at}.count`, count, "must be greater than zero"));
  else if (mode === "All" && count !== 0)
    errors.push(invalid(`${at}.count`, count, "must not be specified when allocationMode is 'All'"));
}

function validateName(name: string, at: string, seen: Set<string>, errors: FieldError[]): void {
  if (name === "") errors.push(required(`${at}.name`));
  else for (const text of isDns1123Label(name, false)) errors.push(invalid(`${at}.name`, name, text));
  if (seen.has(name)) errors.push(duplicate(`${at}.name`, name));
  seen.add(name);
}

export const deviceClaim: LazyRules["deviceClaim"] = {
  defaults(claim) {
    const requests = claim.devices?.requests?.map((request) => ({
      ...request,
      ...(request.exactly === undefined ? {} : { exactly: withCount(request.exactly) }),
      ...(request.firstAvailable === undefined
        ? {}
        : { firstAvailable: request.firstAvailable.map(withCount) }),
    }));
    return requests === undefined ? claim : { ...claim, devices: { ...claim.devices, requests } };
  },
  validate({ devices: { requests = [] } = {} }, path) {
    const errors: FieldError[] = [];
    const names = new Set<string>();
    for (const [i, { name = "", exactly, firstAvailable = [] }] of requests.entries()) {
      const at = `${path}.devices.requests[${i}]`;
      validateName(name, at, names, errors);
      if (exactly === undefined && firstAvailable.length === 0) errors.push(required(at, ONE_OF));
      else if (exactly !== undefined && firstAvailable.length > 0)
        errors.push(invalid(at, null, `${ONE_OF}, but multiple fields are set`));
      else if (exactly !== undefined) validateDevices(exactly, `${at}.exactly`, errors);
      const alternatives = new Set<string>();
      for (const [j, request] of firstAvailable.entries()) {
        validateName(request.name ?? "", `${at}.firstAvailable[${j}]`, alternatives, errors);
        validateDevices(request, `${at}.firstAvailable[${j}]`, errors);
      }
    }
    return errors;
  },
};
