/** What the outline and the fill of a pod say. */
import type { PodView } from "../../scene/types";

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

/** What fills the outline: with the truth shown, what runs on the machine; without, what the cluster believes. */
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

/** Recorded as running, but nothing runs or responds: the gap that the product is about. */
export const isGhost = (pod: PodView, truth: boolean): boolean =>
  truth && pod.recorded && (pod.look === "ready" || pod.look === "not-ready") && fillOf(pod, true) === "none";

/** What a pod looks like: as recorded, unless that is known to be wrong. */
export const lookOf = (pod: PodView, truth: boolean): PodView["look"] | "believed" =>
  isGhost(pod, truth) ? "believed" : pod.look;

/** Never grouped away. */
export const isAbnormal = (pod: PodView, truth: boolean): boolean =>
  (pod.look !== "ready" && pod.look !== "succeeded" && pod.look !== "creating") ||
  !pod.recorded ||
  isGhost(pod, truth);
