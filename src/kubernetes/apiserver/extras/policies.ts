/** Evaluates ValidatingAdmissionPolicies against a write (apiserver `pkg/admission/plugin/policy/validating`). */
import { failuresOf, scopeOf, type Failure } from "../../api/cel/policy-evaluation";
import {
  validatingAdmissionPolicies,
  validatingAdmissionPolicyBindings,
} from "../../api/kinds/admission-policy";
import { namespaces } from "../../api/kinds/namespace";
import { compileLabelSelector } from "../../api/requests/selector";
import type {
  ApiObject,
  Labels,
  Status,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from "../../api/types";
import {
  refuse,
  type AdmissionAttributes,
  type AdmissionEnvironment,
  type Verdict,
} from "../admission/plugin";
import { apiObservers } from "../observer";

type Match = NonNullable<ValidatingAdmissionPolicy["spec"]["matchConstraints"]>;
type Rule = NonNullable<Match["resourceRules"]>[number] & {
  readonly operations?: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly scope?: string;
};
type Binding = ValidatingAdmissionPolicyBinding["spec"];

const CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Unauthorized: 401,
  RequestEntityTooLarge: 413,
};

export function evaluateValidatingPolicies(
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Verdict {
  const { caches } = environment;
  const bindings = caches
    .of(validatingAdmissionPolicyBindings)
    .all()
    .flatMap((one) => caches.find(validatingAdmissionPolicyBindings, "", one.metadata.name ?? "") ?? []);
  for (const binding of bindings) {
    const { metadata, spec } = binding;
    const policy = caches.find(validatingAdmissionPolicies, "", spec.policyName ?? "");
    if (policy === undefined || !concerns(policy.spec.matchConstraints, attributes, environment)) continue;
    if (spec.matchResources !== undefined && !concerns(spec.matchResources, attributes, environment))
      continue;
    const where = `ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${metadata.name}'`;
    for (const { text, reason = "Invalid" } of failures(policy, spec, attributes, environment)) {
      const actions = spec.validationActions ?? [];
      if (actions.includes("Warn"))
        attributes.notes?.warnings.push(`Validation failed for ${where}: ${text}`);
      if (!actions.includes("Deny")) continue;
      apiObservers.get(environment.process.kernel)?.onDenied(binding, attributes);
      return denied(attributes, `${where} denied request: ${text}`, reason);
    }
  }
  return undefined;
}

export function denied(attributes: AdmissionAttributes, message: string, reason: string): Status {
  const status = refuse(attributes, message);
  const details = { ...status.details, causes: [{ message }] };
  return { ...status, reason, code: CODES[reason] ?? 422, details };
}

/** Whether a request matches a policy's or binding's resource criteria. */
export function concerns(
  match: Match | undefined,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): boolean {
  if (match === undefined) return false;
  const { def, namespace, object, old } = attributes;
  const { resourceRules = [], excludeResourceRules = [], namespaceSelector, objectSelector } = match;
  const fits = (rule: Rule): boolean => isAbout(rule, attributes);
  if ((resourceRules.length > 0 && !resourceRules.some(fits)) || excludeResourceRules.some(fits))
    return false;
  const holder = def === namespaces ? (object ?? old) : environment.caches.find(namespaces, "", namespace);
  const isLike = (selector: Match["objectSelector"], labels: Labels | undefined): boolean =>
    selector === undefined || compileLabelSelector(selector).matches(labels ?? {});
  if ((def.namespaced || def === namespaces) && !isLike(namespaceSelector, holder?.metadata.labels))
    return false;
  return (
    isLike(objectSelector, object?.metadata.labels) ||
    (old !== undefined && isLike(objectSelector, old.metadata.labels))
  );
}

function isAbout(rule: Rule, attributes: AdmissionAttributes): boolean {
  const {
    def,
    requestSubresource: subresource = attributes.subresource,
    operation,
    name,
    object,
  } = attributes;
  const isIn = (list: readonly string[] | undefined, value: string): boolean =>
    list?.some((one) => one === "*" || one === value) === true;
  const { scope = "*", resourceNames = [], resources = [] } = rule;
  const whole = subresource === "" ? def.resource : `${def.resource}/${subresource}`;
  return (
    isIn(rule.operations, operation) &&
    isIn(rule.apiGroups, def.group) &&
    // Any version of the kind matches (`matchPolicy: Equivalent`).
    (rule.apiVersions ?? []).length > 0 &&
    resources.some(
      (one) =>
        one === whole ||
        one === "*/*" ||
        (one === "*" && subresource === "") ||
        (subresource !== "" && (one === `${def.resource}/*` || one === `*/${subresource}`)),
    ) &&
    (scope === "*" || (scope === "Namespaced") === def.namespaced) &&
    (resourceNames.length === 0 || resourceNames.includes(name || (object?.metadata.name ?? "")))
  );
}

function* failures(
  { spec }: ValidatingAdmissionPolicy,
  binding: Binding,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Generator<Failure> {
  const params = paramsOf(spec.paramKind, binding.paramRef, attributes, environment);
  if (params.length === 0) {
    if (binding.paramRef?.parameterNotFoundAction !== "Allow")
      yield {
        text: "failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction",
      };
    return;
  }
  for (const param of params) yield* failuresOf(spec, scopeOf(spec, namesOf(param, attributes, environment)));
}

/** Resolves the policy's `params` objects. Returns a single `null` if it has no paramKind. */
export function paramsOf(
  kind: ValidatingAdmissionPolicy["spec"]["paramKind"],
  reference: Binding["paramRef"],
  { namespace }: AdmissionAttributes,
  { caches, served }: AdmissionEnvironment,
): readonly (ApiObject | null)[] {
  if (kind === undefined || reference === undefined) return [null];
  const def = served?.all().find((one) => one.apiVersion === kind.apiVersion && one.kind === kind.kind);
  if (def === undefined) return [];
  const { name, selector } = reference;
  const place = def.namespaced ? (reference.namespace ?? namespace) : "";
  const all = caches.of(def).all();
  return all.filter(
    ({ metadata }) =>
      (metadata.namespace ?? "") === place &&
      (name === undefined || metadata.name === name) &&
      (selector === undefined || compileLabelSelector(selector).matches(metadata.labels ?? {})),
  );
}

/** Builds the variables available to CEL expressions. */
export function namesOf(
  params: ApiObject | null,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Readonly<Record<string, () => unknown>> {
  const { def, subresource, namespace, name, operation, user, object, old } = attributes;
  const { group, version, kind, resource } = def;
  return {
    object: () => object ?? null,
    oldObject: () => old ?? null,
    params: () => params,
    namespaceObject: () => environment.caches.find(namespaces, "", namespace) ?? null,
    request: () => ({
      kind: { group, version, kind },
      resource: { group, version, resource },
      subResource: subresource,
      name: name || (object?.metadata.name ?? ""),
      namespace,
      operation,
      userInfo: { username: user.name, uid: user.uid, groups: user.groups, extra: user.extra },
      dryRun: false,
    }),
  };
}
