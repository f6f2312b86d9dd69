/** Kyverno's CEL-based ValidatingPolicies and MutatingPolicies. */
import type { Review } from "../kit/admission-review";
import {
  applyJsonPatch,
  celValue,
  failuresOf,
  isApiObject,
  scopeOf,
  type ApiObject,
  type CelPolicy,
} from "../kit/api";
import type { Custom } from "../kit/operands";
import { isAmong } from "../kit/policy-engine";
import { at, isRecord, recordsIn, textIn, textsIn } from "../kit/shared";
import { podView } from "./match";
import { merged } from "./patterns";
import type { Finding } from "./rules";

const isPolicy = (value: unknown): value is CelPolicy => isRecord(value);

function isAbout(spec: unknown, { resource, operation }: Review): boolean {
  return recordsIn(at(spec, "matchConstraints.resourceRules")).some(
    ({ apiGroups, resources, operations }) =>
      isAmong(resource.group, apiGroups) &&
      isAmong(resource.resource, resources) &&
      (operation === "" || isAmong(operation, operations)),
  );
}

const namesOf = (
  seen: Review,
  namespace: ApiObject | undefined,
): Readonly<Record<string, () => unknown>> => ({
  object: () => seen.object,
  oldObject: () => seen.oldObject,
  request: () => seen,
  namespaceObject: () => namespace ?? null,
});

/** Applies a MutatingPolicy to the object. */
export function celMutated(
  { spec }: Custom,
  review: Review,
  namespace: ApiObject | undefined,
): ApiObject | null {
  if (!isPolicy(spec) || !isAbout(spec, review)) return review.object;
  const scope = scopeOf(spec, namesOf(review, namespace));
  const holds = (one: { readonly expression: string }): boolean => {
    const result = celValue(one.expression, scope);
    return result.ok && result.value === true;
  };
  if (!(spec.matchConditions ?? []).every(holds)) return review.object;
  return recordsIn(at(spec, "mutations")).reduce<ApiObject | null>((object, one) => {
    const patch = celValue(textIn(one["jsonPatch"], "expression"), scope);
    const made = celValue(textIn(one["applyConfiguration"], "expression"), scope);
    const changed = made.ok
      ? merged(object, made.value)
      : patch.ok
        ? applyJsonPatch(object, patch.value)
        : object;
    return isApiObject(changed) ? changed : object;
  }, review.object);
}

/** Policies for pods also apply to pod controllers. */
export function celFindings(
  { metadata, spec }: Custom,
  review: Review,
  namespace: ApiObject | undefined,
): readonly Finding[] {
  const pod = podView(review);
  const asPod = pod && { ...pod.review, resource: { group: "", version: "v1", resource: "pods" } };
  const seen = [review, ...(asPod === undefined ? [] : [asPod])].find((one) => isAbout(spec, one));
  if (seen === undefined || !isPolicy(spec)) return [];
  const [failed] = failuresOf(spec, scopeOf(spec, namesOf(seen, namespace)));
  const actions = textsIn(at(spec, "validationActions"));
  return [
    {
      policy: metadata.name,
      rule: "",
      result: failed === undefined ? "pass" : "fail",
      message: failed?.text ?? "success",
      enforced: actions.includes("Deny"),
    },
  ];
}
