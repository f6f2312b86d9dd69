import { templateWarnings } from "../warnings/workload";
import { ageColumn, column, nameColumn } from "../columns";
import { humanDuration } from "../notation/duration";
import { lazyRules } from "../lazy-rules";
import { conditionHolds } from "../objects/meta";
import { workloadColumns } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import { parseTime } from "../../../shared/time/time";
import type { Job } from "../types";

function statusCell(job: Job): string {
  const has = (type: string): boolean => conditionHolds(job.status.conditions, type);
  if (has("Complete")) return "Complete";
  if (has("Failed")) return "Failed";
  if (job.metadata.deletionTimestamp !== undefined) return "Terminating";
  for (const type of ["Suspended", "FailureTarget", "SuccessCriteriaMet"]) if (has(type)) return type;
  return "Running";
}

function completionsCell({ spec, status }: Job): string {
  const succeeded = status.succeeded ?? 0;
  if (spec.completions !== undefined) return `${succeeded}/${spec.completions}`;
  const parallelism = spec.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationCell({ status }: Job, nowUs: number): string {
  if (status.startTime === undefined) return "";
  const end = status.completionTime === undefined ? nowUs : parseTime(status.completionTime);
  return humanDuration(end - parseTime(status.startTime));
}

export const jobs = defineResource<Job>({
  group: "batch",
  version: "v1",
  kind: "Job",
  resource: "jobs",
  categories: ["all"],
  namespaced: true,
  emptyStatus: {},
  subresources: { status: STATUS },
  fields: { "status.successful": (job) => String(job.status.succeeded ?? 0) },
  columns: [
    nameColumn(),
    column("Status", statusCell, { description: "How far it has come." }),
    column("Completions", completionsCell, { description: "How many pods have succeeded, of how many." }),
    column("Duration", durationCell, { description: "How long it has run, or took." }),
    ageColumn(),
    ...workloadColumns<Job>(),
  ],
  defaults: (job) => lazyRules.get().job.defaults(job),
  prepareCreate: (job) => lazyRules.get().job.prepareCreate(job),
  validate: (job) => lazyRules.get().job.validate(job),
  validateUpdate: (next, prev) => lazyRules.get().job.validateUpdate(next, prev),
  validateStatusUpdate: (next, prev) => lazyRules.get().job.validateStatusUpdate(next, prev),
  warnings: templateWarnings("spec.template", (job) => job.spec.template, true),
});
