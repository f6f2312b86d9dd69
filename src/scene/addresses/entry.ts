/** Reads how requests from outside reach a Service, and the rules of an Ingress or HTTPRoute. */
import type { Cluster } from "../../cluster/cluster";
import type { HttpRoute } from "../../kubernetes/api/gateway-api";
import type { Ingress } from "../../kubernetes/api/types";
import { balancerAt } from "../../kubernetes/cloud/balancer-history";
import { isKind, type StoredObjects } from "../objects/stored";
import type { EntryView, HttpRule, RouterName } from "./types";

export function entryOf(
  { kernel }: Cluster,
  stored: StoredObjects | undefined,
  service: string,
  at: number | undefined,
): EntryView | undefined {
  const object = stored?.get(`services/${service}`);
  const ports = isKind(object, "Service") ? (object.spec.ports ?? []) : [];
  const nodePorts = [...new Set(ports.flatMap(({ nodePort }) => nodePort || []))];
  const balancer = balancerAt(kernel, service, at);
  return nodePorts.length > 0 || balancer ? { service, nodePorts, balancer } : undefined;
}

function ingressRules({ spec }: Ingress): HttpRule[] {
  const backendsOf = ({ service }: NonNullable<typeof spec.defaultBackend>): string[] =>
    service ? [`${service.name}:${service.port?.number || service.port?.name}`] : [];
  const rules = (spec.rules ?? []).flatMap(({ host = "", http }) =>
    (http?.paths ?? []).map(({ path, pathType, backend }) => ({
      host,
      path: path || "/",
      isPrefix: pathType === "Prefix",
      backends: backendsOf(backend),
    })),
  );
  const fallback = spec.defaultBackend && { host: "", path: "", backends: backendsOf(spec.defaultBackend) };
  return fallback ? [...rules, fallback] : rules;
}

function routeRules({ spec }: HttpRoute): HttpRule[] {
  // A user-supplied CRD may not require a spec.
  const { rules = [], hostnames = [] } = { ...spec };
  return (hostnames.length > 0 ? hostnames : [""]).flatMap((host) =>
    rules.flatMap(({ matches = [], backendRefs = [] }) => {
      const paths = matches.length > 0 ? matches.map(({ path }) => path?.value ?? "/") : ["/"];
      const backends = backendRefs.map(({ name, port }) => [name, port].filter(Boolean).join(":"));
      // A match with further conditions may not apply, even if its path does.
      const isPrefix = (value: string): boolean =>
        matches.length === 0 ||
        matches.some(
          ({ path, ...others }) =>
            path?.value === value && path.type === "PathPrefix" && Object.keys(others).length === 0,
        );
      return [...new Set(paths)].map((path) => ({ host, path, isPrefix: isPrefix(path), backends }));
    }),
  );
}

export function httpRulesOf(stored: StoredObjects | undefined, { api, object }: RouterName): HttpRule[] {
  const found = [...(stored?.values() ?? [])].find(
    ({ kind, metadata }) => kind === api && `${metadata.namespace}/${metadata.name}` === object,
  );
  if (!found) return [];
  // The kind was compared above.
  return api === "Ingress" ? ingressRules(found as Ingress) : routeRules(found as HttpRoute);
}
