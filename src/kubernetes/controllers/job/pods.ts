/** Helpers that inspect a Job's pods (`pkg/controller/job/job_controller.go`, `indexed_job_utils.go`). */
import { isPodActive, isPodReady, podCondition } from "../../api/objects/meta";
import { parseTime } from "../../../shared/time/time";
import type { Job, Pod } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";

export const COMPLETION_INDEX = "batch.kubernetes.io/job-completion-index";
/** An index's previous failure count, used with `backoffLimitPerIndex`. */
export const INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count";

export function isIndexed(job: Job): boolean {
  return job.spec.completionMode === "Indexed";
}

/** Returns a pod's completion index, or undefined if it is missing or out of range. */
export function indexOf(job: Job, pod: Pod): number | undefined {
  const text = pod.metadata.annotations?.[COMPLETION_INDEX];
  const index = text === undefined || text === "" ? NaN : Number(text);
  return Number.isInteger(index) && index >= 0 && index < (job.spec.completions ?? 0) ? index : undefined;
}

export function indexFailures(pod: Pod): number {
  const count = Number(pod.metadata.annotations?.[INDEX_FAILURES] ?? 0);
  return Number.isInteger(count) && count >= 0 ? count : 0;
}

/** Whether terminating pods are replaced only once they have failed. */
export function replacesFailedOnly(job: Job): boolean {
  return job.spec.podReplacementPolicy === "Failed";
}

export function hasSucceeded(pod: Pod): boolean {
  return pod.status.phase === "Succeeded";
}

/** Terminating pods also count as failed, unless podReplacementPolicy is Failed. */
export function hasFailed(job: Job, pod: Pod): boolean {
  if (pod.status.phase === "Failed") return true;
  if (replacesFailedOnly(job)) return false;
  return pod.metadata.deletionTimestamp !== undefined && !hasSucceeded(pod);
}

/** Whether a pod is being deleted and is not yet in a terminal phase. */
export function isTerminating(pod: Pod): boolean {
  const { phase } = pod.status;
  return phase !== "Succeeded" && phase !== "Failed" && pod.metadata.deletionTimestamp !== undefined;
}

export function activePods(pods: readonly Pod[]): Pod[] {
  return pods.filter(isPodActive);
}

export function readyCount(pods: readonly Pod[]): number {
  return pods.filter(isPodReady).length;
}

/** The best estimate of when a pod finished. */
export function finishTime(pod: Pod): Micros {
  let last = NaN;
  for (const status of [
    ...(pod.status.containerStatuses ?? []),
    ...(pod.status.initContainerStatuses ?? []),
  ]) {
    const at = status.state?.terminated?.finishedAt;
    if (at !== undefined && !(parseTime(at) <= last)) last = parseTime(at);
  }
  if (!Number.isNaN(last)) return last;
  const { deletionTimestamp, deletionGracePeriodSeconds: grace = 0 } = pod.metadata;
  if (deletionTimestamp !== undefined) return parseTime(deletionTimestamp) - grace * 1_000_000;
  const ready = podCondition(pod, "Ready")?.lastTransitionTime;
  return parseTime(ready ?? pod.metadata.creationTimestamp);
}
