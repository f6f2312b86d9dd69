import type { Pod } from "../types";

/** The finalizer that keeps a pod until its Job has counted it. */
export const TRACKING = "batch.kubernetes.io/job-tracking";

export function isTracked(pod: Pod): boolean {
  return pod.metadata.finalizers?.includes(TRACKING) === true;
}
