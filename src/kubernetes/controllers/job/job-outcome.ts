/** Decides whether a Job has succeeded or failed (`pkg/controller/job/job_controller.go`, `success_policy.go`). */
import { conditionStatus, findCondition } from "../../api/objects/meta";
import { parseIndexes } from "../../api/objects/job-indexes";
import { parseTime } from "../../../shared/time/time";
import type { Job, Pod } from "../../api/types";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { matchFailurePolicy } from "./failure-policy";
import { hasFailed, isIndexed } from "./pods";

/** A Job's terminal outcome and its reason. */
export interface JobOutcome {
  readonly success: boolean;
  readonly reason: string;
  readonly message: string;
}

export function isFinished(job: Job): boolean {
  const { conditions } = job.status;
  return (
    conditionStatus(conditions, "Complete") === "True" || conditionStatus(conditions, "Failed") === "True"
  );
}

/** A Job's pod counts, including the current sync. */
export interface Tally {
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: ReadonlySet<number>;
  readonly failedIndexes: ReadonlySet<number>;
}

/** Returns the outcome already recorded in an interim condition. */
export function announced({ status }: Job): JobOutcome | undefined {
  for (const [type, success] of [
    ["FailureTarget", false],
    ["SuccessCriteriaMet", true],
  ] as const) {
    const condition = findCondition(status.conditions, type);
    if (condition?.status !== "True") continue;
    return { success, reason: condition.reason ?? "", message: condition.message ?? "" };
  }
  return undefined;
}

/** Checks the Job's limits and pod failure policy. */
export function failureOf(job: Job, tally: Tally, now: Micros): JobOutcome | undefined {
  const fail = (reason: string, message: string): JobOutcome => ({ success: false, reason, message });
  for (const pod of tally.pods) {
    if (!hasFailed(job, pod) || job.spec.podFailurePolicy === undefined) continue;
    const { action, message } = matchFailurePolicy(job, pod);
    if (action === "FailJob") return fail("PodFailurePolicy", message);
  }
  const limit = job.spec.backoffLimit ?? 6;
  if (tally.failed > limit || pastRestarts(job, tally.active, limit)) {
    return fail("BackoffLimitExceeded", "Job has reached the specified backoff limit");
  }
  if (deadlineLeft(job, now) === 0) {
    return fail("DeadlineExceeded", "Job was active longer than specified deadline");
  }
  if (!isIndexed(job) || job.spec.backoffLimitPerIndex === undefined) return undefined;
  const maxFailed = job.spec.maxFailedIndexes;
  if (maxFailed !== undefined && tally.failedIndexes.size > maxFailed) {
    return fail(
      "MaxFailedIndexesExceeded",
      "Job has exceeded the specified maximal number of failed indexes",
    );
  }
  const completions = job.spec.completions ?? 0;
  const over = tally.failedIndexes.size + tally.succeededIndexes.size >= completions;
  return tally.failedIndexes.size > 0 && over ? fail("FailedIndexes", "Job has failed indexes") : undefined;
}

/** With restartPolicy OnFailure, container restarts count toward the backoff limit. */
function pastRestarts(job: Job, active: readonly Pod[], limit: number): boolean {
  if (job.spec.template.spec?.restartPolicy !== "OnFailure") return false;
  let restarts = 0;
  for (const { status } of active) {
    if (status.phase !== "Running" && status.phase !== "Pending") continue;
    for (const s of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
      restarts += s.restartCount;
    }
  }
  return limit === 0 ? restarts > 0 : restarts >= limit;
}

/** Microseconds until the deadline, 0 when it is past; undefined without one. */
export function deadlineLeft(job: Job, now: Micros): Micros | undefined {
  const seconds = job.spec.activeDeadlineSeconds;
  const { startTime } = job.status;
  if (seconds === undefined || startTime === undefined || job.spec.suspend === true) return undefined;
  return Math.max(0, parseTime(startTime) + seconds * SECOND - now);
}

/** Checks the Job's success policy. */
export function successByPolicy(job: Job, { succeededIndexes }: Tally): JobOutcome | undefined {
  for (const [i, rule] of (job.spec.successPolicy?.rules ?? []).entries()) {
    const wanted =
      rule.succeededIndexes === undefined
        ? undefined
        : parseIndexes(rule.succeededIndexes, job.spec.completions ?? 0);
    const counted =
      wanted === undefined ? succeededIndexes.size : wanted.filter((n) => succeededIndexes.has(n)).length;
    const needed = rule.succeededCount ?? wanted?.length ?? Infinity;
    if (counted >= needed) {
      return { success: true, reason: "SuccessPolicy", message: `Matched rules at index ${i}` };
    }
  }
  return undefined;
}

/** Checks whether all completions are reached or the work queue is done. `active` is the active pod count. */
export function completion(job: Job, tally: Tally, active: number): JobOutcome | undefined {
  const { completions } = job.spec;
  const enough =
    completions === undefined
      ? // Any success signals that no work is left; the other pods finish theirs.
        tally.succeeded > 0 && active === 0
      : tally.succeeded >= completions && active === 0;
  if (!enough) return undefined;
  const message = "Reached expected number of succeeded pods";
  return { success: true, reason: "CompletionsReached", message };
}
