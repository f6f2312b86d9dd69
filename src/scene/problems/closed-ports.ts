/** The links from a Service to pods that are ready, but do not listen on its target port. */
import type { Cluster } from "../../cluster/cluster";
import type { BrokenLink } from "../../cluster/diagnosis/link";
import { hasSelector } from "../../cluster/diagnosis/service";
import { templateOwnerOf } from "../../cluster/diagnosis/workload";
import type { Recorded } from "../../cluster/recorded";
import { isStandIn, openPortsOf, portState, processesAt } from "../../cluster/sockets";
import { serviceOfSlice } from "../../kubernetes/api/kinds/endpoint-slice";
import { isPodReady, joinKey, objectKey } from "../../kubernetes/api/objects/meta";
import type { EndpointSlice, Pod } from "../../kubernetes/api/types";
import { imageOf } from "../../kubernetes/node/runtime/known-images";
import { containersOn, type ContainerShim } from "../../kubernetes/node/runtime/shims";
import { SECOND } from "../../machine/kernel/time";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { START_TIMEOUT, type ProblemInput } from "./input";
import { memoizeByVersion } from "./memoize";
import {
  closedPortLink,
  protocolLinks,
  protocolOf,
  type PortBackend,
  type Sockets,
} from "../../cluster/diagnosis/port-links";
import { isRecord } from "../../shared/data/record";
import { evidenceOf } from "../../cluster/observation/evidence";

/** The time that a program may take between its first open port and its last. */
const BIND_TIME = 5 * SECOND;

/** The pods of a workload share their template, so a few of them stand for the rest. */
const MAX_EXAMINED = 3;

interface Endpoint {
  /** The pod's `namespace/name`. */
  readonly pod: string;
  readonly workload: string;
  readonly node: string;
  readonly ip: string;
}

/** The ready pods of one workload behind one port of a Service. */
interface Backend extends PortBackend {
  readonly endpoints: readonly Endpoint[];
}

const endpointsBySlice = new WeakMap<EndpointSlice, readonly Endpoint[]>();

function endpointsOf(recorded: Recorded, slice: EndpointSlice): readonly Endpoint[] {
  const endpoints =
    endpointsBySlice.get(slice) ??
    (slice.endpoints ?? []).flatMap(
      ({ targetRef, conditions, nodeName: node = "", addresses: [ip = ""] }) => {
        const key = joinKey(slice.metadata.namespace, targetRef?.name ?? "");
        const pod = conditions?.ready === false ? undefined : recorded.pods.get(key);
        return pod ? { pod: key, workload: templateOwnerOf(recorded, pod).id, node, ip } : [];
      },
    );
  endpointsBySlice.set(slice, endpoints);
  return endpoints;
}

/** The backends of each port of each Service. */
const backendsByPort = memoizeByVersion(
  ({ services, endpointSlices }) => services.version + endpointSlices.version,
  ({ recorded }): Backend[][] =>
    [...Map.groupBy(recorded.endpointSlices.values(), serviceOfSlice)].flatMap(([key = "", slices]) => {
      const service = recorded.services.get(key);
      // Clients of a headless Service choose their own port.
      if (!service || !hasSelector(service) || service.spec.clusterIP === "None") return [];
      // Add-ons, such as a mesh's gateways, publish ports that they open only once they are configured.
      if (isInSystemNamespace(service.metadata) || service.metadata.namespace.endsWith("-system")) return [];
      return (service.spec.ports ?? []).map(({ name = "" }, index) => {
        // A named target port may have another number in each slice.
        const byNumber = Map.groupBy(
          slices,
          ({ ports }) => ports?.find((one) => (one.name ?? "") === name)?.port,
        );
        return [...byNumber].flatMap(([targetPort, own]) => {
          if (targetPort === undefined) return [];
          const all = own.flatMap((slice) => endpointsOf(recorded, slice));
          return [...Map.groupBy(all, ({ workload }) => workload)].map(([workload, endpoints]): Backend => ({
            service,
            index,
            workload,
            targetPort,
            endpoints,
          }));
        });
      });
    }),
);

const declaredPorts = ({ spec }: Pod, { config }: ContainerShim): number[] =>
  [...spec.containers, ...(spec.initContainers ?? [])]
    .find(({ name }) => name === config.name)
    ?.ports?.map(({ containerPort }) => containerPort) ?? [];

/** Undefined while the pod may still open the port, or if its ports are only assumed. */
function examine(
  { recorded, kernel }: Cluster,
  { pod: key, node, ip }: Omit<Endpoint, "workload">,
  port: number,
): Sockets | undefined {
  const pod = recorded.pods.get(key);
  const host = kernel.network.hosts.get(node);
  // A mesh's sidecar accepts connections to any port, and may forward them to a loopback address.
  if (!pod || !host || !isPodReady(pod) || host.redirects.has(ip)) return undefined;
  const { uid } = pod.metadata;
  const containers = containersOn(host).filter(
    ({ alive, sandbox }) => alive && sandbox.config.podUid === uid,
  );
  if (!pod.spec.containers.every(({ name }) => containers.some(({ config }) => config.name === name)))
    return undefined;
  if (portState(host, ip, port) === "loopback") {
    const { group } = host.listener(ip, port)?.process ?? {};
    const loopback = containers.find(({ process }) => process?.group === group)?.config.name ?? "";
    return { pod, openPorts: [], loopback };
  }
  const processes = processesAt(host, ip).filter(({ group }) =>
    containers.some((one) => one.process?.group === group),
  );
  if (processes.some(isStandIn)) return undefined;
  const openPorts = [...new Set(openPortsOf(processes))];
  const isUncertain = (container: ContainerShim): boolean => {
    const own = openPortsOf(processes.filter(({ group }) => group === container.process?.group));
    const declared = declaredPorts(pod, container);
    const mayStart = own.length === 0 && (declared.length > 0 || openPorts.length === 0);
    if (kernel.now < container.startedAt + (mayStart ? START_TIMEOUT : BIND_TIME)) return true;
    // The model of an image may lack a secondary port, such as one for metrics.
    return [declared, imageOf(container.config)?.exposes ?? []].some(
      (expected) => expected.includes(port) && expected.some((one) => own.includes(one)),
    );
  };
  return containers.some(isUncertain) ? undefined : { pod, openPorts };
}

/** The sockets of a pod whose port the caller takes to be closed, even if its ports are only assumed. */
export function socketsOf(cluster: Cluster, pod: Pod, port: number): Sockets {
  const { nodeName: node = "" } = pod.spec;
  const { podIP: ip = "" } = pod.status;
  const host = cluster.kernel.network.hosts.get(node);
  const openPorts = [...new Set(openPortsOf(host ? processesAt(host, ip) : []))];
  return examine(cluster, { pod: objectKey(pod), node, ip }, port) ?? { pod, openPorts };
}

function linkOf({ cluster, workloads }: ProblemInput, backend: Backend, othersListen: boolean): BrokenLink[] {
  const { workload, targetPort, endpoints } = backend;
  const view = workloads.get(workload);
  // The new pods may listen on the port.
  if (view?.rolling && view.progress.state === "progressing") return [];
  let finding: Sockets | undefined;
  for (const endpoint of endpoints.slice(0, MAX_EXAMINED)) finding ??= examine(cluster, endpoint, targetPort);
  return finding ? [closedPortLink(evidenceOf(cluster), backend, finding, othersListen)] : [];
}

/** Simulated sockets have no protocol, so only a program's model can rule out UDP and SCTP. */
function takesOnlyTcp({ kernel }: Cluster, { node, ip }: Endpoint): boolean {
  const host = kernel.network.hosts.get(node);
  const processes = host ? processesAt(host, ip).filter(({ group }) => group) : [];
  return processes.length > 0 && processes.every(({ view }) => isRecord(view) && view["onlyTcp"] === true);
}

/** While all is well, this looks at one socket for each workload and port. */
export function closedPortLinks(input: ProblemInput): BrokenLink[] {
  const { hosts } = input.cluster.kernel.network;
  const isClosed = ({ endpoints, targetPort }: Backend): boolean =>
    !endpoints.some(({ node, ip }) => hosts.get(node)?.accepts(ip, targetPort));
  return backendsByPort(input.cluster).flatMap((backends) => {
    const [first] = backends;
    if (first && protocolOf(first) !== "TCP") {
      const isRefused = backends.every(({ endpoints: [one] }) => one && takesOnlyTcp(input.cluster, one));
      return isRefused ? protocolLinks(first) : [];
    }
    const closed = backends.filter(isClosed);
    return closed.flatMap((backend) => linkOf(input, backend, closed.length < backends.length));
  });
}
