/** Maps a pod's state to its outline and fill. */
import type { PodView } from "../../../../../scene/model/pods";

export type Fill = "full" | "half" | "low" | "none";

const BY_LOOK: Readonly<Record<PodView["look"], Fill>> = {
  ready: "full",
  "not-ready": "half",
  creating: "low",
  pending: "none",
  crash: "none",
  terminating: "full",
  succeeded: "full",
  unknown: "none",
};

/** The fill shows the actual state with `truth`, otherwise the believed state. */
export function fillOf(pod: PodView, truth: boolean): Fill {
  if (pod.look === "succeeded") return "full";
  if (!truth) return BY_LOOK[pod.look];
  if (pod.unresponsive) return "none";
  switch (pod.actual) {
    case "ready":
      return "full";
    case "running":
      return "half";
    case "starting":
      return "low";
    case "none":
    case "exited":
      return "none";
  }
}

/** True if the pod is recorded as running, or as being started, but nothing runs or responds. */
export function isGhost(pod: PodView, truth: boolean): boolean {
  const { look, recorded, noPower, phase } = pod;
  if (!truth || !recorded) return false;
  if (look === "creating" || look === "crash") return noPower === true && phase !== "Failed";
  return (look === "ready" || look === "not-ready") && fillOf(pod, true) === "none";
}

/** The recorded look, or "believed" for a ghost pod. */
export const lookOf = (pod: PodView, truth: boolean): PodView["look"] | "believed" =>
  isGhost(pod, truth) ? "believed" : pod.look;

/** Abnormal pods are never hidden in a group. */
export const isAbnormal = (pod: PodView, truth: boolean): boolean =>
  (pod.look !== "ready" && pod.look !== "succeeded" && pod.look !== "creating") ||
  !pod.recorded ||
  isGhost(pod, truth);
