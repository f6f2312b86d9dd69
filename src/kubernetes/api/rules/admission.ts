/**
 * Defaults and validation of admission webhooks and policies
 * (`pkg/apis/admissionregistration/{validation/validation,v1/defaults}.go`).
 */
import { cel } from "../cel/slot";
import {
  addInvalidErrors,
  duplicate,
  forbiddenField,
  invalid,
  notSupported,
  required,
  tooMany,
  type FieldError,
} from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicy,
  WebhookConfiguration,
} from "../types";
import { isDns1035Label, isDns1123Subdomain, isPathSegment, isQualifiedName } from "../validation/names";
import { validateLabelSelector } from "../validation/scheduling";
import { validateWebhookClient } from "./webhook-client";

type Webhook = NonNullable<WebhookConfiguration["webhooks"]>[number];
/** The embedded rule fields, which `kubernetes-types` lacks. */
interface Rule {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
}
/** Variables available to policy expressions. `params` is added only with a paramKind. */
const NAMES = ["object", "oldObject", "request", "namespaceObject", "authorizer"];
/** Fields common to validating and mutating policies. */
type Policy = Omit<MutatingAdmissionPolicy["spec"], "mutations" | "reinvocationPolicy">;
type Validation = NonNullable<ValidatingAdmissionPolicy["spec"]["validations"]>[number];
type ParamRef = NonNullable<MutatingAdmissionPolicyBinding["spec"]["paramRef"]>;
type Annotations = readonly { readonly key?: string; readonly valueExpression?: string }[];
interface Expression {
  readonly name?: string;
  readonly expression?: string;
}

const OPERATIONS = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"];
const SCOPES = ["*", "Cluster", "Namespaced"];
const REVIEW_VERSIONS = ["v1", "v1beta1"];
const FAILURE_POLICIES = ["Fail", "Ignore"];
const MATCH_POLICIES = ["Equivalent", "Exact"];
const SIDE_EFFECTS = ["None", "NoneOnDryRun"];
const REINVOCATIONS = ["IfNeeded", "Never"];
const REASONS = ["Forbidden", "Invalid", "RequestEntityTooLarge", "Unauthorized"];
const CONDITIONS_MAX = 64;
const ANNOTATIONS_MAX = 20;
const EXPRESSION_MAX = 5120;
/** CEL reserved words, which are invalid as variable names. */
const RESERVED = (
  "true false null in as break const continue else for function if import let loop package namespace return var " +
  "void while"
).split(" ");
const ACTIONS = ["Audit", "Deny", "Warn"];

const withScope = <T extends object>(rule: T): T => ({ scope: "*", ...rule });

export const webhooks: LazyRules["webhooks"] = {
  defaults(config) {
    if (config.webhooks === undefined) return config;
    const isMutating = config.kind.startsWith("Mutating");
    return {
      ...config,
      webhooks: config.webhooks.map((webhook): Webhook => {
        const { clientConfig, rules } = webhook;
        const service = clientConfig?.service;
        return {
          failurePolicy: "Fail",
          matchPolicy: "Equivalent",
          namespaceSelector: {},
          objectSelector: {},
          ...(isMutating ? { reinvocationPolicy: "Never" } : {}),
          timeoutSeconds: 10,
          ...webhook,
          ...(service === undefined
            ? {}
            : { clientConfig: { ...clientConfig, service: { port: 443, ...service } } }),
          ...(rules === undefined ? {} : { rules: rules.map(withScope) }),
        };
      }),
    };
  },
  validate({ webhooks: list = [] }) {
    const errors: FieldError[] = [];
    const seen = new Set<string>();
    for (const [i, webhook] of list.entries()) {
      const at = `webhooks[${i}]`;
      validateWebhook(webhook, at, errors);
      if (seen.has(webhook.name)) errors.push(duplicate(`${at}.name`, webhook.name));
      seen.add(webhook.name);
    }
    return errors;
  },
};

function validateWebhook(webhook: Webhook, at: string, errors: FieldError[]): void {
  const { timeoutSeconds: timeout = 10, sideEffects } = webhook;
  validateFullName(webhook.name ?? "", `${at}.name`, errors);
  validateReviewVersions(webhook.admissionReviewVersions ?? [], `${at}.admissionReviewVersions`, errors);
  for (const [j, rule] of (webhook.rules ?? []).entries())
    validateRule(rule as Rule, `${at}.rules[${j}]`, errors);
  oneOf(webhook.failurePolicy, FAILURE_POLICIES, `${at}.failurePolicy`, errors);
  oneOf(webhook.matchPolicy, MATCH_POLICIES, `${at}.matchPolicy`, errors);
  if (sideEffects === undefined)
    errors.push(required(`${at}.sideEffects`, `must specify one of ${SIDE_EFFECTS.join(", ")}`));
  else oneOf(sideEffects, SIDE_EFFECTS, `${at}.sideEffects`, errors);
  if (timeout < 1 || timeout > 30) {
    const text = "the timeout value must be between 1 and 30 seconds";
    errors.push(invalid(`${at}.timeoutSeconds`, timeout, text));
  }
  validateSelectors(webhook, at, errors);
  oneOf(webhook.reinvocationPolicy, REINVOCATIONS, `${at}.reinvocationPolicy`, errors);
  validateWebhookClient(webhook.clientConfig, `${at}.clientConfig`, errors);
  validateConditions(webhook.matchConditions ?? [], `${at}.matchConditions`, errors);
  for (const [j, { expression }] of (webhook.matchConditions ?? []).entries())
    validateLeniently(expression, NAMES, `${at}.matchConditions[${j}].expression`, errors);
}

function validateFullName(name: string, field: string, errors: FieldError[]): void {
  if (name === "") {
    errors.push(required(field));
    return;
  }
  for (const text of isDns1123Subdomain(name, false)) errors.push(invalid(field, name, text));
  if (name.split(".").length < 3)
    errors.push(invalid(field, name, "should be a domain with at least three segments separated by dots"));
}

function validateReviewVersions(versions: readonly string[], field: string, errors: FieldError[]): void {
  const known = REVIEW_VERSIONS.join(", ");
  for (const [i, version] of versions.entries()) {
    const texts = versions.indexOf(version) < i ? ["duplicate version"] : isDns1035Label(version, false);
    addInvalidErrors(texts, `${field}[${i}]`, version, errors);
  }
  if (versions.length === 0) errors.push(required(field, `must specify one of ${known}`));
  else if (!versions.some((version) => REVIEW_VERSIONS.includes(version)))
    errors.push(invalid(field, versions, `must include at least one of ${known}`));
}

function oneOf(
  value: string | undefined,
  known: readonly string[],
  field: string,
  errors: FieldError[],
): void {
  if (value !== undefined && !known.includes(value)) errors.push(notSupported(field, value, known));
}

function validateSelectors(
  { namespaceSelector, objectSelector }: Pick<Webhook, "namespaceSelector" | "objectSelector">,
  at: string,
  errors: FieldError[],
): void {
  if (namespaceSelector !== undefined)
    validateLabelSelector(namespaceSelector, `${at}.namespaceSelector`, errors);
  if (objectSelector !== undefined) validateLabelSelector(objectSelector, `${at}.objectSelector`, errors);
}

function validateRule(rule: Rule, at: string, errors: FieldError[]): void {
  const lists = [
    ["operations", "operations"],
    ["apiGroups", "API groups"],
    ["apiVersions", "API versions"],
    ["resources", "resources"],
  ] as const;
  for (const [field, what] of lists) {
    const values: readonly string[] = rule[field] ?? [];
    if (values.length === 0) errors.push(required(`${at}.${field}`));
    else if (field !== "resources" && values.length > 1 && values.includes("*")) {
      const text = `if '*' is present, must not specify other ${what}`;
      errors.push(invalid(`${at}.${field}`, values, text));
    }
  }
  for (const field of ["apiVersions", "resources"] as const) {
    for (const [i, value] of (rule[field] ?? []).entries())
      if (value === "") errors.push(required(`${at}.${field}[${i}]`));
  }
  for (const [i, operation] of (rule.operations ?? []).entries())
    oneOf(operation, OPERATIONS, `${at}.operations[${i}]`, errors);
  oneOf(rule.scope, SCOPES, `${at}.scope`, errors);
}

function validateConditions(conditions: readonly Expression[], at: string, errors: FieldError[]): void {
  if (conditions.length > CONDITIONS_MAX) errors.push(tooMany(at, conditions.length, CONDITIONS_MAX));
  for (const [i, { name = "", expression = "" }] of conditions.entries()) {
    if (expression.trim() === "") errors.push(required(`${at}[${i}].expression`));
    if (name === "") errors.push(required(`${at}[${i}].name`));
    else addInvalidErrors(isQualifiedName(name), `${at}[${i}].name`, name, errors);
    const first = conditions.findIndex((condition) => condition.name === name);
    if (name !== "" && first < i) errors.push(duplicate(`${at}[${i}].name`, name));
  }
}

/** Validates a policy's match criteria. */
function validateMatch(
  match: NonNullable<Policy["matchConstraints"]>,
  at: string,
  errors: FieldError[],
): void {
  oneOf(match.matchPolicy, MATCH_POLICIES, `${at}.matchPolicy`, errors);
  validateSelectors(match, at, errors);
  for (const key of ["resourceRules", "excludeResourceRules"] as const) {
    for (const [i, rule] of (match[key] ?? []).entries()) {
      const { resourceNames = [] } = rule;
      for (const [j, name] of resourceNames.entries()) {
        const field = `${at}.${key}[${i}].resourceNames[${j}]`;
        addInvalidErrors(isPathSegment(name, false), field, name, errors);
        if (resourceNames.indexOf(name) < j) errors.push(duplicate(field, name));
      }
      validateRule(rule as Rule, `${at}.${key}[${i}]`, errors);
    }
  }
}

function validateParamKind({ apiVersion = "", kind = "" }: NonNullable<Policy["paramKind"]>): FieldError[] {
  const errors: FieldError[] = [];
  const at = "spec.paramKind";
  const parts = apiVersion.split("/");
  if (apiVersion === "") errors.push(required(`${at}.apiVersion`));
  else if (parts.length > 2) {
    errors.push(invalid(`${at}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  } else {
    const [group = "", version = ""] = parts.length === 1 ? ["", apiVersion] : parts;
    if (group !== "") addInvalidErrors(isDns1123Subdomain(group, false), `${at}.apiVersion`, group, errors);
    if (version === "") errors.push(invalid(`${at}.apiVersion`, apiVersion, "version must be specified"));
    else addInvalidErrors(isDns1035Label(version, false), `${at}.apiVersion`, version, errors);
  }
  if (kind === "") errors.push(required(`${at}.kind`));
  else {
    const texts = isDns1035Label(kind.toLowerCase(), false);
    const text = "may have mixed case, but should otherwise match: ";
    addInvalidErrors(texts.length > 0 ? [text + texts.join(",")] : [], `${at}.kind`, kind, errors);
  }
  return errors;
}

function validateVariables(variables: readonly Expression[], errors: FieldError[]): void {
  for (const [i, { name = "", expression = "" }] of variables.entries()) {
    const at = `spec.variables[${i}]`;
    if (name.trim() === "") errors.push(required(`${at}.name`, "name is not specified"));
    else if (!/^[_a-zA-Z]\w*$/.test(name) || RESERVED.includes(name)) {
      errors.push(invalid(`${at}.name`, name, "must be a valid CEL identifier"));
    }
    if (expression.trim() === "") errors.push(required(`${at}.expression`, "expression is not specified"));
  }
}

function validateValidation(
  { expression = "", message = "", messageExpression = "", reason }: Partial<Validation>,
  at: string,
  errors: FieldError[],
): void {
  if (expression.trim() === "") errors.push(required(`${at}.expression`, "expression is not specified"));
  for (const [key, text] of Object.entries({ messageExpression, message })) {
    if (text !== "" && text.trim() === "") {
      errors.push(invalid(`${at}.${key}`, text, "must be non-empty if specified"));
    }
  }
  if (/[\n\r]/.test(message.trim())) {
    errors.push(invalid(`${at}.message`, message, "must not contain line breaks"));
  }
  oneOf(reason, REASONS, `${at}.reason`, errors);
}

/** Checks that an expression compiles with these variables. */
function validateExpression(
  text: string | undefined,
  names: readonly string[],
  field: string,
  errors: FieldError[],
): void {
  const problem = (text ?? "").trim() === "" ? undefined : cel.get().problem(text ?? "", names);
  if (problem !== undefined) errors.push(invalid(field, text, problem));
}

/** Like `validateExpression`, but allows unknown functions, because a real server has more. */
function validateLeniently(text = "", names: readonly string[], field: string, errors: FieldError[]): void {
  const unknown = /undeclared reference to '(\w+)'/.exec(cel.get().problem(text, names) ?? "")?.[1];
  if (unknown === undefined || !text.includes(`${unknown}(`)) validateExpression(text, names, field, errors);
}

function validateAnnotations(name: string, list: Annotations, errors: FieldError[]): void {
  const field = "spec.auditAnnotations";
  if (list.length > ANNOTATIONS_MAX) {
    errors.push(invalid(field, list, `must not have more than ${ANNOTATIONS_MAX} auditAnnotations`));
  }
  for (const [i, { key = "", valueExpression = "" }] of list.entries()) {
    const at = `${field}[${i}]`;
    addInvalidErrors(isQualifiedName(`${name}/${key}`), `${at}.key`, `${name}/${key}`, errors);
    const { length } = valueExpression.trim();
    if (length === 0 || length > EXPRESSION_MAX) {
      const text =
        length === 0
          ? "valueExpression is not specified"
          : `must not exceed ${EXPRESSION_MAX} bytes in length`;
      errors.push(required(`${at}.valueExpression`, text));
    }
    if (list.findIndex((other) => (other.key ?? "") === key) < i) errors.push(duplicate(`${at}.key`, key));
  }
}

const withMatchDefaults = (match: Policy["matchConstraints"]): NonNullable<Policy["matchConstraints"]> => ({
  matchPolicy: "Equivalent",
  namespaceSelector: {},
  objectSelector: {},
  ...match,
  ...(match?.resourceRules === undefined ? {} : { resourceRules: match.resourceRules.map(withScope) }),
});

function withPolicyDefaults<T extends { spec: Policy }>(obj: T): T {
  const { matchConstraints } = obj.spec;
  const spec = { failurePolicy: "Fail", ...obj.spec };
  if (matchConstraints !== undefined) spec.matchConstraints = withMatchDefaults(matchConstraints);
  return { ...obj, spec };
}

function validatePolicy(spec: Policy): FieldError[] {
  const errors: FieldError[] = [];
  const { paramKind, matchConstraints, variables = [], matchConditions = [] } = spec;
  const names = [...NAMES, ...(paramKind === undefined ? [] : ["params"])];
  for (const [i, { expression }] of variables.entries())
    validateExpression(expression, [...names, "variables"], `spec.variables[${i}].expression`, errors);
  for (const [i, { expression }] of matchConditions.entries())
    validateExpression(expression, names, `spec.matchConditions[${i}].expression`, errors);
  oneOf(spec.failurePolicy, FAILURE_POLICIES, "spec.failurePolicy", errors);
  if (paramKind !== undefined) errors.push(...validateParamKind(paramKind));
  if (matchConstraints === undefined) errors.push(required("spec.matchConstraints"));
  else {
    validateMatch(matchConstraints, "spec.matchConstraints", errors);
    const { resourceRules = [] } = matchConstraints;
    if (resourceRules.length === 0) errors.push(required("spec.matchConstraints.resourceRules"));
  }
  validateConditions(matchConditions, "spec.matchConditions", errors);
  validateVariables(variables, errors);
  return errors;
}

export const policy: LazyRules["policy"] = {
  defaults: withPolicyDefaults,
  validate({ metadata, spec }) {
    const errors = validatePolicy(spec);
    const { validations = [], auditAnnotations = [] } = spec;
    if (validations.length === 0 && auditAnnotations.length === 0) {
      const text = "validations or auditAnnotations must contain at least one item";
      errors.push(required("spec.validations", text), required("spec.auditAnnotations", text));
    }
    const names = [...NAMES, "variables", ...(spec.paramKind === undefined ? [] : ["params"])];
    for (const [i, validation] of validations.entries()) {
      validateValidation(validation, `spec.validations[${i}]`, errors);
      validateExpression(validation.expression, names, `spec.validations[${i}].expression`, errors);
      validateLeniently(
        validation.messageExpression,
        names,
        `spec.validations[${i}].messageExpression`,
        errors,
      );
    }
    for (const [i, { valueExpression }] of auditAnnotations.entries())
      validateLeniently(valueExpression, names, `spec.auditAnnotations[${i}].valueExpression`, errors);
    validateAnnotations(metadata.name, auditAnnotations, errors);
    return errors;
  },
};

function withBindingDefaults<T extends MutatingAdmissionPolicyBinding>(obj: T): T {
  const { matchResources } = obj.spec;
  if (matchResources === undefined) return obj;
  return { ...obj, spec: { ...obj.spec, matchResources: withMatchDefaults(matchResources) } };
}

function validateParamRef(reference: ParamRef, errors: FieldError[]): void {
  const { name = "", selector, parameterNotFoundAction: action } = reference;
  const at = "spec.paramRef";
  const both = "name and selector are mutually exclusive";
  if (name !== "") addInvalidErrors(isPathSegment(name, false), `${at}.name`, name, errors);
  if (name !== "" && selector !== undefined) errors.push(forbiddenField(`${at}.name`, both));
  if (selector !== undefined) validateLabelSelector(selector, `${at}.selector`, errors);
  if (name !== "" && selector !== undefined) errors.push(forbiddenField(`${at}.selector`, both));
  if (name === "" && selector === undefined)
    errors.push(required(at, "one of name or selector must be specified"));
  if (!action) errors.push(required(`${at}.parameterNotFoundAction`));
  else oneOf(action, ["Deny", "Allow"], `${at}.parameterNotFoundAction`, errors);
}

function validateBinding(spec: MutatingAdmissionPolicyBinding["spec"]): FieldError[] {
  const errors: FieldError[] = [];
  const { policyName = "", paramRef } = spec;
  if (policyName === "") errors.push(required("spec.policyName"));
  else
    for (const text of isDns1123Subdomain(policyName, false))
      errors.push(invalid("spec.policyName", policyName, text));
  if (paramRef !== undefined) validateParamRef(paramRef, errors);
  if (spec.matchResources !== undefined) validateMatch(spec.matchResources, "spec.matchResources", errors);
  return errors;
}

export const policyBinding: LazyRules["policyBinding"] = {
  defaults: withBindingDefaults,
  validate({ spec }) {
    const errors = validateBinding(spec);
    const actions = spec.validationActions ?? [];
    for (const [i, action] of actions.entries()) {
      oneOf(action, ACTIONS, `spec.validationActions[${i}]`, errors);
      if (actions.indexOf(action) < i) errors.push(duplicate(`spec.validationActions[${i}]`, action));
    }
    if (actions.includes("Deny") && actions.includes("Warn")) {
      const text =
        "must not contain both Deny and Warn (repeating the same validation failure information in the API " +
        "response and headers serves no purpose)";
      errors.push(invalid("spec.validationActions", actions, text));
    }
    if (actions.length === 0)
      errors.push(required("spec.validationActions", "at least one validation action is required"));
    return errors;
  },
};

/** DELETE is excluded, because it has no object to mutate. */
const MUTATED = ["CONNECT", "CREATE", "UPDATE"];

function validateMutated(rules: readonly Rule[], at: string, errors: FieldError[]): void {
  for (const operation of rules.flatMap(({ operations }) => operations ?? []))
    oneOf(operation, MUTATED, `${at}.resourceRules.operations`, errors);
}

type Mutation = NonNullable<MutatingAdmissionPolicy["spec"]["mutations"]>[number];
const PATCHES = { ApplyConfiguration: "applyConfiguration", JSONPatch: "jsonPatch" } as const;

function validateMutation(mutation: Mutation, at: string, errors: FieldError[]): void {
  const { patchType = "" } = mutation;
  if (patchType === "") {
    errors.push(required(`${at}.patchType`));
    return;
  }
  const types = Object.keys(PATCHES);
  if (!types.includes(patchType)) {
    errors.push(notSupported(`${at}.patchType`, patchType, types));
    return;
  }
  for (const [type, field] of Object.entries(PATCHES)) {
    const patch = mutation[field];
    if (type !== patchType) {
      const text = `must not be specified when patchType is ${patchType}`;
      if (patch !== undefined) errors.push(invalid(`${at}.${field}`, `{${field}}`, text));
    } else if (patch === undefined)
      errors.push(required(`${at}.${field}`, `must be specified when patchType is ${patchType}`));
    else if ((patch.expression ?? "").trim() === "") errors.push(required(`${at}.${field}.expression`));
  }
}

export const mutatingPolicy: LazyRules["mutatingPolicy"] = {
  defaults: withPolicyDefaults,
  validate({ spec }) {
    const { mutations = [], reinvocationPolicy = "" } = spec;
    const errors = validatePolicy(spec);
    validateMutated(spec.matchConstraints?.resourceRules ?? [], "spec.matchConstraints", errors);
    if (mutations.length === 0)
      errors.push(required("spec.mutations", "mutations must contain at least one item"));
    for (const [i, mutation] of mutations.entries())
      validateMutation(mutation, `spec.mutations[${i}]`, errors);
    if (reinvocationPolicy === "") errors.push(required("spec.reinvocationPolicy"));
    else oneOf(reinvocationPolicy, REINVOCATIONS, "spec.reinvocationPolicy", errors);
    return errors;
  },
};

export const mutatingPolicyBinding: LazyRules["mutatingPolicyBinding"] = {
  defaults: withBindingDefaults,
  validate({ spec }) {
    const errors = validateBinding(spec);
    validateMutated(spec.matchResources?.resourceRules ?? [], "spec.matchResources", errors);
    return errors;
  },
};
