import { qosClass } from "../../../api/objects/qos";
import { formatTime } from "../../../../shared/time/time";
import type { Container, Pod, PodStatus } from "../../../api/types";
import type { Micros } from "../../../../machine/kernel/time";
import type { PodStatus as CriPod } from "../../runtime/cri/types";
import { containerStatuses, type ContainerFacts } from "./container-statuses";
import { podConditions } from "./pod-conditions";
import { endedStatus } from "../pods/pod-end";
import { podPhase, type Phase } from "./pod-phase";
import { restartsAll as wantsAllRestarted, toReset } from "../pods/restart-all";
import type { ResizeConditions } from "../resize/resize-manager";

export interface StatusInput {
  readonly pod: Pod;
  /** The runtime status, if any. */
  readonly runtime: CriPod | undefined;
  /** The status reported so far. */
  readonly previous: PodStatus;
  readonly facts: ContainerFacts;
  /** Undefined if the pod was never resized. */
  readonly resize: ResizeConditions | undefined;
  readonly hostIp: string;
  readonly now: Micros;
  /** The pod has terminated, and no container will start again. */
  readonly terminal: boolean;
}

/** The status of a pod as the kubelet reports it (`pkg/kubelet/kubelet_pods.go` generateAPIPodStatus). */
export function podStatusOf(input: StatusInput): PodStatus {
  const { pod, runtime, previous, facts, hostIp, terminal } = input;
  const { initContainers, containers } = pod.spec;
  const now = formatTime(input.now);
  const restartsAll = wantsAllRestarted(pod, runtime, previous);
  let status: PodStatus = { qosClass: qosClass(pod.spec) };
  if (pod.metadata.generation !== undefined) status.observedGeneration = pod.metadata.generation;
  if (initContainers !== undefined && initContainers.length > 0) {
    const before = previous.initContainerStatuses ?? [];
    const context = { isInit: true, terminal, restartsAll };
    status.initContainerStatuses = containerStatuses(pod, initContainers, runtime, before, facts, context);
  }
  const context = { isInit: false, terminal, restartsAll };
  const before = previous.containerStatuses ?? [];
  status.containerStatuses = containerStatuses(pod, containers, runtime, before, facts, context);
  const { ephemeralContainers } = pod.spec;
  if (ephemeralContainers !== undefined && ephemeralContainers.length > 0) {
    const known = previous.ephemeralContainerStatuses ?? [];
    const list = ephemeralContainers as Container[];
    status.ephemeralContainerStatuses = containerStatuses(pod, list, runtime, known, facts, context);
  }
  const ended = previous.phase === "Failed" || previous.phase === "Succeeded";
  status.phase = ended
    ? (previous.phase as Phase)
    : podPhase(pod, status, { terminal, begun: hasBegun(pod, runtime) });
  if (previous.reason !== undefined && ended) status.reason = previous.reason;
  if (previous.message !== undefined && ended) status.message = previous.message;
  if (terminal) status = endedStatus(pod, status);
  status.startTime = previous.startTime ?? now;
  status.hostIP = hostIp;
  status.hostIPs = [{ ip: hostIp }];
  const sandbox = runtime?.sandboxes[0];
  const sandboxReady = sandbox?.state === "READY";
  const ip = podIp(pod, hostIp, sandboxReady ? sandbox.ip : "", previous);
  if (ip !== "") {
    status.podIP = ip;
    status.podIPs = [{ ip }];
  }
  status.conditions = podConditions(previous.conditions ?? [], {
    pod,
    phase: status.phase as Phase,
    containers: status.containerStatuses ?? [],
    initContainers: status.initContainerStatuses ?? [],
    resize: input.resize,
    sandboxReady,
    restartsAll: restartsAll && toReset(pod, runtime).length > 0,
    now,
  });
  return status;
}

/** Whether any regular container has started in the pod's sandbox. */
function hasBegun(pod: Pod, runtime: CriPod | undefined): boolean {
  const sandboxId = runtime?.sandboxes[0]?.id;
  const isRegular = (name: string): boolean => pod.spec.containers.some((c) => c.name === name);
  return runtime?.containers.some((c) => c.sandboxId === sandboxId && isRegular(c.name)) === true;
}

/** The sandbox IP, or the host IP with hostNetwork. Keeps the previous IP once the sandbox is gone. */
function podIp(pod: Pod, hostIp: string, sandboxIp: string, previous: PodStatus): string {
  if (pod.spec.hostNetwork === true) return hostIp;
  return sandboxIp === "" ? (previous.podIP ?? "") : sandboxIp;
}
