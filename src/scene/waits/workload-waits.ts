/** Finds the timers for which the user's workloads wait. */
import type { Cluster } from "../../cluster/cluster";
import { objectKey } from "../../kubernetes/api/objects/meta";
import { untilDeadline } from "../../kubernetes/controllers/deployment/progress";
import { MINUTE, SECOND, type Micros } from "../../machine/kernel/time";
import { parseTime } from "../../shared/time/time";
import type { PodView } from "../model/pods";
import type { Wait } from "../model/timers";
import type { WorkloadView } from "../model/workloads";
import { earliest, withWait, type Outlook } from "../narration/outlook";
import { QUIET_TIME } from "../narration/problem-beats";
import { nextEvictionAttempt } from "../problems/drains";
import { AutoscalerWaits } from "./autoscaler-waits";
import { managerOf, nextSyncs } from "./controller-timers";
import { podWaits } from "./pod-waits";

/** A longer wait for a CronJob would take too long to simulate. */
const MAX_CRON_WAIT = 15 * MINUTE;
/** After this time without a beat, even a closing one, an operation counts as stuck. */
const STUCK_TIME = QUIET_TIME + 3 * SECOND;

export class WorkloadWaits {
  readonly #cluster: Cluster;
  readonly #autoscalers: AutoscalerWaits;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#autoscalers = new AutoscalerWaits(cluster);
  }

  /** @param quietTime the time since the last beat or action */
  addTo(
    usual: Outlook,
    pods: readonly PodView[],
    workloads: readonly WorkloadView[],
    quietTime: Micros,
  ): Outlook {
    const { kernel, recorded } = this.#cluster;
    const scaling = this.#autoscalers.find(workloads);
    const active = workloads.filter(({ progress }) => progress.state === "progressing");
    const steps: Wait[] = [
      ...pods.flatMap((view) => {
        const pod = view.look === "ready" ? undefined : recorded.pods.get(`${view.namespace}/${view.name}`);
        return pod ? podWaits(pod, view) : [];
      }),
      ...active.flatMap((workload) => this.#stepOf(workload)),
    ];
    const step = earliest(steps, kernel.now);
    const drain: Wait = { reason: "drain", end: nextEvictionAttempt(this.#cluster) };
    const outlook = withWait(withWait(usual, step), earliest([drain], kernel.now));
    if (step && outlook.until === step.end) return { ...outlook, isStep: true };
    // These timers run in the background, so they are the next event only if nothing else is, or only a retry.
    const { until, reason, unsettled } = outlook;
    const isFree = until === undefined || reason === "restart" || reason === "pull";
    if (!isFree || ((unsettled || until !== undefined) && quietTime < STUCK_TIME)) return outlook;
    const next = earliest([...scaling, ...workloads.flatMap((one) => this.#dueOf(one))], kernel.now);
    return next ? { until: next.end, reason: next.reason, unsettled } : outlook;
  }

  #nextSync(kind: string, key: string): Micros {
    return nextSyncs(managerOf(this.#cluster), `${kind.toLowerCase()}-controller`).get(key) ?? 0;
  }

  /** The timer between two steps of a controller. */
  #stepOf({ kind, namespace, name, replicaSets }: WorkloadView): Wait[] {
    const { jobs, statefulSets, daemonSets } = this.#cluster.recorded;
    const key = `${namespace}/${name}`;
    if (kind === "Job") {
      const { failed, active } = jobs.get(key)?.status ?? {};
      const end = this.#nextSync(kind, key);
      // The controller also delays each sync by up to a second, to batch the changes of pods.
      return failed && !active && end > this.#cluster.kernel.now + SECOND
        ? [{ reason: "job-back-off", end }]
        : [];
    }
    const set = (kind === "StatefulSet" ? statefulSets : kind === "DaemonSet" ? daemonSets : undefined)?.get(
      key,
    );
    if (set?.spec.minReadySeconds)
      return [{ reason: "min-ready", end: this.#nextSync(kind, objectKey(set)) }];
    return replicaSets.flatMap((one) =>
      one.ready > one.available
        ? { reason: "min-ready", end: this.#nextSync("ReplicaSet", `${namespace}/${one.name}`) }
        : [],
    );
  }

  /** A rollout's deadline, or a CronJob's first run. Later runs are like the first, and never end. */
  #dueOf({ kind, namespace, name, progress, rolling, cron }: WorkloadView): Wait[] {
    const key = `${namespace}/${name}`;
    const isRolling = kind === "Deployment" && rolling && progress.state === "progressing";
    const deployment = isRolling ? this.#cluster.recorded.deployments.get(key) : undefined;
    if (deployment) {
      // The controller's next sync may be that of an earlier deadline.
      const deadline = untilDeadline(deployment, deployment.status, 0);
      return deadline === undefined ? [] : [{ reason: "progress-deadline", end: deadline + SECOND }];
    }
    const cronJob = cron?.nextRunAt === undefined ? undefined : this.#cluster.recorded.cronJobs.get(key);
    if (!cronJob || cronJob.status.lastScheduleTime) return [];
    const end = this.#nextSync(kind, key);
    return end <= parseTime(cronJob.metadata.creationTimestamp) + MAX_CRON_WAIT
      ? [{ reason: "cron", end }]
      : [];
  }
}
