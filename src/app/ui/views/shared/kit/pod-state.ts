/** Maps a pod's state to its outline, its fill and its word, which are the same in every picture. */
import type { PodView, Version } from "../../../../../scene/model/pods";
import { text } from "../../../../i18n/text";
import { podProblemText } from "../../../../i18n/views";
import { entityMark } from "../../../core/navigation/entity-mark";
import { nextBackoff } from "./backoff";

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

/** A pod is filled only if it is reported as ready, and works. */
export const isFilled = (pod: PodView, truth: boolean): boolean =>
  pod.look === "ready" && fillOf(pod, truth) === "full";

/** The recorded look, or "believed" for a ghost pod. */
export const lookOf = (pod: PodView, truth: boolean): PodView["look"] | "believed" =>
  isGhost(pod, truth) ? "believed" : pod.look;

/** Abnormal pods are never hidden in a group. */
export const isAbnormal = (pod: PodView, truth: boolean): boolean =>
  (pod.look !== "ready" && pod.look !== "succeeded" && pod.look !== "creating") ||
  !pod.recorded ||
  isGhost(pod, truth);

function ownWord(pod: PodView, truth: boolean): string {
  const { words } = text.pod;
  if (pod.isStatic) return text.diagnosis.staticPod;
  if (isGhost(pod, truth)) return pod.unresponsive ? text.pod.unresponsive : words.believed;
  if (truth && pod.stillRuns) return text.pod.stillRuns;
  const hidden = !truth && (pod.word === "believed" || pod.word === "orphan");
  return words[hidden ? pod.look : pod.word];
}

/** The words for a pod's state, best first. An error has kubectl's STATUS, unless that would sound harmless. */
export function podWordings(pod: PodView, truth: boolean): readonly string[] {
  const { status, phase } = pod;
  const isError = lookOf(pod, truth) === "crash" && status !== phase && status !== "Completed";
  return isError ? [status, ownWord(pod, truth)] : [ownWord(pod, truth)];
}

/** Without `truth`, reflects only the recorded state. */
export const podStatusLabel = (pod: PodView, truth: boolean): string => podWordings(pod, truth)[0] ?? "";

/** A pod's tooltip and accessible description. */
export function podTitle(pod: PodView, truth: boolean): string {
  const reported = truth && pod.stillRuns ? `, ${text.pod.reportedAs(podStatusLabel(pod, false))}` : "";
  const word = podStatusLabel(pod, truth) + reported;
  const restarts = pod.restarts > 0 ? `, ${text.pod.restarts(pod.restarts)}` : "";
  const revision = pod.revision ? `, ${text.revisions.long[pod.revision]}` : "";
  const problem = podProblemText(pod);
  const { readyContainers: count } = pod;
  const ready = count ? `, ${text.pod.readyContainers(count.ready, count.total)}` : "";
  const backoff = nextBackoff(pod, truth) ? text.pod.backoff : "";
  const ignored = pod.notSimulated ? `${text.pod.notSimulated} ${pod.notSimulated}` : "";
  const notes = [problem, backoff, ignored, pod.standsIn ? text.pod.standsIn : ""].filter(
    (note) => note !== "",
  );
  return [`${pod.namespace}/${pod.name}: ${word}${ready}${restarts}${revision}`, ...notes].join(". ");
}

type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** The stylesheet has this many shapes, each with its own color. */
const SHAPES = 4;

export const shapeOf = (version: Version | undefined): number => (version?.rank ?? 0) % SHAPES;

/** The attributes by which the stylesheet draws a pod. */
export const podLookAttributes = (pod: PodView, truth: boolean): Attributes => ({
  "data-ghost": isGhost(pod, truth) || undefined,
  "data-look": pod.look,
  "data-fill": fillOf(pod, truth),
  "data-pod-shape": pod.version && shapeOf(pod.version),
});

export function podAttributes(pod: PodView, truth: boolean): Attributes {
  return {
    ...podLookAttributes(pod, truth),
    "data-pod-version": pod.tag,
    "data-entity": entityMark("pod", pod.uid),
    "data-pod": `${pod.namespace}/${pod.name}`,
    "data-believed": pod.recorded ? pod.status : "",
    "data-actual": pod.actual,
    "data-recorded": pod.recorded,
    "data-revision": pod.revision,
    "data-by-version": pod.isRevisionInVersion,
    "data-stands-in": pod.standsIn,
    "data-not-simulated": pod.notSimulated,
    title: podTitle(pod, truth),
  };
}
