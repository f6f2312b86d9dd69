/** Chooses the pods that are drawn on a worker. */
import type { LoopsView } from "../../../../scene/loops/types";
import type { PodView } from "../../../worker/protocol/protocol";
import { isGhost } from "../shared/kit/pod-state";

/** A pod that is only bound to the node is not there until its kubelet has acted. */
function isPresent(pod: PodView, truth: boolean): boolean {
  if (!truth) return pod.recorded && pod.status !== "Pending";
  if (pod.recorded && pod.status === "ContainerCreating") return true;
  return pod.actual !== "none" || isGhost(pod, truth) || pod.look === "terminating" || pod.look === "crash";
}

/** @param pods all pods of one worker */
export function followedPods(
  { workload, uids }: Pick<LoopsView, "workload" | "uids">,
  pods: readonly PodView[],
  truth: boolean,
): PodView[] {
  const known = new Set(uids);
  const isFollowed = (pod: PodView): boolean =>
    pod.recorded ? pod.workload === workload || known.has(pod.owner) : known.has(pod.uid);
  return pods.filter((pod) => isFollowed(pod) && isPresent(pod, truth));
}
