import { parseImageReference } from "../../shared/kubernetes/image-reference";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import { podRequests } from "../../kubernetes/api/objects/pod-requests";
import { podSummary } from "../../kubernetes/api/printing/pod";
import type { Container, ContainerStatus, Pod } from "../../kubernetes/api/types";
import { SCHEDULER_NAME } from "../../kubernetes/scheduler/config";
import type { ActualContainer, ActualPodState } from "../actual";
import { podProblem, type PodProblem } from "../../cluster/diagnosis/pod";
import type { PodBlocker } from "../../cluster/diagnosis/blocker";
import { resourcesOf } from "./container-resources";
import { isDrawnAsProcess } from "./machine-part";
import { shortPodName } from "../pod-name";
import type { ActualPod, ContainerView, PodLook, PodRevision, PodView, PodWord } from "../model/pods";
import type { TimerView } from "../model/timers";

/** A pod's placement on the stage, derived from its owners and host. */
export interface PodPlace {
  readonly workload: string;
  readonly revision?: PodRevision | undefined;
  readonly version?: PodView["version"] | undefined;
  readonly isRevisionInVersion?: boolean;
  readonly slot: number;
  readonly timers: readonly TimerView[];
  readonly why: string;
  readonly blocker?: PodBlocker | undefined;
  /** True if the pod's Node is not reported as Ready. */
  readonly isNodeUnready?: boolean;
  /** True if the pod's machine has no power. */
  readonly noPower?: boolean;
}

function schedulingOf({ spec, status }: Pod): Partial<PodView> {
  const { priority, tolerations = [] } = spec;
  const nominatedNode = status.nominatedNodeName;
  const tolerated = tolerations
    .filter(({ key }) => !key?.startsWith("node.kubernetes.io/"))
    .map(({ key, operator, value = "", effect }) => ({
      ...(key && { key }),
      ...(operator !== "Exists" && { value }),
      ...(effect && { effect }),
    }));
  return {
    ...(priority ? { priority } : {}),
    ...(nominatedNode && !spec.nodeName ? { nominatedNode } : {}),
    ...(status.conditions?.some(({ reason }) => reason === "PreemptionByScheduler") && { isPreempted: true }),
    ...(tolerated.length > 0 && { tolerated }),
  };
}

function tagOf([first]: readonly { readonly image?: string }[]): Pick<PodView, "tag"> | undefined {
  const { tag, digest } = parseImageReference(first?.image ?? "") ?? {};
  if (tag === undefined) return undefined;
  return { tag: digest && tag === "latest" ? `@${digest.slice("sha256:".length).slice(0, 5)}` : tag };
}

/** Builds the view of a pod from its object in etcd and its actual state on the host. */
export function podView(pod: Pod, actual: ActualPodState | undefined, place: PodPlace): PodView {
  const { status, ready, total } = podSummary(pod);
  const actualState = actualOf(actual, pod);
  const problem = podProblem(pod);
  const look = lookOf(pod, problem, status, actualState);
  const requests = podRequests(pod);
  const statuses = pod.status.containerStatuses ?? [];
  const { schedulerName: scheduler = SCHEDULER_NAME } = pod.spec;
  const stillRuns =
    place.isNodeUnready && actualState === "ready" && (look === "not-ready" || look === "terminating");
  return {
    uid: pod.metadata.uid,
    namespace: pod.metadata.namespace,
    name: pod.metadata.name,
    shortName: shortPodName(pod.metadata.name),
    ...tagOf(pod.spec.containers),
    node: pod.spec.nodeName ?? "",
    workload: place.workload,
    owner: pod.metadata.ownerReferences?.find((o) => o.controller && o.kind !== "Node")?.uid ?? "",
    ...(place.revision && { revision: place.revision }),
    ...(place.version && { version: place.version }),
    ...(place.isRevisionInVersion && { isRevisionInVersion: true }),
    recorded: true,
    status,
    phase: pod.status.phase ?? "Pending",
    believedReady: isPodReady(pod),
    actual: actualState,
    look,
    word: wordOf(look, problem, actualState),
    restarts: statuses.reduce((sum, s) => sum + s.restartCount, 0),
    ip: pod.status.podIP ?? "",
    slot: place.slot,
    containers: pod.spec.containers.map((c) => containerView(c.name, c.image ?? "", statuses, actual)),
    ...(total > 1 && { readyContainers: { ready, total } }),
    timers: place.timers,
    // During a back-off, only the last exit still says why the container cannot start.
    why: (problem?.cause === "start" && problem.message) || place.why,
    ...(place.blocker && { blocker: place.blocker }),
    cpuMilli: requests.cpuMilli,
    memoryBytes: requests.memoryBytes,
    ...(actual?.containers.some((container) => container.standsIn) ? { standsIn: true } : {}),
    ...(actual && notSimulatedIn(actual.containers)),
    ...(actual?.containers.some(({ alive, hangs }) => alive && hangs) ? { unresponsive: true } : {}),
    ...(stillRuns && { stillRuns }),
    ...(place.noPower && { noPower: true }),
    ...(scheduler !== SCHEDULER_NAME && { scheduler }),
    ...(!isInSystemNamespace(pod.metadata) && { ...schedulingOf(pod), ...resourcesOf(pod.spec) }),
    system: isDrawnAsProcess(pod),
  };
}

/** Builds the view of a pod that runs on a host without an object: a deleted pod, or a static pod. */
export function orphanView(actual: ActualPodState, host: string, slot: number): PodView {
  return {
    uid: actual.uid,
    namespace: actual.namespace,
    name: actual.name,
    shortName: shortPodName(actual.name),
    ...tagOf(actual.containers),
    node: host,
    workload: "",
    owner: "",
    recorded: false,
    status: "Unknown",
    phase: "Unknown",
    believedReady: false,
    actual: actualOf(actual),
    look: "unknown",
    word: "orphan",
    ...(actual.isStatic && { isStatic: true }),
    restarts: 0,
    ip: actual.ip,
    slot,
    containers: actual.containers.map((c) => ({
      name: c.name,
      image: c.image,
      state: c.alive ? "Running" : "Terminated",
      ready: false,
      restarts: 0,
      alive: c.alive,
    })),
    timers: [],
    why: "",
    cpuMilli: 0,
    memoryBytes: 0,
    system: false,
  };
}

/** Summarizes a pod's actual state on its host. */
export function actualOf(actual: ActualPodState | undefined, pod?: Pod): ActualPod {
  if (actual === undefined) return "none";
  if (actual.containers.length === 0) return "starting";
  const alive = actual.containers.filter((c) => c.alive);
  if (alive.length === 0) return actual.containers.some((c) => c.exited) ? "exited" : "starting";
  // An init container that runs does not stand in for one that has yet to start.
  const expected = pod?.spec.containers ?? actual.containers;
  if (!expected.every(({ name }) => alive.some((c) => c.name === name))) return "running";
  const specOf = (name: string): Container | undefined => pod?.spec.containers.find((c) => c.name === name);
  const podPorts = alive.flatMap(({ ports }) => ports);
  return alive.every((c) => !c.hangs && (c.standsIn || isListening(specOf(c.name), c.ports, podPorts)))
    ? "ready"
    : "running";
}

/**
 * True if the container listens on a declared or probed port. Declarations are only informative, so another port
 * counts too, or none if none is declared, unless a probe expects a closed one.
 * @param podPorts the open ports of all containers, any of which a probe can reach
 */
function isListening(
  container: Container | undefined,
  open: ActualContainer["ports"],
  podPorts: ActualContainer["ports"],
): boolean {
  const { ports = [], readinessProbe, livenessProbe, startupProbe } = container ?? {};
  if (ports.some(({ containerPort }) => open.includes(containerPort))) return true;
  const probed = [readinessProbe, livenessProbe, startupProbe].flatMap((probe) =>
    (probe?.httpGet ?? probe?.tcpSocket)?.host
      ? []
      : ((probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port ?? []),
  );
  if (probed.some((port) => typeof port === "number" && open.includes(port))) return true;
  // A name that no declaration resolves says nothing about the container.
  if (ports.length === 0) return probed.every((port) => typeof port !== "number" || podPorts.includes(port));
  return open.length > 0 && probed.every((port) => typeof port === "number" && podPorts.includes(port));
}

function lookOf(pod: Pod, problem: PodProblem | undefined, status: string, actual: ActualPod): PodLook {
  if (pod.metadata.deletionTimestamp !== undefined) return "terminating";
  if (pod.status.phase === "Succeeded") return "succeeded";
  if (problem !== undefined && problem.cause !== "unschedulable") return "crash";
  if (pod.spec.nodeName === undefined || pod.spec.nodeName === "") return "pending";
  if (pod.status.phase === "Running") return isPodReady(pod) ? "ready" : "not-ready";
  if (status === "Unknown") return "unknown";
  return actual === "none" && status === "Pending" ? "pending" : "creating";
}

function wordOf(look: PodLook, problem: PodProblem | undefined, actual: ActualPod): PodWord {
  if (look === "ready") return actual === "none" || actual === "exited" ? "believed" : "ready";
  if (look !== "crash") return look;
  if (problem?.cause === "crash" && problem.reason === "Completed") return "exited";
  if (problem?.cause === "start") return "cannot-start";
  return problem?.cause === "image" ? "no-image" : problem?.cause === "failed" ? "failed" : "crash";
}

function containerView(
  name: string,
  image: string,
  statuses: readonly ContainerStatus[],
  actual: ActualPodState | undefined,
): ContainerView {
  const s = statuses.find((x) => x.name === name);
  return {
    name,
    image,
    state: stateText(s),
    ready: s?.ready ?? false,
    restarts: s?.restartCount ?? 0,
    alive: actual?.containers.some((c) => c.name === name && c.alive) ?? false,
  };
}

function stateText(s: ContainerStatus | undefined): string {
  if (s?.state?.running) return "Running";
  if (s?.state?.waiting) return `Waiting: ${s.state.waiting.reason ?? ""}`;
  if (s?.state?.terminated) return `Terminated: ${s.state.terminated.reason ?? ""}`;
  return "Waiting";
}

function notSimulatedIn(containers: ActualPodState["containers"]): Pick<PodView, "notSimulated"> | undefined {
  const names = containers.flatMap(({ notSimulated = [] }) => notSimulated);
  return names.length === 0 ? undefined : { notSimulated: [...new Set(names)].join(", ") };
}
