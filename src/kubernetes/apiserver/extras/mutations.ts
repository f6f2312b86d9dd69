/** Applies MutatingAdmissionPolicies to a write (apiserver `pkg/admission/plugin/policy/mutating`). */
import { isRecord } from "../../../shared/data/record";
import { celValue } from "../../api/cel/cel";
import { failed, matchesConditions, scopeOf, type Failure } from "../../api/cel/policy-evaluation";
import { merge } from "../../api/fields/merge";
import { mutatingAdmissionPolicies, mutatingAdmissionPolicyBindings } from "../../api/kinds/admission-policy";
import { isApiObject } from "../../api/objects/meta";
import { applyJsonPatch } from "../../api/patch/json-patch";
import { PatchError } from "../../api/patch/patch-error";
import { shapeOf } from "../../api/schema/shapes";
import type { ApiObject, MutatingAdmissionPolicy } from "../../api/types";
import type { AdmissionAttributes, AdmissionEnvironment, Verdict } from "../admission/plugin";
import { apiObservers } from "../observer";
import { concerns, denied, namesOf, paramsOf } from "./policies";

type Policy = MutatingAdmissionPolicy["spec"];
type Mutation = NonNullable<Policy["mutations"]>[number];

export function applyMutatingPolicies(
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Verdict {
  const { caches } = environment;
  // A delete has no object to mutate.
  if (attributes.object === undefined) return undefined;
  for (const { metadata } of caches.of(mutatingAdmissionPolicyBindings).all()) {
    const binding = caches.find(mutatingAdmissionPolicyBindings, "", metadata.name ?? "");
    const policy = caches.find(mutatingAdmissionPolicies, "", binding?.spec.policyName ?? "");
    if (binding === undefined || policy === undefined) continue;
    const { matchResources, paramRef } = binding.spec;
    if (!concerns(policy.spec.matchConstraints, attributes, environment)) continue;
    if (matchResources !== undefined && !concerns(matchResources, attributes, environment)) continue;
    const params = paramsOf(policy.spec.paramKind, paramRef, attributes, environment);
    const before: ApiObject | undefined = attributes.object;
    const failure =
      params.length === 0 && paramRef?.parameterNotFoundAction !== "Allow"
        ? {
            text: "failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction",
          }
        : params.map((param) => changed(policy.spec, param, attributes, environment)).find(Boolean);
    const observer = apiObservers.get(environment.process.kernel);
    observer?.onMutated(binding, attributes, before);
    if (failure === undefined || policy.spec.failurePolicy === "Ignore") continue;
    observer?.onDenied(binding, attributes);
    const where = `policy '${policy.metadata.name}' with binding '${binding.metadata.name}'`;
    return denied(attributes, `${where} denied request: ${failure.text}`, "Invalid");
  }
  return undefined;
}

/** Applies the mutations in order, each to the result of the previous one. */
function changed(
  spec: Policy,
  param: ApiObject | null,
  attributes: AdmissionAttributes,
  environment: AdmissionEnvironment,
): Failure | undefined {
  const scope = () => scopeOf(spec, namesOf(param, attributes, environment));
  const matched = matchesConditions(spec, scope());
  if (matched !== true) return matched === false ? undefined : matched;
  for (const mutation of spec.mutations ?? []) {
    const { expression = "" } = mutation.applyConfiguration ?? mutation.jsonPatch ?? {};
    const result = celValue(expression, scope());
    if (!result.ok) return failed(expression, result.error);
    const made = patched(attributes, mutation, result.value);
    if (typeof made === "string") return failed(expression, made);
    attributes.object = attributes.def.applyDefaults(made);
  }
  return undefined;
}

/** Returns the patched object or an error. */
function patched(
  { def, object }: AdmissionAttributes,
  { patchType }: Mutation,
  value: unknown,
): ApiObject | string {
  let made: unknown;
  try {
    if (patchType === "JSONPatch") made = applyJsonPatch(object, value);
    else if (isRecord(value)) made = merge(object, value, shapeOf(def.apiVersion, def.kind));
  } catch (e) {
    if (e instanceof PatchError) return e.message;
    throw e;
  }
  return isApiObject(made) ? made : "must evaluate to Object";
}
