import { findCondition, isPodReady } from "../../kubernetes/api/objects/meta";
import type { Node, Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { containerProblems, podProblem } from "../../cluster/diagnosis/pod";
import { evictionTimer } from "../views/pod-timers";
import type { Wait } from "./types";

/** The reason why a pod is not a ready replica, according to its stored state. */
export function waitOf(pod: Pod, node: Node | undefined): Wait | undefined {
  const { phase } = pod.status;
  if (pod.metadata.deletionTimestamp) return { key: "termination" };
  if (isPodReady(pod) || phase === "Succeeded" || phase === "Failed") return undefined;
  if (!pod.spec.nodeName)
    return {
      key: podProblem(pod)?.cause === "unschedulable" ? "unschedulable" : "scheduler",
    };
  const timer = node && evictionTimer(pod, node);
  if (timer) return { key: "toleration", seconds: (timer.end - timer.start) / SECOND };
  return { key: isNodeReady(node) ? containersWait(pod) : "node" };
}

export const isNodeReady = (node: Node | undefined): boolean =>
  findCondition(node?.status.conditions, "Ready")?.status === "True";

function containersWait(pod: Pod): Wait["key"] {
  const { phase, containerStatuses = [] } = pod.status;
  const problems = containerProblems(pod);
  if (problems.some(({ cause }) => cause === "image")) return "image";
  if (problems.some(({ isLoop }) => isLoop) || containerStatuses.some(({ state }) => state?.terminated))
    return "backOff";
  if (problems.some(({ cause }) => cause === "start")) return "config";
  return phase === "Running" ? "probe" : "start";
}
