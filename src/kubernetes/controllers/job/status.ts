import { findCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { Job, JobCondition, JobStatus } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { JobOutcome } from "./job-outcome";

/** Builds `uncountedTerminatedPods`, omitting empty lists. */
export function uncountedStatus(
  succeeded: readonly string[],
  failed: readonly string[],
): NonNullable<JobStatus["uncountedTerminatedPods"]> {
  const lists: NonNullable<JobStatus["uncountedTerminatedPods"]> = {};
  if (succeeded.length > 0) lists.succeeded = [...succeeded];
  if (failed.length > 0) lists.failed = [...failed];
  return lists;
}

/** Sets a status counter, omitting it when zero. */
export function withCount(
  status: JobStatus,
  key: "active" | "succeeded" | "failed",
  value: number,
): JobStatus {
  const { [key]: _before, ...rest } = status;
  return value === 0 ? rest : { ...rest, [key]: value };
}

/** Sets a condition, unless it already has that status. */
export function withCondition(
  conditions: readonly JobCondition[] | undefined,
  type: string,
  status: "True" | "False",
  { reason, message }: Pick<JobOutcome, "reason" | "message">,
  now: Micros,
): JobCondition[] {
  const list = [...(conditions ?? [])];
  const known = findCondition(list, type);
  if (known?.status === status) return conditions as JobCondition[];
  const at = formatTime(now);
  const made = { type, status, lastProbeTime: at, lastTransitionTime: at, reason, message };
  return known === undefined ? [...list, made] : list.map((c) => (c === known ? made : c));
}

/** Updates the Suspended condition. */
export function withSuspension(job: Job, status: JobStatus, now: Micros): JobStatus {
  const known = findCondition(status.conditions, "Suspended");
  if (job.spec.suspend === true) {
    const { startTime: _begun, ...rest } = status;
    if (known?.status === "True") return rest;
    const why = { reason: "JobSuspended", message: "Job suspended" };
    return { ...rest, conditions: withCondition(status.conditions, "Suspended", "True", why, now) };
  }
  if (known?.status !== "True") {
    return status.startTime === undefined ? { ...status, startTime: formatTime(now) } : status;
  }
  const why = { reason: "JobResumed", message: "Job resumed" };
  const conditions = withCondition(status.conditions, "Suspended", "False", why, now);
  return { ...status, startTime: formatTime(now), conditions };
}

/** Sets the interim condition, and the terminal one once all pods have terminated. */
export function withOutcome(
  status: JobStatus,
  outcome: JobOutcome | undefined,
  final: boolean,
  now: Micros,
): JobStatus {
  if (outcome === undefined) return status;
  const interim = outcome.success ? "SuccessCriteriaMet" : "FailureTarget";
  let conditions = withCondition(status.conditions, interim, "True", outcome, now);
  if (final) {
    conditions = withCondition(conditions, outcome.success ? "Complete" : "Failed", "True", outcome, now);
  }
  const made = { ...status, conditions };
  return final && outcome.success ? { ...made, completionTime: formatTime(now) } : made;
}
