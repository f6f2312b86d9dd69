/** Predicts pod counts from the declared replicas, so that the stage can reserve space in advance. */
import type { HostView } from "../../../../../scene/model/hosts";
import type { WorkloadView } from "../../../../../scene/model/workloads";

export const DEFAULT_PODS_PER_NODE = 110;

const takesPods = ({ node }: HostView): boolean => node?.word === "Ready" && node.schedulable;

/** Slots that each worker needs for user pods. `taken` is the number in use on the fullest worker. */
export function slotsNeeded(
  workloads: readonly WorkloadView[],
  workers: readonly HostView[],
  taken: number,
): number {
  let [wanted, existing] = [0, 0];
  for (const { want, rolling, maxTotal, system, pods } of workloads) {
    if (system) continue;
    wanted += rolling ? Math.max(want, maxTotal) : want;
    existing += pods.length;
  }
  // Assume that the scheduler spreads pods evenly, within 10%.
  const perWorker = Math.floor(1.1 * Math.ceil(wanted / Math.max(1, workers.filter(takesPods).length)));
  return Math.max(taken, wanted > existing ? Math.min(perWorker, DEFAULT_PODS_PER_NODE) : 0);
}

/** True while pods are being added or removed. Ignores Jobs, whose pods remain after completing. */
export const hasPodChurn = (workloads: readonly WorkloadView[]): boolean =>
  workloads.some(
    ({ kind, cron, want, misscheduled = 0, pods, progress: { state } }) =>
      kind !== "Job" &&
      !cron &&
      (state === "progressing" || state === "failed" || pods.length > want + misscheduled),
  );
