import { invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { ResourceQuota } from "../types";
import { isStandardQuota, isWholeResource, validateQuotaResource } from "../validation/quota-names";
import { validateQuantity } from "../validation/resources";

const SCOPES = new Set([
  "BestEffort",
  "CrossNamespacePodAffinity",
  "NotBestEffort",
  "NotTerminating",
  "PriorityClass",
  "Terminating",
  "VolumeAttributesClass",
]);
/** Scopes that support all selector operators. */
const ANY_OPERATOR = new Set(["PriorityClass", "VolumeAttributesClass"]);
/** Mutually exclusive scopes. */
const CONFLICTS: readonly (readonly [string, string])[] = [
  ["BestEffort", "NotBestEffort"],
  ["Terminating", "NotTerminating"],
];
const COMPUTE = ["cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"];
/** The resources that each scope supports. */
const COUNTED: Readonly<Record<string, readonly string[]>> = {
  BestEffort: ["pods"],
  VolumeAttributesClass: ["persistentvolumeclaims", "requests.storage"],
};
const OF_PODS = ["pods", ...COMPUTE];

type Quantities = Readonly<Record<string, string>>;

function validateHard(hard: Quantities | undefined, field: string, errors: FieldError[]): void {
  for (const [name, text] of Object.entries(hard ?? {})) {
    validateQuotaResource(name, `${field}[${name}]`, errors);
    validateQuantity(text, `${field}[${name}]`, errors, isWholeResource(name));
  }
}

function validateScopes({ spec }: ResourceQuota, errors: FieldError[]): void {
  const { scopes = [], scopeSelector } = spec;
  validateList(spec, scopes, "spec.scopes", "spec.scopes", scopes, errors);
  if (scopeSelector === undefined) return;
  const field = "spec.scopeSelector.matchExpressions";
  const terms = scopeSelector.matchExpressions ?? [];
  for (const { scopeName, operator, values = [] } of terms) {
    if (!ANY_OPERATOR.has(scopeName) && SCOPES.has(scopeName) && operator !== "Exists") {
      const text =
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, " +
        "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
      errors.push(invalid(`${field}.operator`, operator, text));
    }
    if (operator === "In" || operator === "NotIn") {
      const text = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
      if (values.length === 0) errors.push(required(`${field}.values`, text));
    } else if (operator === "Exists" || operator === "DoesNotExist") {
      const text = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
      if (values.length > 0) errors.push(invalid(`${field}.values`, values, text));
    } else errors.push(invalid(`${field}.operator`, operator, "not a valid selector operator"));
  }
  const names = terms.map(({ scopeName }) => scopeName);
  validateList(spec, names, field, `${field}.scopeName`, scopeSelector, errors);
}

/** Scopes must be known, compatible, and applicable to the quota's resources. */
function validateList(
  { hard = {}, scopes: shown }: ResourceQuota["spec"],
  scopes: readonly string[],
  field: string,
  name: string,
  whole: unknown,
  errors: FieldError[],
): void {
  for (const scope of scopes) {
    if (!SCOPES.has(scope)) {
      errors.push(invalid(name, name === field ? whole : scope, "unsupported scope"));
      continue;
    }
    for (const resource of Object.keys(hard)) {
      if (!isStandardQuota(resource) || (COUNTED[scope] ?? OF_PODS).includes(resource)) continue;
      errors.push(invalid(field, whole, "unsupported scope applied to resource"));
    }
  }
  for (const [a, b] of CONFLICTS) {
    if (scopes.includes(a) && scopes.includes(b)) {
      errors.push(invalid(field, shown ?? null, "conflicting scopes"));
    }
  }
}

function validate(quota: ResourceQuota): FieldError[] {
  const errors: FieldError[] = [];
  validateHard(quota.spec.hard, "spec.hard", errors);
  validateScopes(quota, errors);
  return errors;
}

export const resourceQuota: LazyRules["resourceQuota"] = {
  validate,
  validateUpdate(next, prev) {
    const errors = validate(next);
    const before = prev.spec.scopes ?? [];
    const after = next.spec.scopes ?? [];
    if (before.length !== after.length || before.some((scope) => !after.includes(scope))) {
      errors.push(invalid("spec.scopes", after, "field is immutable"));
    }
    return errors;
  },
  validateStatusUpdate({ status }) {
    const errors: FieldError[] = [];
    validateHard(status.hard, "status.hard", errors);
    validateHard(status.used, "status.used", errors);
    return errors;
  },
};
