import { ageColumn, classColumn, column } from "../columns";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import type { IngressClass } from "../types";

export const DEFAULT_INGRESS_CLASS = "ingressclass.kubernetes.io/is-default-class";

function parametersCell({ spec }: IngressClass): string {
  const { parameters } = spec;
  if (parameters === undefined) return NONE;
  const group = parameters.apiGroup === undefined ? "" : `.${parameters.apiGroup}`;
  return `${parameters.kind}${group}/${parameters.name}`;
}

export const ingressClasses = defineResource<IngressClass>({
  group: "networking.k8s.io",
  version: "v1",
  kind: "IngressClass",
  resource: "ingressclasses",
  namespaced: false,
  spec: true,
  columns: [
    classColumn(DEFAULT_INGRESS_CLASS),
    column("Controller", (ic) => ic.spec.controller ?? ""),
    column("Parameters", parametersCell),
    ageColumn(),
  ],
  defaults: (ingressClass) => lazyRules.get().ingressClass.defaults(ingressClass),
  validate: (ingressClass) => lazyRules.get().ingressClass.validate(ingressClass),
  validateUpdate: (next, prev) => lazyRules.get().ingressClass.validateUpdate(next, prev),
});
