/**
 * The MutatingAdmissionPolicy and ValidatingAdmissionPolicy plugins (apiserver `pkg/admission/plugin/policy`). Few
 * clusters have policies, so the evaluator loads lazily.
 */
import { Lazy } from "../../../shared/lazy";
import {
  mutatingAdmissionPolicyBindings,
  validatingAdmissionPolicyBindings,
} from "../../api/kinds/admission-policy";
import type { ResourceDefinition } from "../../api/resource";
import type { AdmissionAttributes, AdmissionEnvironment, AdmissionPlugin, Verdict } from "./plugin";

type Evaluate = (attributes: AdmissionAttributes, environment: AdmissionEnvironment) => Verdict;

export const validateByPolicies = new Lazy<Evaluate>("the policies of admission");
export const mutateByPolicies = new Lazy<Evaluate>("the policies that change what is written");

const plugin = (name: string, bindings: ResourceDefinition, evaluate: Lazy<Evaluate>): AdmissionPlugin => ({
  name,
  isValidating: evaluate === validateByPolicies,
  // Exempt the policies themselves, so that a deny-all policy can still be removed.
  handles: ({ group }) => group !== "admissionregistration.k8s.io",
  admit: (attributes, environment) =>
    environment.caches.of(bindings).size === 0 ? undefined : evaluate.get()(attributes, environment),
});

export const mutatingAdmissionPolicy = plugin(
  "MutatingAdmissionPolicy",
  mutatingAdmissionPolicyBindings,
  mutateByPolicies,
);
export const validatingAdmissionPolicy = plugin(
  "ValidatingAdmissionPolicy",
  validatingAdmissionPolicyBindings,
  validateByPolicies,
);
