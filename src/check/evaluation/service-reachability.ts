/** Does anybody hear the requests that a Service sends on? */
import { actualPods } from "../../scene/actual";
import { hostUid } from "../../scene/pod-timers";
import { workloadOf } from "../../scene/workload-views";
import { serviceOfSlice } from "../../sim/api/kinds/endpoint-slice";
import { selectsPod } from "../../sim/api/objects/policy-selection";
import { compileLabelMap } from "../../sim/api/requests/selector";
import type { NetworkPolicy, Pod, Service } from "../../sim/api/types";
import type { Cluster } from "../../sim/cluster/cluster";

/** @param unknown pods of which it is taken that they listen */
export function isReachable(cluster: Cluster, service: Service, unknown: (pod: Pod) => boolean): boolean {
  if (expectsNoEndpoints(cluster, service)) return true;
  const all = ends(cluster, service);
  const isAnswered = all.some(({ pod, ports }) => {
    // A headless Service sends no requests: it gives names, whatever ports it lists.
    const isUsed = ports.some(({ port }) => port !== undefined && listens(cluster, pod, port));
    if (service.spec.clusterIP === "None" && !isUsed) return true;
    // Without ports it sends to any; a name that no port of the pods has leads to none.
    if (ports.length === 0) return (service.spec.ports ?? []).length === 0;
    return ports.some(({ port, protocol = "TCP" }) =>
      protocol !== "TCP"
        ? !takesOnlyTcp(cluster, pod)
        : port !== undefined &&
          (unknown(pod) || listens(cluster, pod, port)) &&
          sealedBy(cluster, pod, port).length === 0,
    );
  });
  return isAnswered && closedEndpoints(cluster, service, unknown).length === 0;
}

/** Pods that do not listen where others do to which it sends the same requests. */
function closedEndpoints(cluster: Cluster, service: Service, unknown: (pod: Pod) => boolean): readonly Pod[] {
  // Whoever looks up a headless Service chooses a pod on purpose.
  if (service.spec.clusterIP === "None") return [];
  const all = ends(cluster, service);
  const hears = (pod: Pod, port: number): boolean => unknown(pod) || listens(cluster, pod, port);
  const heard = new Set(
    all.flatMap(({ pod, ports }) =>
      ports.flatMap(({ name = "", port }) => (port !== undefined && hears(pod, port) ? [name] : [])),
    ),
  );
  return all.flatMap(({ pod, ports }) =>
    ports.some(
      ({ name = "", port, protocol = "TCP" }) =>
        protocol === "TCP" && port !== undefined && heard.has(name) && !hears(pod, port),
    )
      ? [pod]
      : [],
  );
}

/** Of a Service whose pods are ready, and which nobody hears, or not all of them. */
export function whyUnreachable(cluster: Cluster, service: Service, unknown: (pod: Pod) => boolean): string {
  const deaf = closedEndpoints(cluster, service, unknown).map((pod) => workloadOf(cluster.recorded, pod));
  const names = [...new Set(deaf)].map((id) => id.split("/").at(-1));
  if (names.length > 0)
    return `Some requests fail: it also sends them to pods of ${names.join(", ")}, which do not listen there.`;
  const all = ends(cluster, service);
  const spoken = new Set(all.flatMap(({ ports }) => ports.map(({ protocol = "TCP" }) => protocol)));
  if (spoken.size > 0 && !spoken.has("TCP"))
    return `It sends requests over ${[...spoken].join(" and ")}, and its pods listen for TCP alone.`;
  const policies = all.flatMap(({ pod, ports }) =>
    ports.flatMap(({ port }) => (port === undefined ? [] : sealedBy(cluster, pod, port))),
  );
  if (policies.length === 0) return "Its pods do not listen where it sends requests.";
  return `No pod gets through to its pods: NetworkPolicy ${[...new Set(policies)].join(", ")} lets none of them in.`;
}

/** Who sleeps on purpose is not to answer, nor is anybody whom others look after. */
function expectsNoEndpoints({ recorded }: Cluster, { metadata, spec }: Service): boolean {
  if (spec.selector === undefined || spec.type === "ExternalName") return true;
  const selects = compileLabelMap(spec.selector);
  return [...recorded.deployments.values(), ...recorded.statefulSets.values()].some(
    (workload) =>
      workload.spec.replicas === 0 &&
      workload.metadata.namespace === metadata.namespace &&
      selects.matches(workload.spec.template.metadata?.labels),
  );
}

interface Endpoint {
  readonly pod: Pod;
  readonly ports: readonly { readonly name?: string; readonly port?: number; readonly protocol?: string }[];
}

/** Where it sends requests now. */
function ends({ recorded }: Cluster, { metadata }: Service): readonly Endpoint[] {
  const key = `${metadata.namespace}/${metadata.name}`;
  return [...recorded.endpointSlices.values()]
    .filter((slice) => serviceOfSlice(slice) === key)
    .flatMap(({ endpoints, ports }) =>
      (endpoints ?? []).flatMap(({ targetRef, conditions }) => {
        const pod = recorded.pods.get(`${targetRef?.namespace}/${targetRef?.name}`);
        return pod === undefined || conditions?.ready === false ? [] : [{ pod, ports: ports ?? [] }];
      }),
    );
}

const listens = ({ kernel }: Cluster, { spec, status }: Pod, port: number): boolean =>
  kernel.network.hosts.get(spec.nodeName ?? "")?.isTaken(status.podIP ?? "", port) === true;

/** The network here tells no protocols apart: only what runs in a pod can say that it takes no other. */
function takesOnlyTcp({ kernel }: Cluster, pod: Pod): boolean {
  const host = kernel.network.hosts.get(pod.spec.nodeName ?? "");
  const running =
    host &&
    actualPods(host)
      .get(hostUid(pod))
      ?.containers.filter(({ alive }) => alive);
  return running?.every(({ onlyTcp }) => onlyTcp) === true;
}

/** Their pods and networks may be where these manifests are not. */
const namesOthers = ({ spec }: NetworkPolicy): boolean =>
  spec.ingress?.some(({ from }) =>
    from?.some((peer) => peer.ipBlock !== undefined || peer.namespaceSelector !== undefined),
  ) === true;

/** The policies that let no pod of the cluster come to this port; none where somebody gets in. */
function sealedBy({ recorded, kernel }: Cluster, pod: Pod, port: number): readonly string[] {
  const guards = [...recorded.networkPolicies.values()].filter(
    (policy) => policy.spec.policyTypes?.includes("Ingress") === true && selectsPod(policy, pod),
  );
  if (guards.length === 0 || guards.some(namesOthers)) return [];
  const host = kernel.network.hosts.get(pod.spec.nodeName ?? "");
  const { podIP: ip = "" } = pod.status;
  // Who is on the network of a machine is part of it: the machine itself gets in everywhere.
  const others = [...recorded.pods.values()].filter(({ spec }) => spec.hostNetwork !== true);
  const passes = others.some(({ status: { podIP: source = ip } }) => {
    const packet = { protocol: "TCP", source, ip, port } as const;
    return source !== ip && host?.packetFilter?.(packet, true) === undefined;
  });
  return passes ? [] : guards.map(({ metadata }) => metadata.name);
}
