/** The final status of a terminated pod (`pkg/kubelet/status/status_manager.go` TerminatePod). */
import { setCondition } from "../../../api/objects/meta";
import type { ContainerStatus, Pod, PodCondition, PodStatus } from "../../../api/types";
import { LOST } from "../status/container-statuses";
import { isSidecar, isStatic } from "./pod-kind";

/** Marks containers with an unknown exit as failed, unless they could never have started, and sets the final phase. */
export function endedStatus(pod: Pod, status: PodStatus): PodStatus {
  const { phase, initContainerStatuses: init = [], containerStatuses = [] } = status;
  const tried = init.findLastIndex(hasMoved);
  const ended: PodStatus = { ...status };
  if (wasInitialized(pod, status)) ended.containerStatuses = containerStatuses.map(lostUnlessEnded);
  if (init.length > 0) {
    ended.initContainerStatuses = init.map((s, i) => (i <= Math.max(0, tried) ? lostUnlessEnded(s) : s));
  }
  if (!isStatic(pod) && phase !== "Succeeded") ended.phase = "Failed";
  return ended;
}

export type EvictionCause = "pressure" | "shutdown" | "limit";

/** A pod that exceeded its own storage limit gets no `DisruptionTarget` condition. */
export function evictedStatus(
  pod: Pod,
  before: PodStatus,
  cause: EvictionCause,
  message: string,
  now: string,
): PodStatus {
  const status = {
    ...before,
    phase: "Failed",
    reason: cause === "shutdown" ? "Terminated" : "Evicted",
    message,
  };
  if (cause === "limit") return status;
  const disruption: PodCondition = {
    type: "DisruptionTarget",
    status: "True",
    reason: "TerminationByKubelet",
    message,
    lastTransitionTime: now,
  };
  if (pod.metadata.generation !== undefined) disruption.observedGeneration = pod.metadata.generation;
  return { ...status, conditions: setCondition(before.conditions, disruption) };
}

function lostUnlessEnded(status: ContainerStatus): ContainerStatus {
  if (status.state?.terminated !== undefined) return status;
  return { ...status, state: LOST, ready: false, started: false };
}

/** Whether the container has left its initial waiting state. */
function hasMoved({ state, lastState }: ContainerStatus): boolean {
  return state?.waiting === undefined || lastState?.terminated !== undefined;
}

/** Whether the pod completed initialization. */
function wasInitialized({ spec }: Pod, { containerStatuses, initContainerStatuses }: PodStatus): boolean {
  const last = spec.initContainers?.at(-1);
  if (last === undefined || containerStatuses?.some(hasMoved) === true) return true;
  const status = initContainerStatuses?.find((s) => s.name === last.name);
  return isSidecar(last)
    ? status?.state?.running !== undefined && status.started === true
    : status?.state?.terminated?.exitCode === 0;
}
