/** Stories about Jobs and CronJobs. */
import { job, jobSpec, object } from "./manifests";
import type { StoryRunner, Step, Stories } from "./story-runner";
import { apply, gone, has, mark, patch, ready, snapshot, timed, until } from "./steps";

const BY_INDEX = "exit $JOB_COMPLETION_INDEX";

const isFinished = (play: StoryRunner): boolean =>
  has(play.one("jobs"), "Complete") || has(play.one("jobs"), "Failed");
const suspend = (is: boolean): Step => patch("job work", { spec: { suspend: is } });

/** The tolerance allows for the time that kubelets take for each pod. */
function runJob(script: string, spec: object, tolerance = 6): Step[] {
  return [
    apply(job(script, spec)),
    mark,
    timed("the job is over", isFinished, tolerance, 150),
    2,
    "get jobs,pods",
  ];
}

function cronJob(name: string, script: string, more: object): object {
  const spec = { schedule: "* * * * *", jobTemplate: { spec: jobSpec(script) }, ...more };
  return object("batch/v1", "CronJob", name, { spec });
}

export const JOBS: Stories = {
  cronjob: [
    apply(
      cronJob("plain", "true", { successfulJobsHistoryLimit: 1 }),
      cronJob("forbid", "sleep 500", { concurrencyPolicy: "Forbid" }),
      cronJob("replace", "sleep 500", { concurrencyPolicy: "Replace" }),
      cronJob("rests", "true", { suspend: true }),
    ),
    until("the first jobs", (play) => play.all("jobs").length >= 3),
    75,
    "get cronjobs",
    "create job manual --from cronjob/rests",
    8,
  ],
  "job-backoff": runJob("exit 3", { backoffLimit: 3 }, 9),
  "job-parallel": runJob("sleep 2", { completions: 4, parallelism: 2 }),
  "job-indexed": runJob(BY_INDEX, {
    completions: 3,
    parallelism: 3,
    completionMode: "Indexed",
    backoffLimitPerIndex: 1,
  }),
  "job-policy": runJob("exit 42", {
    podFailurePolicy: { rules: [{ action: "FailJob", onExitCodes: { operator: "In", values: [42] } }] },
  }),
  "job-deadline": runJob("sleep 500", { activeDeadlineSeconds: 10 }),
  "job-success": runJob(BY_INDEX, {
    completions: 2,
    parallelism: 1,
    completionMode: "Indexed",
    successPolicy: { rules: [{ succeededIndexes: "0" }] },
  }),
  "job-suspend": [
    apply(job("sleep 15", { suspend: true, ttlSecondsAfterFinished: 5 })),
    3,
    "get job",
    suspend(false),
    ready(1),
    suspend(true),
    9,
    snapshot("suspended"),
    suspend(false),
    until("the job is over", isFinished),
    mark,
    timed("it is cleared away", gone("jobs"), 2),
  ],
  "job-pod-deleted": [
    apply(job("sleep 500", { backoffLimit: 1 })),
    ready(1),
    "delete pod --all",
    ready(1),
    "delete pod --all",
    until("the job is over", isFinished),
  ],
};
