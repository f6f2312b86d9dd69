/** Validation of Job status (`validateJobStatus`, `ValidateJobStatusUpdate`). Only changed fields are checked. */
import { deepEqual } from "../../../shared/data/deep-equal";
import { invalid, invalidWhole, required } from "../field-error";
import type { FieldError } from "../field-error";
import { parseTime } from "../../../shared/time/time";
import { parseIndexes } from "../objects/job-indexes";
import { indexesProblem } from "../validation/job-indexes";
import { conditionStatus } from "../objects/meta";
import type { Job, JobStatus } from "../types";

const CONDITIONS = "status.conditions";

const isTrue = ({ conditions }: JobStatus, type: string): boolean =>
  conditionStatus(conditions, type) === "True";

export function validateJobStatusUpdate(next: Job, prev: Job, errors: FieldError[]): void {
  const [now, before] = [next.status, prev.status];
  validateEnd(next, prev, errors);
  validateIndexes(next, prev, errors);
  const { ready = 0, active = 0 } = now;
  if (ready > active && hasChanged(now, before, "ready", "active")) {
    errors.push(invalid("status.ready", ready, "cannot set more ready pods than active"));
  }
  for (const type of ["Failed", "Complete", "FailureTarget"]) {
    if (!isTrue(before, type) || isTrue(now, type)) continue;
    errors.push(invalidWhole(CONDITIONS, `cannot disable the terminal ${type}=True condition`));
  }
  for (const key of ["failed", "succeeded"] as const) {
    const count = now[key] ?? 0;
    if (count >= (before[key] ?? 0)) continue;
    errors.push(invalid(`status.${key}`, count, `cannot decrease the ${key} counter`));
  }
  const { completionTime: end, startTime: start } = now;
  if (end !== undefined && before.completionTime !== undefined && end !== before.completionTime) {
    errors.push(invalid("status.completionTime", end ?? null, "field is immutable"));
  }
  const resumes = isTrue(before, "Suspended") && !isTrue(now, "Suspended");
  if (
    before.startTime !== undefined &&
    start !== before.startTime &&
    next.spec.suspend !== true &&
    !resumes
  ) {
    errors.push(
      invalid("status.startTime", start ?? null, "field is immutable for unsuspended job once set"),
    );
  }
  if (isTrue(before, "SuccessCriteriaMet") && !isTrue(now, "SuccessCriteriaMet")) {
    errors.push(invalidWhole(CONDITIONS, "cannot disable the SuccessCriteriaMet=True condition"));
  }
}

function hasChanged(now: JobStatus, before: JobStatus, ...keys: readonly (keyof JobStatus)[]): boolean {
  return keys.some((key) => !deepEqual(now[key], before[key]));
}

/** A terminal condition is final and exclusive, and requires its interim condition and no remaining pods. */
function validateEnd({ spec, status: now }: Job, { status: before }: Job, errors: FieldError[]): void {
  const turned = (...types: string[]): boolean =>
    types.some((type) => isTrue(now, type) !== isTrue(before, type));
  const [complete, failed] = [isTrue(now, "Complete"), isTrue(now, "Failed")];
  const [target, met] = [isTrue(now, "FailureTarget"), isTrue(now, "SuccessCriteriaMet")];
  const { completionTime: end, startTime: start, uncountedTerminatedPods: uncounted } = now;
  const ended = complete || failed;
  const ends = turned("Complete", "Failed");
  const dated = turned("Complete") || hasChanged(now, before, "completionTime");
  const together = (wrong: boolean, text: string): void => {
    if (wrong) errors.push(invalidWhole(CONDITIONS, `cannot set ${text}`));
  };
  together(complete && failed && ends, "Complete=True and Failed=true conditions");
  together(
    complete && target && turned("Complete", "FailureTarget"),
    "Complete=True and FailureTarget=true conditions",
  );
  if (end !== undefined && !complete && dated) {
    const text = "cannot set completionTime when there is no Complete=True condition";
    errors.push(invalid("status.completionTime", end, text));
  }
  if (end === undefined && complete && dated) {
    errors.push(required("status.completionTime", "completionTime is required for Complete jobs"));
  }
  if (end !== undefined && start !== undefined && parseTime(end) < parseTime(start)) {
    errors.push(invalid("status.completionTime", end, "must be equal to or after `startTime`"));
  }
  together(
    failed && !target && turned("Failed"),
    "Failed=True condition without the FailureTarget=true condition",
  );
  together(
    complete && !met && turned("Complete", "SuccessCriteriaMet"),
    "Complete=True condition without the SuccessCriteriaMet=true condition",
  );
  for (const key of ["active", "terminating"] as const) {
    const count = now[key] ?? 0;
    if (!ended || count === 0 || (!ends && !hasChanged(now, before, key))) continue;
    errors.push(invalid(`status.${key}`, count, `${key}>0 is invalid for finished job`));
  }
  const isIdle = spec.suspend === true && spec.completions === 0;
  if (ended && start === undefined && !isIdle && (ends || hasChanged(now, before, "startTime"))) {
    errors.push(required("status.startTime", "startTime is required for finished job"));
  }
  const left = [...(uncounted?.failed ?? []), ...(uncounted?.succeeded ?? [])];
  if (ended && left.length > 0 && (ends || hasChanged(now, before, "uncountedTerminatedPods"))) {
    errors.push(invalid("status.uncountedTerminatedPods", uncounted, "must be empty for finished job"));
  }
  together(met && failed, "SuccessCriteriaMet=True and Failed=true conditions");
  together(met && target, "SuccessCriteriaMet=True and FailureTarget=true conditions");
}

function validateIndexes({ spec, status: now }: Job, { status: before }: Job, errors: FieldError[]): void {
  const { completions } = spec;
  if (!hasChanged(now, before, "completedIndexes", "failedIndexes")) return;
  const lists = new Map<string, readonly number[]>();
  for (const key of ["completedIndexes", "failedIndexes"] as const) {
    const text = now[key];
    if (text === undefined) continue;
    const list = parseIndexes(text, completions ?? Infinity);
    if (list !== undefined) lists.set(key, list);
    else if (hasChanged(now, before, key)) {
      const problem = indexesProblem(text, completions ?? Infinity);
      errors.push(invalid(`status.${key}`, text, `error parsing ${key}: ${problem}`));
    }
  }
  const { completedIndexes: done, failedIndexes: failed } = now;
  if (done && spec.completionMode !== "Indexed") {
    const text = "cannot set non-empty completedIndexes when non-indexed completion mode";
    errors.push(invalid("status.completedIndexes", done, text));
  }
  if (failed !== undefined && spec.backoffLimitPerIndex === undefined) {
    const text = "cannot set non-null failedIndexes when backoffLimitPerIndex is null";
    errors.push(invalid("status.failedIndexes", failed, text));
  }
  const both = lists.get("failedIndexes")?.find((index) => lists.get("completedIndexes")?.includes(index));
  if (both === undefined) return;
  const text = `failedIndexes and completedIndexes overlap at index ${both}`;
  errors.push(invalid("status.failedIndexes", failed, text));
}
