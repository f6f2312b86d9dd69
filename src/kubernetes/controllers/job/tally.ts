/**
 * Counts each finished pod of a Job exactly once: the pod keeps a finalizer until its uid is in the status, and the
 * status keeps the uid until the finalizer is gone (`pkg/controller/job/job_controller.go`
 * trackJobStatusAndRemoveFinalizers).
 */
import { formatIndexes, readIndexes } from "../../api/objects/job-indexes";
import type { Job, JobStatus, Pod } from "../../api/types";
import { matchFailurePolicy } from "./failure-policy";
import type { Tally } from "./job-outcome";
import { failuresByIndex } from "./plan";
import { activePods, hasFailed, hasSucceeded, indexOf, isIndexed } from "./pods";
import { isTracked } from "../../api/objects/job-tracking";

/** Maximum pods counted per sync. */
const MAX_UNCOUNTED = 500;

export interface Count extends Tally {
  /** Finished pods that still have the finalizer. */
  readonly ended: readonly Pod[];
  /** Finished pods that are not yet in the status. */
  readonly newlySucceeded: readonly Pod[];
  readonly newlyFailed: readonly Pod[];
  /** UIDs kept in the status until the finalizers are removed. */
  readonly uncounted: { readonly succeeded: readonly string[]; readonly failed: readonly string[] };
}

/**
 * @param released uids of pods whose finalizer removal the watch has not yet confirmed
 * @param isLost the Job has failed, so every running pod counts as failed however it exits
 */
export function countPods(
  job: Job,
  pods: readonly Pod[],
  released: ReadonlySet<string>,
  isLost = false,
): Count {
  const known = job.status.uncountedTerminatedPods ?? {};
  const listed = new Set([...(known.succeeded ?? []), ...(known.failed ?? [])]);
  const tracked = pods.filter((pod) => isTracked(pod) && !released.has(pod.metadata.uid));
  const ended = tracked
    .filter((pod) => isLost || hasSucceeded(pod) || hasFailed(job, pod))
    .slice(0, MAX_UNCOUNTED);
  const fresh = ended.filter((pod) => !listed.has(pod.metadata.uid));
  const newlySucceeded = fresh.filter(hasSucceeded);
  const newlyFailed = fresh.filter((pod) => !hasSucceeded(pod) && counts(job, pod));
  const uncounted = {
    succeeded: [...(known.succeeded ?? []), ...(isIndexed(job) ? [] : newlySucceeded.map(uidOf))],
    failed: [...(known.failed ?? []), ...newlyFailed.map(uidOf)],
  };
  const succeededIndexes = succeededOf(job, newlySucceeded);
  return {
    pods,
    active: activePods(pods),
    ended,
    newlySucceeded,
    newlyFailed,
    uncounted,
    succeededIndexes,
    failedIndexes: failedOf(job, pods, succeededIndexes),
    succeeded: isIndexed(job)
      ? succeededIndexes.size
      : (job.status.succeeded ?? 0) + uncounted.succeeded.length,
    failed: (job.status.failed ?? 0) + uncounted.failed.length,
  };
}

function uidOf(pod: Pod): string {
  return pod.metadata.uid;
}

/** Excludes failures that the policy ignores, and pods with invalid indexes. */
function counts(job: Job, pod: Pod): boolean {
  if (isIndexed(job) && indexOf(job, pod) === undefined) return false;
  return job.spec.podFailurePolicy === undefined || matchFailurePolicy(job, pod).action !== "Ignore";
}

function succeededOf(job: Job, fresh: readonly Pod[]): Set<number> {
  if (!isIndexed(job)) return new Set();
  const indexes = readIndexes(job.status.completedIndexes, job.spec.completions ?? 0);
  for (const pod of fresh) {
    const index = indexOf(job, pod);
    if (index !== undefined) indexes.add(index);
  }
  return indexes;
}

function failedOf(job: Job, pods: readonly Pod[], succeeded: ReadonlySet<number>): Set<number> {
  const limit = job.spec.backoffLimitPerIndex;
  if (!isIndexed(job) || limit === undefined) return new Set();
  const indexes = readIndexes(job.status.failedIndexes, job.spec.completions ?? 0);
  for (const [index, { count, pod }] of failuresByIndex(job, pods)) {
    const indexFailed = count > limit || matchFailurePolicy(job, pod).action === "FailIndex";
    if (indexFailed && !succeeded.has(index)) indexes.add(index);
  }
  return indexes;
}

/** Formats the completed and failed indexes as compressed ranges. */
export function indexTexts(job: Job, count: Tally): Pick<JobStatus, "completedIndexes" | "failedIndexes"> {
  const texts: Pick<JobStatus, "completedIndexes" | "failedIndexes"> = {};
  if (!isIndexed(job)) return texts;
  if (count.succeededIndexes.size > 0) texts.completedIndexes = formatIndexes(count.succeededIndexes);
  if (job.spec.backoffLimitPerIndex !== undefined) texts.failedIndexes = formatIndexes(count.failedIndexes);
  return texts;
}
