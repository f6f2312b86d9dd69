/** Decides which pods a picture keeps when it cannot draw all of them. */
import type { PodView } from "../../../../../scene/model/pods";
import { isAbnormal } from "./pod-state";

export const hasEnded = ({ look, phase }: PodView): boolean =>
  look === "terminating" || phase === "Succeeded" || phase === "Failed";

/** A crashing pod has the phase Running, but its container waits. */
const isRunning = ({ look, phase }: PodView): boolean => phase === "Running" && look !== "crash";

/**
 * One pod with a problem, then those that run, those that wait, and those that have ended. Of each, abnormal pods come
 * first, and the order is otherwise kept.
 */
export function byImportance(pods: readonly PodView[], truth: boolean): PodView[] {
  const isNormal = (pod: PodView): number => Number(!isAbnormal(pod, truth));
  const example = pods.find((pod) => isAbnormal(pod, truth) && !hasEnded(pod));
  const rank = (pod: PodView): number => (pod === example ? 0 : hasEnded(pod) ? 3 : isRunning(pod) ? 1 : 2);
  return pods.toSorted((a, b) => rank(a) - rank(b) || isNormal(a) - isNormal(b));
}
