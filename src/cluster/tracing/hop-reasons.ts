/** Adds the reasons that a hop cannot observe on the packet's way, because they lie in other objects. */
import type { DnsHop, IngressHop, TraceHop } from "../../shared/contracts/request-trace";
import { joinKey } from "../../kubernetes/api/objects/meta";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type { Recorded } from "../recorded";
import { portIndex } from "./service-hop";

/** The namespace of a pod that has the labels which a Service selects. */
function podNamespaceOf({ services, pods }: Recorded, key = ""): string | undefined {
  const service = services.get(key);
  if (service === undefined) return undefined;
  const selector = compileLabelMap(service.spec.selector);
  return [...pods.values()].find(
    ({ metadata }) => metadata.namespace !== service.metadata.namespace && selector.matches(metadata.labels),
  )?.metadata.namespace;
}

function isUnknownHost({ services, ingresses, httpRoutes }: Recorded, { name }: DnsHop): boolean {
  const [label = "", namespace] = name.split(".");
  if (namespace === undefined || namespace === "svc" || services.get(joinKey(namespace, label))) return false;
  const hosts = [
    ...[...ingresses.values()].flatMap(({ spec }) => spec.rules?.map(({ host }) => host) ?? []),
    ...[...httpRoutes.values()].flatMap(({ spec }) => spec?.hostnames ?? []),
  ];
  return !hosts.some((host) => host === name || (host?.startsWith("*.") && name.endsWith(host.slice(1))));
}

function ignoredFor({ services }: Recorded, hop: IngressHop): IngressHop["ignoredFor"] {
  const service = services.get(hop.ignoredService ?? "");
  return service && portIndex(service, hop.ignoredPort) < 0 ? "port" : "option";
}

export function withReasons(objects: Recorded, hop: TraceHop): TraceHop {
  if (hop.kind === "dns" && hop.cause === "name-not-found" && hop.resolver === "external")
    return isUnknownHost(objects, hop) ? { ...hop, isUnknownHost: true } : hop;
  if (hop.kind === "ingress" && hop.ignoredService) return { ...hop, ignoredFor: ignoredFor(objects, hop) };
  if ((hop.kind === "service" || hop.kind === "ingress") && hop.reason === "no-matching-pod")
    return { ...hop, podNamespace: podNamespaceOf(objects, hop.service) };
  return hop;
}
