import { defaultPodTemplate } from "../defaults/pod-spec";
import { invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import { conditionStatus } from "../objects/meta";
import { compileLabelSelector } from "../requests/selector";
import type { Job, JobSpec } from "../types";
import { validateJobBody, validateJobSpecUpdate, validateJobStatus } from "../validation/job";
import { isDns1123Label } from "../validation/names";
import { validateLabelSelector } from "../validation/scheduling";
import { validateJobStatusUpdate } from "./job-status";
import { deepEqual } from "../../../shared/data/deep-equal";

/** Job pod labels. The legacy unprefixed ones are also still set. */
const JOB_NAME = "batch.kubernetes.io/job-name";
const CONTROLLER_UID = "batch.kubernetes.io/controller-uid";
const LEGACY_JOB_NAME = "job-name";
const LEGACY_CONTROLLER_UID = "controller-uid";

const BACKOFF_LIMIT = 6;
const MAX_INT32 = 2_147_483_647;

function defaultSpec(spec: JobSpec): JobSpec {
  const made: JobSpec = Object.assign({}, spec);
  // With neither set, the Job runs one pod. With only parallelism, it is a work queue.
  if (made.completions === undefined && made.parallelism === undefined) made.completions = 1;
  made.parallelism ??= 1;
  made.backoffLimit ??= made.backoffLimitPerIndex === undefined ? BACKOFF_LIMIT : MAX_INT32;
  made.completionMode ??= "NonIndexed";
  made.suspend ??= false;
  made.manualSelector ??= false;
  made.podReplacementPolicy ??= made.podFailurePolicy === undefined ? "TerminatingOrFailed" : "Failed";
  if (made.podFailurePolicy !== undefined) made.podFailurePolicy = defaultPolicy(made.podFailurePolicy);
  made.template = defaultPodTemplate(made.template);
  return made;
}

type FailurePolicy = NonNullable<JobSpec["podFailurePolicy"]>;

/** The status in `onPodConditions` defaults to True. */
export function defaultPolicy(policy: FailurePolicy): FailurePolicy {
  const rules = (policy.rules ?? []).map((rule) => {
    if (rule.onPodConditions === undefined) return rule;
    const onPodConditions = rule.onPodConditions.map((c) => ({ ...c, status: c.status || "True" }));
    return { ...rule, onPodConditions };
  });
  return { ...policy, rules };
}

/** Generates unique pod labels and a selector for the Job, unless `manualSelector` is set. */
function withSelector(job: Job): Job {
  const template = job.spec.template ?? {};
  const { name, uid } = job.metadata;
  const labels: Record<string, string> = {
    [LEGACY_JOB_NAME]: name,
    [JOB_NAME]: name,
    [LEGACY_CONTROLLER_UID]: uid,
    [CONTROLLER_UID]: uid,
    ...template.metadata?.labels,
  };
  const selector = job.spec.selector ?? {};
  const matchLabels = { [CONTROLLER_UID]: uid, ...selector.matchLabels };
  const metadata = { ...template.metadata, labels };
  const spec = { ...job.spec, selector: { ...selector, matchLabels }, template: { ...template, metadata } };
  return { ...job, spec };
}

function prepareCreate(job: Job): Job {
  const made = job.spec.manualSelector === true ? job : withSelector(job);
  const labels = made.spec.template?.metadata?.labels;
  const own = made.metadata.labels;
  if (labels === undefined || (own !== undefined && Object.keys(own).length > 0)) return made;
  return { ...made, metadata: { ...made.metadata, labels } };
}

function validateGenerated(job: Job, errors: FieldError[]): void {
  if (job.spec.manualSelector === true || job.spec.selector === undefined) return;
  const labels = job.spec.template?.metadata?.labels ?? {};
  const { name, uid } = job.metadata;
  const expected: Record<string, string> = {
    [LEGACY_CONTROLLER_UID]: uid,
    [LEGACY_JOB_NAME]: name,
    [CONTROLLER_UID]: uid,
    [JOB_NAME]: name,
  };
  const field = "spec.template.metadata.labels";
  for (const [key, value] of Object.entries(expected)) {
    if (labels[key] === undefined) errors.push(required(`${field}[${key}]`, `must be '${value}'`));
    else if (labels[key] !== value) {
      errors.push(invalid(`${field}[${key}]`, labels, `must be '${value}'`));
    }
  }
  if (!compileLabelSelector(job.spec.selector).matches(expected)) {
    errors.push(invalid("spec.selector", job.spec.selector, "`selector` not auto-generated"));
  }
}

/** @param isChecked whether to validate the generated labels */
function validate(job: Job, isChecked: boolean): FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = job;
  const before = errors.length;
  if (spec.selector !== undefined) validateLabelSelector(spec.selector, "spec.selector", errors);
  const selects = errors.length === before;
  if (selects && isChecked) validateGenerated(job, errors);
  validateJobBody(spec, "spec", errors);
  if (spec.selector === undefined) errors.push(required("spec.selector"));
  if (
    spec.selector === undefined ||
    (selects && !compileLabelSelector(spec.selector).matches(spec.template?.metadata?.labels))
  ) {
    const labels = spec.template?.metadata?.labels ?? null;
    const text = "`selector` does not match template `labels`";
    errors.push(invalid("spec.template.metadata.labels", labels, text));
  }
  validateHostnames(job, errors);
  return errors;
}

/** An indexed Job's longest pod hostname must be a valid DNS label. */
function validateHostnames({ spec, metadata }: Job, errors: FieldError[]): void {
  if (spec.completionMode !== "Indexed" || (spec.completions ?? 0) <= 0) return;
  const longest = `${metadata.name}-${(spec.completions ?? 0) - 1}`;
  if (isDns1123Label(longest, false).length === 0) return;
  const text = `will not able to create pod with invalid DNS label: ${longest}`;
  errors.push(invalid("metadata.name", metadata.name, text));
}

/** Whether pod resources and placement are still mutable: the Job is suspended and has no active pods. */
function isOpen({ spec, status }: Job): boolean {
  if (spec.suspend !== true || (status.active ?? 0) > 0) return false;
  return status.startTime === undefined || conditionStatus(status.conditions, "Suspended") === "True";
}

export const job: LazyRules["job"] = {
  defaults: (obj) => ({ ...obj, spec: defaultSpec(obj.spec) }),
  prepareCreate,
  validate: (obj) => validate(obj, true),
  validateUpdate(next, prev) {
    if (next.spec === prev.spec) return [];
    const errors = validate(
      next,
      !deepEqual(next.spec.template?.metadata?.labels, prev.spec.template.metadata?.labels),
    );
    validateJobSpecUpdate(next.spec, prev.spec, isOpen(prev), errors);
    return errors;
  },
  validateStatusUpdate(next, prev) {
    const errors: FieldError[] = [];
    validateJobStatus(next.status, errors);
    validateJobStatusUpdate(next, prev, errors);
    return errors;
  },
};
