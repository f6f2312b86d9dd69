import { findCondition, isPodReady } from "../../kubernetes/api/objects/meta";
import type { Node, Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { allContainerStatuses, isCrashLooping } from "../views/crash-loop";
import { evictionTimer } from "../views/pod-timers";
import type { Wait } from "./types";

/** The reason why a pod is not a ready replica, according to its stored state. */
export function waitOf(pod: Pod, node: Node | undefined): Wait | undefined {
  const { phase, conditions } = pod.status;
  if (pod.metadata.deletionTimestamp) return { key: "termination" };
  if (isPodReady(pod) || phase === "Succeeded" || phase === "Failed") return undefined;
  if (!pod.spec.nodeName)
    return {
      key:
        findCondition(conditions, "PodScheduled")?.reason === "Unschedulable" ? "unschedulable" : "scheduler",
    };
  const timer = node && evictionTimer(pod, node);
  if (timer) return { key: "toleration", seconds: (timer.end - timer.start) / SECOND };
  return { key: isNodeReady(node) ? containersWait(pod) : "node" };
}

export const isNodeReady = (node: Node | undefined): boolean =>
  findCondition(node?.status.conditions, "Ready")?.status === "True";

function containersWait(pod: Pod): Wait["key"] {
  const { phase, containerStatuses = [] } = pod.status;
  const all = allContainerStatuses(pod);
  const reasons = all.map(({ state }) => state?.waiting?.reason).join();
  if (reasons.includes("Image")) return "image";
  if (
    all.some((status) => isCrashLooping(pod, status)) ||
    containerStatuses.some(({ state }) => state?.terminated)
  )
    return "backOff";
  if (reasons.includes("Err")) return "config";
  return phase === "Running" ? "probe" : "start";
}
