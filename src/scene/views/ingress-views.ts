import type { Ingress } from "../../sim/api/types";
import type { Recorded } from "../../sim/cluster/recorded";
import type { ServiceView } from "../model/network";

/** The Services that an Ingress sends requests to. */
export function servicesBehind({ spec }: Ingress): readonly string[] {
  const places = (spec.rules ?? []).flatMap(({ http }) => http?.paths ?? []);
  const backends = [
    ...places.map(({ backend }) => backend),
    ...(spec.defaultBackend ? [spec.defaultBackend] : []),
  ];
  return [...new Set(backends.flatMap(({ service }) => service?.name ?? []))];
}

/** The Services that the routes of a Gateway send requests to, by id. */
function routedBy({ httpRoutes }: Recorded, namespace: string, gateway: string): readonly string[] {
  return [...httpRoutes.values()].flatMap(({ metadata, spec }) => {
    // A user-supplied CRD may not require a spec.
    const { parentRefs = [], rules = [] } = { ...spec };
    const isOwn = parentRefs.some(
      (to) => to.name === gateway && (to.namespace ?? metadata.namespace) === namespace,
    );
    const backends = isOwn ? rules.flatMap(({ backendRefs = [] }) => backendRefs) : [];
    return backends.map((to) => `${to.namespace ?? metadata.namespace}/${to.name}`);
  });
}

/** Builds views of Ingresses and Gateways, which are drawn like Services. */
export function ingressViews(recorded: Recorded): readonly ServiceView[] {
  const views: ServiceView[] = [];
  for (const ingress of recorded.ingresses.values()) {
    const { namespace, name } = ingress.metadata;
    const behind = servicesBehind(ingress);
    views.push({
      id: `Ingress/${namespace}/${name}`,
      namespace,
      name,
      type: "Ingress",
      clusterIP: "",
      external: (ingress.status.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname ?? ""),
      selector: (ingress.spec.rules ?? []).map(({ host }) => host ?? "*").join(","),
      readyEndpoints: behind.reduce((sum, service) => sum + recorded.readyEndpoints(namespace, service), 0),
      backends: behind.map((service) => `${namespace}/${service}`),
      ports: (ingress.spec.tls ?? []).length > 0 ? "80,443" : "80",
    });
  }
  for (const { metadata, spec, status } of recorded.gateways.values()) {
    const { namespace = "", name } = metadata;
    // A user-supplied CRD may not require listeners.
    const { listeners = [] } = (spec as Partial<typeof spec> | undefined) ?? {};
    views.push({
      id: `Gateway/${namespace}/${name}`,
      namespace,
      name,
      type: "Gateway",
      clusterIP: "",
      external: (status?.addresses ?? []).map(({ value }) => value),
      selector: listeners.map(({ hostname }) => hostname ?? "*").join(","),
      readyEndpoints: 0,
      backends: routedBy(recorded, namespace, name),
      ports: listeners.map(({ port }) => port).join(","),
    });
  }
  return views;
}
