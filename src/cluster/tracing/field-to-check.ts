/** Names the field that most likely causes a failed hop. */
import type {
  DnsHop,
  FieldToCheck,
  IngressHop,
  PodHop,
  RouteHop,
  ServiceHop,
  TraceHop,
} from "../../shared/contracts/request-trace";
import {
  controllerOf,
  isPodActive,
  isPodReady,
  joinKey,
  objectKey,
  splitKey,
} from "../../kubernetes/api/objects/meta";
import type { Container, EndpointSlice, Ingress, Pod, Service } from "../../kubernetes/api/types";
import { LOCALHOST } from "../../machine/kernel/bind-address";
import { ingressBackendProblems } from "../diagnosis/backends";
import { bindAddressField, containerField, podField } from "../diagnosis/fields";
import { containerProblems } from "../diagnosis/pod";
import { hasSelector, selectedPods, selectedWorkload, slicesOf } from "../diagnosis/service";
import type { Recorded } from "../recorded";
import { classlessIngress, senderOf } from "./hop-reasons";
import { portIndex, portProblem } from "./service-hop";

type Check = FieldToCheck | undefined;

const fieldOf = (kind: string, key: string | undefined, field: string): Check =>
  key === undefined ? undefined : { kind, ...splitKey(key), field };

/** @param earlier the hops before the failed one */
export function fieldToCheck(objects: Recorded, hop: TraceHop, earlier: readonly TraceHop[]): Check {
  switch (hop.kind) {
    case "dns":
      return (hop.failure && fieldToCheck(objects, hop.failure, [])) ?? checkName(objects, hop);
    case "load-balancer":
      if (hop.sourceDenied) return fieldOf("Service", hop.service, "spec.loadBalancerSourceRanges");
      return hop.cause === "not-listening" ? fieldOf("Service", hop.service, "spec.ports") : undefined;
    case "service":
      return checkService(objects, hop);
    case "ingress":
      return checkIngress(objects, hop);
    case "policy":
      return (
        hop.denial &&
        objects.networkPolicies.get(hop.denial.policy) &&
        fieldOf(
          "NetworkPolicy",
          hop.denial.policy,
          "hasOtherRules" in hop.denial ? hop.denial.field : `spec.${hop.direction}`,
        )
      );
    case "pod":
      return checkPod(objects, hop, earlier);
    case "route":
      return checkRoute(objects, hop, earlier);
    case "tunnel":
      return undefined;
  }
}

function checkName(objects: Recorded, hop: DnsHop): Check {
  const { cause, service, name } = hop;
  const client = objects.pods.get(hop.caller);
  const hasOwnServers = client?.spec.dnsPolicy === "None";
  const ownServers = hasOwnServers ? podField(objects, client, "dnsConfig.nameservers") : undefined;
  if (cause !== "name-not-found") return ownServers;
  if (client && hop.resolver === "external") {
    const [label = "", namespace = client.metadata.namespace] = name.split(".");
    if (objects.services.get(joinKey(namespace, label)))
      return ownServers ?? podField(objects, client, "dnsPolicy");
  }
  if (service !== undefined)
    return hop.headless ? checkEndpoints(objects, service) : fieldOf("Service", service, "spec.externalName");
  return checkCallerEnv(objects, hop, name) ?? checkIngressClass(objects, (host) => host === name);
}

/** Finds the `env` field that configures the address that a server calls. */
function checkCallerEnv(objects: Recorded, { caller, depth }: TraceHop, address: string): Check {
  const hasAddress = ({ env = [] }: Container): boolean => env.some(({ value }) => value?.includes(address));
  return depth === 0 ? undefined : containerField(objects, objects.pods.get(caller), hasAddress, "env");
}

function checkIngressClass(objects: Recorded, matches: (host: string | undefined) => boolean): Check {
  const ignored = classlessIngress(objects, matches);
  return fieldOf("Ingress", ignored && objectKey(ignored), "spec.ingressClassName");
}

function checkService(objects: Recorded, { cause, service, stale, via, port }: ServiceHop): Check {
  if (stale || service === undefined) return undefined;
  if (cause === "no-endpoints") return checkEndpoints(objects, service, port);
  if (cause === "no-rule") return fieldOf("Service", service, "spec.ports");
  if (cause === "unreachable") return fieldOf("Service", service, "spec.loadBalancerSourceRanges");
  return fieldOf("Service", service, `spec.${via === "clusterIP" ? "internal" : "external"}TrafficPolicy`);
}

/** Such a Service keeps a failed node's pods as endpoints even after Kubernetes has marked them as not ready. */
function checkRoute(objects: Recorded, { to, depth }: RouteHop, earlier: readonly TraceHop[]): Check {
  const sender = earlier.findLast((hop): hop is ServiceHop => hop.kind === "service" && hop.depth === depth);
  const service = objects.services.get(sender?.service ?? "");
  if (to === undefined || !service?.spec.publishNotReadyAddresses) return undefined;
  const isKept = (pod: Pod): boolean => pod.spec.nodeName === to && !isPodReady(pod);
  return selectedPods(service, objects.pods.values()).some(isKept)
    ? fieldOf("Service", objectKey(service), "spec.publishNotReadyAddresses")
    : undefined;
}

function checkIgnoredRule({ ingresses, services }: Recorded, key: string): Check {
  const hasRule = (ingress: Ingress): boolean =>
    ingressBackendProblems(ingress, (other) => services.get(other), "any-port").some(
      ({ namespace, service }) => joinKey(namespace, service) === key,
    );
  // An ExternalName Service is never such a problem: its fault may lie in the controller's options, which are no field.
  const ingress = [...ingresses.values()].find(hasRule);
  return fieldOf(
    "Ingress",
    ingress && objectKey(ingress),
    ingress?.spec.rules?.length ? "spec.rules" : "spec.defaultBackend",
  );
}

function checkIngress(objects: Recorded, hop: IngressHop): Check {
  const { api, cause, service = "", servicePort } = hop;
  if (cause === "no-endpoints") {
    const backend = objects.services.get(service);
    if (backend && portIndex(backend, servicePort) >= 0) return checkEndpoints(objects, service, servicePort);
    const ingress = api === "Ingress" ? objects.ingresses.get(hop.object ?? "") : undefined;
    const isDefault =
      ingress?.spec.defaultBackend?.service?.name === splitKey(service).name && hop.rulePath === "/";
    return fieldOf(api, hop.object, isDefault ? "spec.defaultBackend" : "spec.rules");
  }
  if (cause !== "no-ingress-rule") return undefined;
  if (hop.ignoredService) return checkIgnoredRule(objects, hop.ignoredService);
  const [host = ""] = hop.requestHost.split(":");
  const wrongClass = api === "Ingress" && checkIngressClass(objects, (other) => !other || other === host);
  if (wrongClass) return wrongClass;
  const candidates =
    api === "Ingress"
      ? [...objects.ingresses.values()].map((object) => ({
          object,
          hosts: object.spec.rules?.map((rule) => rule.host),
        }))
      : [...objects.httpRoutes.values()].map((object) => ({ object, hosts: object.spec?.hostnames }));
  const forHost = candidates.find(({ hosts }) => hosts?.includes(host));
  const { object } = forHost ?? (candidates.length === 1 ? candidates[0] : undefined) ?? {};
  return fieldOf(
    api,
    object && objectKey(object),
    api === "HTTPRoute" && !forHost ? "spec.hostnames" : "spec.rules",
  );
}

function checkEndpoints(objects: Recorded, key: string, port?: number | string): Check {
  const service = objects.services.get(key);
  const problem = service && portProblem(objects, service, port);
  if (service === undefined || problem === undefined) return undefined;
  if (problem.cause === "port-not-found") return targetPortOf(service, port);
  if (problem.cause === "port-name-mismatch") return sliceField(problem.slice, key, "ports");
  if (problem.cause === "no-selector")
    return (
      sliceField(slicesOf(objects, key)[0], key, "endpoints") ?? fieldOf("Service", key, "spec.selector")
    );
  const active = selectedPods(service, objects.pods.values()).find(isPodActive);
  if (active !== undefined) return checkUnreadyPod(objects, active);
  const workload = selectedWorkload(objects, service);
  if (workload === undefined)
    return problem.cause === "no-matching-pod" ? fieldOf("Service", key, "spec.selector") : undefined;
  return "replicas" in workload.spec && workload.spec.replicas === 0
    ? fieldOf(workload.kind, objectKey(workload), "spec.replicas")
    : undefined;
}

function checkUnreadyPod(objects: Recorded, pod: Pod): Check {
  const problem = containerProblems(pod).find(({ cause }) => cause === "image");
  if (problem !== undefined) {
    const list = problem.isInit ? "initContainers" : "containers";
    return containerField(objects, pod, ({ name }) => name === problem.container, "image", list);
  }
  const failsProbe = ({ name, readinessProbe }: Container): boolean => {
    const status = pod.status.containerStatuses?.find((one) => one.name === name);
    return readinessProbe !== undefined && status?.state?.running !== undefined && !status.ready;
  };
  return containerField(objects, pod, failsProbe, "readinessProbe");
}

/** A field of a hand-written EndpointSlice, or of the Endpoints object that it mirrors. */
function sliceField(slice: EndpointSlice | undefined, service: string, field: string): Check {
  if (slice === undefined) return undefined;
  return controllerOf(slice)?.kind === "Endpoints"
    ? fieldOf("Endpoints", service, "subsets")
    : fieldOf("EndpointSlice", objectKey(slice), field);
}

/** A cluster IP does not help a client that uses a pod's own name. */
function checkHeadless(key: string, earlier: readonly TraceHop[]): Check {
  const lookup = earlier.findLast((hop): hop is DnsHop => hop.kind === "dns" && hop.service === key);
  const isServiceName = lookup?.name.split(".")[0] === splitKey(key).name;
  return isServiceName ? fieldOf("Service", key, "spec.clusterIP") : undefined;
}

function checkPod(objects: Recorded, hop: PodHop, earlier: readonly TraceHop[]): Check {
  const pod = objects.pods.get(hop.pod ?? "");
  const isServer = ({ name }: Container): boolean => name === hop.container;
  if (hop.cause === "loopback-only") return bindAddressField(objects, pod, hop.container ?? "");
  if (hop.reason === "hung") return containerField(objects, pod, isServer, "livenessProbe");
  if (hop.cause !== "not-listening") return undefined;
  if (hop.unselected) return fieldOf("Service", hop.unselected.service, "spec.selector");
  if (hop.headlessService) return checkHeadless(hop.headlessService, earlier);
  const sender = senderOf(hop, earlier);
  if (sender === undefined) {
    const first = earlier.find(({ source }) => source === hop.source) ?? hop;
    const address = first.before.destination;
    if (!hop.openPorts?.length) return undefined;
    return (
      checkCallerEnv(objects, hop, address) ??
      checkCallerEnv(objects, hop, address.replace(LOCALHOST, "localhost"))
    );
  }
  if (sender.kind === "service" && sender.stale) return undefined;
  // A readiness probe would keep traffic away from a pod that is not listening yet.
  if (hop.openPorts?.length === 0)
    return containerField(objects, pod, ({ readinessProbe }) => !readinessProbe, "readinessProbe");
  const key = sender.service ?? "";
  const service = objects.services.get(key);
  if (service && !hasSelector(service)) return sliceField(slicesOf(objects, key)[0], key, "ports");
  return service && targetPortOf(service, sender.kind === "service" ? sender.port : sender.servicePort);
}

const targetPortOf = (service: Service, port: number | string | undefined): Check =>
  fieldOf("Service", objectKey(service), `spec.ports[${Math.max(0, portIndex(service, port))}].targetPort`);
