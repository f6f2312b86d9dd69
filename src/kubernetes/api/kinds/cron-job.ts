import { templateWarnings } from "../warnings/workload";
import { ageColumn, column, nameColumn } from "../columns";
import { translateTimestamp } from "../notation/duration";
import { lazyRules } from "../lazy-rules";
import { integerColumn, NONE, orNone, selectorCell, templateColumns } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { CronJob } from "../types";

export const cronJobs = defineResource<CronJob>({
  group: "batch",
  version: "v1",
  kind: "CronJob",
  resource: "cronjobs",
  shortNames: ["cj"],
  categories: ["all"],
  namespaced: true,
  emptyStatus: {},
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Schedule", (job) => job.spec.schedule, { description: "When it is due." }),
    column("Timezone", (job) => orNone(job.spec.timeZone), { description: "By which clocks." }),
    column("Suspend", (job) => (job.spec.suspend === true ? "True" : "False"), {
      description: "Whether it makes no more Jobs for now.",
    }),
    integerColumn("Active", (job) => job.status.active?.length, "How many of its Jobs are running."),
    column(
      "Last Schedule",
      ({ status }, nowUs) =>
        status.lastScheduleTime === undefined ? NONE : translateTimestamp(status.lastScheduleTime, nowUs),
      { description: "Time since it last made a Job." },
    ),
    ageColumn(),
    ...templateColumns<CronJob>(
      (job) => job.spec.jobTemplate?.spec?.template,
      (job) => selectorCell(job.spec.jobTemplate?.spec?.selector),
    ),
  ],
  defaults: (job) => lazyRules.get().cronJob.defaults(job),
  validate: (job) => lazyRules.get().cronJob.validate(job),
  validateUpdate: (next, prev) => lazyRules.get().cronJob.validateUpdate(next, prev),
  warnings: templateWarnings("spec.jobTemplate.spec.template", (c) => c.spec.jobTemplate?.spec?.template),
});
