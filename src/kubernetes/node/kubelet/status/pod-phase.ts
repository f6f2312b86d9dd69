import { restartsAfter } from "../../../api/objects/restarts";
import type { Container, ContainerStatus, Pod, PodStatus } from "../../../api/types";
import { isSidecar, isStatic } from "../pods/pod-kind";
import { wasReset } from "../pods/restart-all";

export type Phase = "Pending" | "Running" | "Succeeded" | "Failed";

export interface PhaseInput {
  /** The pod has terminated, and no container will start again. */
  readonly terminal: boolean;
  /** Whether any regular container has started in the sandbox. */
  readonly begun: boolean;
}

interface Counts {
  running: number;
  waiting: number;
  stopped: number;
  succeeded: number;
  /** Stopped containers that will not restart. */
  over: number;
  unknown: number;
}

/** Derives the pod phase from container statuses (`pkg/kubelet/kubelet_pods.go` getPhase). */
export function podPhase(pod: Pod, status: PodStatus, { terminal, begun }: PhaseInput): Phase {
  const counts: Counts = { running: 0, waiting: 0, stopped: 0, succeeded: 0, over: 0, unknown: 0 };
  const init = countInit(pod, status, counts);
  if (init.failed) return "Failed";
  for (const container of pod.spec.containers) {
    countOne(pod, container, find(status.containerStatuses, container.name), counts);
  }
  if (init.plain || (init.sidecar && !begun) || counts.waiting > 0 || counts.unknown > 0) return "Pending";
  if (counts.running > 0) return "Running";
  if (counts.stopped === 0) return "Pending";
  const ended = counts.stopped === counts.succeeded ? "Succeeded" : "Failed";
  if (terminal && !isStatic(pod)) return ended;
  return counts.stopped === counts.over ? ended : "Running";
}

function find(statuses: readonly ContainerStatus[] | undefined, name: string): ContainerStatus | undefined {
  if (statuses === undefined) return undefined;
  for (const status of statuses) if (status.name === name) return status;
  return undefined;
}

/** The container's last exit code, even while waiting to restart. Ignores RestartAllContainers. */
function lastEnd(status: ContainerStatus | undefined): number | undefined {
  if (status?.state?.waiting !== undefined && wasReset(status)) return undefined;
  const ended =
    status?.state?.terminated ??
    (status?.state?.waiting === undefined ? undefined : status.lastState?.terminated);
  return ended?.exitCode;
}

/** Checks for pending and permanently failed init containers. */
function countInit(
  pod: Pod,
  status: PodStatus,
  counts: Counts,
): { plain: boolean; sidecar: boolean; failed: boolean } {
  const pending = { plain: false, sidecar: false, failed: false };
  for (const container of pod.spec.initContainers ?? []) {
    const state = find(status.initContainerStatuses, container.name);
    const exitCode = lastEnd(state);
    if (!isSidecar(container)) {
      if (exitCode === undefined) pending.plain = true;
      else if (exitCode !== 0) pending.failed ||= !restartsAfter(container, pod.spec, exitCode);
    } else if (state?.state?.running !== undefined) {
      counts.running++;
      if (state.started !== true) pending.sidecar = true;
    } else if (state === undefined) counts.unknown++;
    else if (exitCode === undefined) {
      counts.waiting++;
      pending.sidecar = true;
    }
  }
  return pending;
}

function countOne(pod: Pod, container: Container, status: ContainerStatus | undefined, counts: Counts): void {
  const exitCode = lastEnd(status);
  if (status?.state?.running !== undefined) counts.running++;
  else if (exitCode !== undefined) {
    counts.stopped++;
    if (exitCode === 0) counts.succeeded++;
    if (!restartsAfter(container, pod.spec, exitCode)) counts.over++;
  } else if (status?.state?.waiting === undefined) counts.unknown++;
  else counts.waiting++;
}
