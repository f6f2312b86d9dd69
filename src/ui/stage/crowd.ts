/** How many pods there are and soon will be: what is declared comes, and the stage makes room for it at once. */
import type { HostView, WorkloadView } from "../../scene/types";

export const USUAL_MAX_PODS = 110;

const takesPods = ({ node }: HostView): boolean => node?.word === "Ready" && node.schedulable;

/** Slots that each worker needs for people's pods. `taken`: those of the fullest one. */
export function slotsNeeded(
  workloads: readonly WorkloadView[],
  workers: readonly HostView[],
  taken: number,
): number {
  let [wanted, there] = [0, 0];
  for (const { want, rolling, maxTotal, system, pods } of workloads) {
    if (system) continue;
    wanted += rolling ? Math.max(want, maxTotal) : want;
    there += pods.length;
  }
  // The scheduler spreads them evenly, but for one in ten.
  const each = Math.floor(1.1 * Math.ceil(wanted / Math.max(1, workers.filter(takesPods).length)));
  return Math.max(taken, wanted > there ? Math.min(each, USUAL_MAX_PODS) : 0);
}

/** Do pods come or go? A Job's come to an end by themselves, and stay. */
export const isMoving = (workloads: readonly WorkloadView[]): boolean =>
  workloads.some(
    ({ kind, want, believedReady, pods, rolling }) =>
      kind !== "Job" && (rolling || believedReady !== want || pods.length !== want),
  );
