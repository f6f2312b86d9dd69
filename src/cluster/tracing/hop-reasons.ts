/** Adds the reasons that a hop cannot observe on the packet's way, because they lie in other objects. */
import type {
  DnsHop,
  IngressHop,
  MisplacedPolicy,
  PodHop,
  ServiceHop,
  TraceHop,
  UnknownClass,
} from "../../shared/contracts/request-trace";
import { backendRefusal } from "../../kubernetes/api/objects/external-name";
import { isPodActive, joinKey, objectKey, splitKey } from "../../kubernetes/api/objects/meta";
import { isolates } from "../../kubernetes/api/objects/policy-evaluation";
import { selectsPod } from "../../kubernetes/api/objects/policy-selection";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type { Ingress, NetworkPolicy, Pod } from "../../kubernetes/api/types";
import { isNarrow } from "../diagnosis/nearest-rule";
import { ingressClassOf, splitRuleIndex } from "../diagnosis/route-links";
import { hasSelector, selectedPods, slicesOf } from "../diagnosis/service";
import { hasWord, namesakesOf } from "../diagnosis/similar";
import { templateOwnerOf } from "../diagnosis/workload";
import type { Recorded } from "../recorded";

const HTTP_PORT = 80;

export type IsListening = (ip: string, port: number) => boolean;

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

/** Finds an Ingress for the host that no controller has accepted because its class is missing or unknown. */
export const classlessIngress = (
  { ingresses, ingressClasses }: Recorded,
  matches: (host: string | undefined) => boolean,
): Ingress | undefined =>
  [...ingresses.values()].find(
    (ingress) =>
      !ingress.status.loadBalancer?.ingress?.length &&
      !ingressClasses.get(ingressClassOf(ingress)) &&
      ingress.spec.rules?.some(({ host }) => matches(host)),
  );

function unknownClassOf(objects: Recorded, host: string): UnknownClass | undefined {
  const ingress = classlessIngress(objects, (other) => other === host);
  const name = ingress?.spec.ingressClassName;
  if (!name || name !== ingressClassOf(ingress)) return undefined;
  return { name, existing: [...objects.ingressClasses.values()].map(({ metadata }) => metadata.name) };
}

const serviceNamespaceOf = ({ services }: Recorded, key = ""): string | undefined =>
  namesakesOf(services.values(), splitKey(key).name)[0]?.metadata.namespace;

/** A Service that is valid by now explains nothing: the controller has yet to see it. */
function ignoredRuleReasons(
  objects: Recorded,
  { ignoredService = "", ignoredPort }: IngressHop,
): Partial<IngressHop> {
  const service = objects.services.get(ignoredService);
  const refusal = (policy: "listed-ports" | "refused"): IngressHop["ignoredFor"] =>
    backendRefusal(service, String(ignoredPort), policy);
  const ignoredFor = refusal("listed-ports") ?? refusal("refused");
  if (ignoredFor === undefined) return { ignoredService: undefined, ignoredPort: undefined };
  if (ignoredFor === "service")
    return { ignoredFor, serviceNamespace: serviceNamespaceOf(objects, ignoredService) };
  return {
    ignoredFor,
    servicePorts: ignoredFor === "port" ? service?.spec.ports?.map(({ port }) => port) : undefined,
  };
}

/** Finds the mistakes in Ingresses that make a request miss the rule that was meant for it. */
function missedRuleReasons(objects: Recorded, hop: IngressHop): Partial<IngressHop> {
  const { object, ruleHost, rulePath, requestPath, cause } = hop;
  const [host = ""] = hop.requestHost.split(":");
  const rules = [...objects.ingresses.values()]
    .flatMap(({ spec }) => spec.rules ?? [])
    .filter((rule) => rule.host === host);
  const paths = rules.flatMap(({ http }) => http?.paths ?? []);
  const wouldMatch = (prefix: string): boolean =>
    requestPath.startsWith(prefix) && prefix.length > (rulePath?.length ?? -1);
  const wildcardPath = paths.find(
    ({ path = "" }) => path.endsWith("*") && wouldMatch(path.replace(/\/?\*+$/, "")),
  )?.path;
  const isExactParent = ({ path = "", pathType }: (typeof paths)[number]): boolean =>
    pathType === "Exact" &&
    path !== requestPath &&
    wouldMatch(path) &&
    (path.endsWith("/") || requestPath[path.length] === "/");
  // An Exact path may be deliberate, so any other cause comes first.
  const hasOtherCause = (hop.status ?? 500) >= 500 || classlessIngress(objects, (other) => other === host);
  const exactPath = hasOtherCause ? undefined : paths.find(isExactParent)?.path;
  if (cause === "no-ingress-rule") {
    const pathlessHost = rules.length > 0 && paths.length === 0 ? host : undefined;
    return { wildcardPath, exactPath, pathlessHost, unknownClass: unknownClassOf(objects, host) };
  }
  const hostless = ruleHost === "" ? objects.ingresses.get(object ?? "") : undefined;
  return { wildcardPath, exactPath, pathlessHost: hostless?.spec.rules?.[splitRuleIndex(hostless)]?.host };
}

const withIngressReasons = (objects: Recorded, hop: IngressHop): IngressHop => ({
  ...hop,
  ...(hop.api === "Ingress" && missedRuleReasons(objects, hop)),
  ...(hop.reason === "no-service" && { serviceNamespace: serviceNamespaceOf(objects, hop.service) }),
  ...(hop.reason === "no-matching-pod" && { podNamespace: podNamespaceOf(objects, hop.service) }),
  ...(hop.ignoredService && ignoredRuleReasons(objects, hop)),
});

/** The hop that chose the pod. An ingress controller may have tried other pods first. */
export const senderOf = (hop: PodHop, earlier: readonly TraceHop[]): ServiceHop | IngressHop | undefined =>
  earlier.findLast(
    (other): other is ServiceHop | IngressHop =>
      (other.kind === "service" && other.source === hop.source) ||
      (other.kind === "ingress" && other.pod === hop.caller),
  );

/** A workload that the Service does not select, although it has the Service's name or listens on the closed port. */
function unselectedWorkload(
  objects: Recorded,
  hop: PodHop,
  earlier: readonly TraceHop[],
  isListening: IsListening,
): PodHop["unselected"] {
  const service = objects.services.get(senderOf(hop, earlier)?.service ?? "");
  if (service === undefined || !hasSelector(service)) return undefined;
  const { namespace, name } = service.metadata;
  const pods = [...objects.pods.values()].filter((pod) => pod.metadata.namespace === namespace);
  const isNamed = (pod: Pod): boolean => {
    const owner = templateOwnerOf(objects, pod).name;
    return hasWord(owner, name) || hasWord(name, owner);
  };
  const selected = selectedPods(service, pods);
  if (selected.some(isNamed) || !selected.some((pod) => objectKey(pod) === hop.pod)) return undefined;
  const owners = new Set(selected.map((pod) => templateOwnerOf(objects, pod).id));
  const others = pods.filter((pod) => isPodActive(pod) && !owners.has(templateOwnerOf(objects, pod).id));
  const port = Number(hop.destination.split(":").at(-1));
  // Any web server listens on 80, where a forgotten targetPort leads. A pod without ports may still be starting.
  const isTelling = port !== HTTP_PORT && Boolean(hop.openPorts?.length);
  const meant =
    others.find(isNamed) ?? others.find(({ status }) => isTelling && isListening(status.podIP ?? "", port));
  const owner = meant && templateOwnerOf(objects, meant);
  return owner && { service: objectKey(service), kind: owner.kind, name: owner.name };
}

/** Without a cluster IP, no rule translates a Service's `port` to its `targetPort`. */
function headlessServiceOf(objects: Recorded, hop: PodHop, earlier: readonly TraceHop[]): string | undefined {
  const lookup = earlier.findLast(
    (other): other is DnsHop => other.kind === "dns" && other.caller === hop.caller,
  );
  if (!lookup?.headless || lookup.service === undefined) return undefined;
  const requested = objects.services
    .get(lookup.service)
    ?.spec.ports?.find(({ port }) => lookup.addresses.some((ip) => hop.destination === `${ip}:${port}`));
  // The EndpointSlices have the number of a named `targetPort`.
  const isOpen = slicesOf(objects, lookup.service)
    .flatMap(({ ports }) => ports ?? [])
    .some(({ name = "", port }) => name === (requested?.name ?? "") && hop.openPorts?.includes(port ?? 0));
  return requested && isOpen ? lookup.service : undefined;
}

/** @param hops all hops of the trace */
export function withReasons(
  objects: Recorded,
  hop: TraceHop,
  hops: readonly TraceHop[],
  isListening: IsListening,
): TraceHop {
  if (hop.kind === "dns" && hop.cause === "name-not-found" && hop.resolver === "external")
    return isUnknownHost(objects, hop)
      ? { ...hop, isUnknownHost: true }
      : { ...hop, unknownClass: unknownClassOf(objects, hop.name) };
  if (hop.kind === "ingress") return withIngressReasons(objects, hop);
  if (hop.kind === "service" && hop.reason === "no-matching-pod")
    return { ...hop, podNamespace: podNamespaceOf(objects, hop.service) };
  if (hop.kind !== "pod" || hop.cause !== "not-listening") return hop;
  const earlier = hops.slice(0, hops.indexOf(hop));
  return {
    ...hop,
    unselected: unselectedWorkload(objects, hop, earlier, isListening),
    headlessService: headlessServiceOf(objects, hop, earlier),
  };
}

/** Examines only the ends of the client's own connection that no policy selects. */
export function misplacedPolicy(
  { networkPolicies, pods }: Recorded,
  from: string,
  hops: readonly TraceHop[],
): MisplacedPolicy | undefined {
  const own = hops.filter(({ depth }) => depth === 0);
  const target = own.findLast((hop) => hop.kind === "pod" || hop.kind === "ingress");
  if (target === undefined) return undefined;
  const isIdle = (policy: NetworkPolicy): boolean =>
    isNarrow(policy.spec.podSelector) && ![...pods.values()].some((pod) => selectsPod(policy, pod));
  const ends = [
    ["ingress", "Ingress", pods.get(target.pod ?? "")],
    ["egress", "Egress", pods.get(from)],
  ] as const;
  for (const [direction, way, pod] of ends) {
    if (!pod || own.some((hop) => hop.kind === "policy" && hop.direction === direction)) continue;
    const { namespace } = pod.metadata;
    const policy = [...networkPolicies.values()].find(
      (one) => isolates({ ...one, metadata: { ...one.metadata, namespace } }, way, pod) && isIdle(one),
    );
    if (policy) return { policy: objectKey(policy), direction };
  }
  return undefined;
}
