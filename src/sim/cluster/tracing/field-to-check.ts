/** Names the field that most likely causes a failed hop. */
import type {
  DnsHop,
  FieldToCheck,
  IngressHop,
  NoEndpointsReason,
  PodHop,
  ServiceHop,
  TraceHop,
} from "../../../shared/contracts/request-trace";
import { controllerOf, joinKey, objectKey, splitKey } from "../../api/objects/meta";
import { compileLabelMap } from "../../api/requests/selector";
import type { Container, Pod, Service } from "../../api/types";
import type { Recorded } from "../recorded";
import { noEndpointsReason, portIndex, selectedPods } from "./service-hop";

type Check = FieldToCheck | undefined;

const fieldOf = (kind: string, key: string | undefined, field: string): Check =>
  key === undefined ? undefined : { kind, ...splitKey(key), field };

/** @param earlier the hops before the failed one */
export function fieldToCheck(objects: Recorded, hop: TraceHop, earlier: readonly TraceHop[]): Check {
  switch (hop.kind) {
    case "dns":
      return hop.failure ? fieldToCheck(objects, hop.failure, []) : checkName(objects, hop);
    case "load-balancer":
      return hop.cause === "not-listening" ? fieldOf("Service", hop.service, "spec.ports") : undefined;
    case "service":
      return checkService(objects, hop);
    case "ingress":
      return checkIngress(objects, hop);
    case "policy":
      return fieldOf(
        "NetworkPolicy",
        hop.policies.find((key) => objects.networkPolicies.get(key)),
        `spec.${hop.direction}`,
      );
    case "pod":
      return checkPod(objects, hop, earlier);
    case "route":
    case "tunnel":
      return undefined;
  }
}

function checkName(objects: Recorded, { cause, service, caller, name, depth }: DnsHop): Check {
  if (cause !== "name-not-found") return undefined;
  if (service !== undefined) return checkEndpoints(objects, service, noEndpointsReason(objects, service));
  const hasName = ({ env = [] }: Container): boolean => env.some(({ value }) => value?.includes(name));
  return depth === 0 ? undefined : containerField(objects, objects.pods.get(caller), hasName, "env");
}

function checkService(objects: Recorded, { cause, service, stale, via, reason, port }: ServiceHop): Check {
  if (stale || service === undefined) return undefined;
  if (cause === "no-endpoints") return checkEndpoints(objects, service, reason, port);
  if (cause === "no-rule") return fieldOf("Service", service, "spec.ports");
  if (cause === "unreachable") return fieldOf("Service", service, "spec.loadBalancerSourceRanges");
  return fieldOf("Service", service, `spec.${via === "clusterIP" ? "internal" : "external"}TrafficPolicy`);
}

function checkIngress(objects: Recorded, hop: IngressHop): Check {
  const { api, cause, service = "", servicePort } = hop;
  if (cause === "no-endpoints") {
    const backend = objects.services.get(service);
    if (backend && portIndex(backend, servicePort) >= 0)
      return checkEndpoints(objects, service, hop.reason, servicePort);
    return fieldOf(api, hop.object, "spec.rules");
  }
  if (cause !== "no-ingress-rule") return undefined;
  const [host = ""] = hop.requestHost.split(":");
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

function checkEndpoints(
  objects: Recorded,
  key: string,
  reason?: NoEndpointsReason,
  port?: number | string,
): Check {
  const service = objects.services.get(key);
  if (service === undefined || reason === "stale") return undefined;
  if (reason === "port-not-found") return targetPortOf(service, port);
  if (reason === "no-ready-pod") {
    const [pod] = selectedPods(objects, service);
    const failsProbe = ({ name, readinessProbe }: Container): boolean =>
      readinessProbe !== undefined &&
      pod?.status.containerStatuses?.some(
        (status) => status.name === name && !status.ready && status.state?.running,
      ) === true;
    return containerField(objects, pod, failsProbe, "readinessProbe");
  }
  const selector = compileLabelMap(service.spec.selector);
  const workload = [...objects.deployments.values(), ...objects.statefulSets.values()].find(
    ({ metadata, spec }) =>
      reason === "no-matching-pod" &&
      metadata.namespace === service.metadata.namespace &&
      selector.matches(spec.template.metadata?.labels),
  );
  if (workload === undefined) return fieldOf("Service", key, "spec.selector");
  return workload.spec.replicas === 0
    ? fieldOf(workload.kind, objectKey(workload), "spec.replicas")
    : undefined;
}

function checkPod(objects: Recorded, hop: PodHop, earlier: readonly TraceHop[]): Check {
  const pod = objects.pods.get(hop.pod ?? "");
  const isServer = ({ name }: Container): boolean => name === hop.container;
  if (hop.cause === "loopback-only") {
    const container = pod?.spec.containers.find(isServer);
    return containerField(objects, pod, isServer, container?.command && !container.args ? "command" : "args");
  }
  if (hop.reason === "hung") return containerField(objects, pod, isServer, "livenessProbe");
  if (hop.cause !== "not-listening") return undefined;
  // An ingress controller may have tried other pods first.
  const sender = earlier.findLast(
    (other) =>
      (other.kind === "service" && other.source === hop.source) ||
      (other.kind === "ingress" && other.pod === hop.caller),
  );
  if (sender?.kind !== "ingress" && (sender?.kind !== "service" || sender.stale)) return undefined;
  // A probe keeps requests away from a pod that does not listen yet.
  if (hop.openPorts?.length === 0)
    return containerField(objects, pod, ({ readinessProbe }) => !readinessProbe, "readinessProbe");
  const service = objects.services.get(sender.service ?? "");
  return service && targetPortOf(service, sender.kind === "service" ? sender.port : sender.servicePort);
}

const targetPortOf = (service: Service, port: number | string | undefined): Check =>
  fieldOf("Service", objectKey(service), `spec.ports[${Math.max(0, portIndex(service, port))}].targetPort`);

/** A field of the first matching container, in the workload that owns the pod. */
function containerField(
  objects: Recorded,
  pod: Pod | undefined,
  matches: (container: Container) => boolean,
  field: string,
): Check {
  const index = pod?.spec.containers.findIndex(matches) ?? -1;
  if (pod === undefined || index < 0) return undefined;
  const { namespace } = pod.metadata;
  const path = `spec.containers[${index}].${field}`;
  const parent = controllerOf(pod);
  if (parent === undefined || parent.kind === "Node") return fieldOf("Pod", objectKey(pod), path);
  const replicaSet =
    parent.kind === "ReplicaSet" ? objects.replicaSets.get(joinKey(namespace, parent.name)) : undefined;
  const { kind, name } = (replicaSet && controllerOf(replicaSet)) ?? parent;
  return { kind, namespace, name, field: `spec.template.${path}` };
}
