import { compareText } from "../../../shared/text/compare";
import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { Ingress } from "../types";

/** The legacy annotation that predates `spec.ingressClassName`. */
export const INGRESS_CLASS_ANNOTATION = "kubernetes.io/ingress.class";
const HOSTS_SHOWN = 3;

function hostsCell({ spec }: Ingress): string {
  const rules = spec.rules ?? [];
  const hosts: string[] = [];
  let more = false;
  for (const { host } of rules) {
    if (hosts.length === HOSTS_SHOWN) more = true;
    if (!more && host !== undefined && host !== "") hosts.push(host);
  }
  if (hosts.length === 0) return "*";
  return more ? `${hosts.join(",")} + ${rules.length - HOSTS_SHOWN} more...` : hosts.join(",");
}

function addressCell({ status }: Ingress): string {
  const found = new Set<string>();
  for (const { ip, hostname } of status.loadBalancer?.ingress ?? []) {
    if (ip) found.add(ip);
    else if (hostname) found.add(hostname);
  }
  return [...found].sort(compareText).join(",");
}

export const ingresses = defineResource<Ingress>({
  group: "networking.k8s.io",
  version: "v1",
  kind: "Ingress",
  resource: "ingresses",
  singular: "ingress",
  shortNames: ["ing"],
  namespaced: true,
  storagePrefix: "/registry/ingress",
  emptyStatus: { loadBalancer: {} },
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column(
      "Class",
      (ingress) =>
        ingress.spec.ingressClassName ?? ingress.metadata.annotations?.[INGRESS_CLASS_ANNOTATION] ?? NONE,
    ),
    column("Hosts", hostsCell),
    column("Address", addressCell),
    column("Ports", ({ spec }) => ((spec.tls?.length ?? 0) > 0 ? "80, 443" : "80")),
    ageColumn(),
  ],
  validate: (ingress) => lazyRules.get().ingress.validate(ingress),
  validateUpdate: (next, prev) => lazyRules.get().ingress.validateUpdate(next, prev),
  validateStatusUpdate: (next) => lazyRules.get().ingress.validateStatusUpdate(next),
  warnings(ingress, prev) {
    const old = prev === undefined && ingress.metadata.annotations?.[INGRESS_CLASS_ANNOTATION] !== undefined;
    if (!old || ingress.spec?.ingressClassName !== undefined) return [];
    return [
      `annotation "${INGRESS_CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`,
    ];
  },
});
