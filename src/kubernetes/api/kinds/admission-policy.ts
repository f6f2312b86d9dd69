/** Admission policies: CEL expressions that validate or mutate objects on write. */
import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type {
  ApiObject,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from "../types";

const UNSET = "<unset>";
const KIND = {
  group: "admissionregistration.k8s.io",
  version: "v1",
  categories: ["api-extensions"],
  namespaced: false,
} as const;

const paramKindColumn = <
  T extends ApiObject & { spec: Pick<MutatingAdmissionPolicy["spec"], "paramKind"> },
>() =>
  column<T>("ParamKind", ({ spec: { paramKind } }) =>
    paramKind === undefined ? UNSET : `${paramKind.apiVersion}/${paramKind.kind}`,
  );

const bindingColumns = <T extends MutatingAdmissionPolicyBinding>() => [
  nameColumn<T>(),
  column<T>("PolicyName", ({ spec }) => spec.policyName ?? ""),
  column<T>("ParamRef", ({ spec: { paramRef } }) => {
    if (paramRef === undefined) return UNSET;
    return paramRef.namespace ? `${paramRef.namespace}/${paramRef.name ?? "*"}` : (paramRef.name ?? "*");
  }),
  ageColumn<T>(),
];

export const validatingAdmissionPolicies = defineResource<ValidatingAdmissionPolicy>({
  ...KIND,
  kind: "ValidatingAdmissionPolicy",
  resource: "validatingadmissionpolicies",
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Validations", ({ spec }) => (spec.validations ?? []).length, { type: "integer" }),
    paramKindColumn(),
    ageColumn(),
  ],
  defaults: (policy) => lazyRules.get().policy.defaults(policy),
  validate: (policy) => lazyRules.get().policy.validate(policy),
});

export const validatingAdmissionPolicyBindings = defineResource<ValidatingAdmissionPolicyBinding>({
  ...KIND,
  kind: "ValidatingAdmissionPolicyBinding",
  resource: "validatingadmissionpolicybindings",
  generation: true,
  spec: true,
  columns: bindingColumns(),
  defaults: (binding) => lazyRules.get().policyBinding.defaults(binding),
  validate: (binding) => lazyRules.get().policyBinding.validate(binding),
});

export const mutatingAdmissionPolicies = defineResource<MutatingAdmissionPolicy>({
  ...KIND,
  kind: "MutatingAdmissionPolicy",
  resource: "mutatingadmissionpolicies",
  spec: true,
  columns: [
    nameColumn(),
    column("Mutations", ({ spec }) => (spec.mutations ?? []).length, { type: "integer" }),
    paramKindColumn(),
    ageColumn(),
  ],
  defaults: (policy) => lazyRules.get().mutatingPolicy.defaults(policy),
  validate: (policy) => lazyRules.get().mutatingPolicy.validate(policy),
});

export const mutatingAdmissionPolicyBindings = defineResource<MutatingAdmissionPolicyBinding>({
  ...KIND,
  kind: "MutatingAdmissionPolicyBinding",
  resource: "mutatingadmissionpolicybindings",
  spec: true,
  columns: bindingColumns(),
  defaults: (binding) => lazyRules.get().mutatingPolicyBinding.defaults(binding),
  validate: (binding) => lazyRules.get().mutatingPolicyBinding.validate(binding),
});
