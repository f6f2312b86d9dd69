/** Validation of container and pod-level resources (`validateResourceRequirements`). */
import { compareText } from "../../../shared/text/compare";
import { duplicate, forbiddenField, invalid, notFoundField, required } from "../field-error";
import type { FieldError } from "../field-error";
import { compareQuantities, parseQuantity, quantityProblem } from "../notation/quantity";
import type { Container } from "../types";
import { isDns1123Label, isQualifiedName } from "../validation/names";
import { isStandardResource } from "../validation/quota-names";
import { validateQuantity } from "../validation/resources";

type Requirements = NonNullable<Container["resources"]>;
type Claims = readonly { readonly name?: string; readonly request?: string }[];
type ResourceRule = (name: string, field: string, errors: FieldError[]) => void;

const OF_CONTAINERS = new Set(["cpu", "memory", "ephemeral-storage"]);
const HUGE = "hugepages-";

/** Native resources are unprefixed or in the kubernetes.io domain. */
export const isNative = (name: string): boolean => !name.includes("/") || name.includes("kubernetes.io/");

/** Extended resources have another domain, and must be integers. */
export const isExtended = (name: string): boolean => !isNative(name) && !name.startsWith("requests.");

export const isHuge = (name: string): boolean => name.startsWith(HUGE);

/** @param claims the names in the pod's `resourceClaims` */
export function validateResources(
  resources: Requirements,
  claims: ReadonlySet<string>,
  field: string,
  errors: FieldError[],
  rule: ResourceRule = validateContainerResourceName,
): void {
  const { limits = {}, requests = {} } = resources;
  for (const [list, amounts] of Object.entries({ limits, requests })) {
    for (const [name, amount] of Object.entries(amounts)) {
      const at = `${field}.${list}[${name}]`;
      rule(name, at, errors);
      validateQuantity(amount, at, errors, isExtended(name));
      if (list === "requests") validateRequest(name, amount, limits[name], field, errors);
      if (isHuge(name) && !isMultiple(amount, name.slice(HUGE.length))) {
        errors.push(invalid(at, amount, `${amount} is not positive integer multiple of ${name}`));
      }
    }
  }
  const names = Object.keys({ ...limits, ...requests });
  if (names.some(isHuge) && !names.includes("cpu") && !names.includes("memory")) {
    errors.push(forbiddenField(field, "HugePages require cpu or memory"));
  }
  validateClaimNames(resources.claims ?? [], claims, `${field}.claims`, errors);
}

function validateRequest(
  name: string,
  amount: string,
  limit: string | undefined,
  field: string,
  errors: FieldError[],
): void {
  const isScarce = !isNative(name) || isHuge(name);
  if (limit === undefined) {
    if (!isScarce) return;
    errors.push(required(`${field}.limits`, "Limit must be set for non overcommitable resources"));
  } else if (quantityProblem(amount) === undefined && quantityProblem(limit) === undefined) {
    const order = compareQuantities(amount, limit);
    if (order === 0 || (order < 0 && !isScarce)) return;
    const bound = isScarce ? "equal to" : "less than or equal to";
    errors.push(invalid(`${field}.requests`, amount, `must be ${bound} ${name} limit of ${limit}`));
  }
}

/** Whether an amount is a multiple of the page size. */
function isMultiple(amount: string, page: string): boolean {
  if (quantityProblem(page) !== undefined || quantityProblem(amount) !== undefined) return false;
  const size = parseQuantity(page).nano;
  return size > 0n && size % 1_000_000_000n === 0n && parseQuantity(amount).nano % size === 0n;
}

export function validateContainerResourceName(name: string, field: string, errors: FieldError[]): void {
  validateResourceName(name, field, errors);
  if (!name.includes("/")) {
    if (OF_CONTAINERS.has(name) || isHuge(name)) return;
    errors.push(invalid(field, name, "must be a standard resource for containers"));
  } else if (!isNative(name) && (!isExtended(name) || isQualifiedName(`requests.${name}`).length > 0)) {
    errors.push(invalid(field, name, "doesn't follow extended resource name standard"));
  }
}

/** @returns whether the name is valid */
export function validateResourceName(name: string, field: string, errors: FieldError[]): boolean {
  const messages = [...isQualifiedName(name)];
  if (messages.length === 0 && !name.includes("/") && !isStandardResource(name)) {
    messages.push("must be a standard resource type or fully qualified");
  }
  for (const text of messages) errors.push(invalid(field, name, text));
  return messages.length === 0;
}

/** Claim and request references must be unique, and must exist in the pod. */
function validateClaimNames(
  list: Claims,
  claims: ReadonlySet<string>,
  field: string,
  errors: FieldError[],
): void {
  const seen = new Set<string>();
  for (const [i, { name = "", request = "" }] of list.entries()) {
    const at = `${field}[${i}]`;
    if (name === "") {
      errors.push(required(at));
      continue;
    }
    const key = request === "" ? name : `${name}/${request}`;
    if (request !== "" && !seen.has(name)) {
      for (const text of isDns1123Label(request, false)) errors.push(invalid(`${at}.request`, request, text));
    }
    if (seen.has(name)) errors.push(duplicate(at, name));
    else if (seen.has(key)) errors.push(duplicate(at, key));
    else if (request === "" && [...seen].some((other) => other.startsWith(`${name}/`))) {
      errors.push(duplicate(at, name));
    }
    seen.add(key);
    if (claims.has(name)) continue;
    const error = notFoundField(at, name);
    const known = claims.size === 0 ? " which is empty" : `: ${[...claims].sort(compareText).join(", ")}`;
    const message = `${error.message}: must be one of the names in pod.spec.resourceClaims${known}`;
    errors.push({ ...error, message });
  }
}
