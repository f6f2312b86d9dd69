/**
 * Plans a DaemonSet's pod creations and deletions for one node (`pkg/controller/daemon/daemon_controller.go`
 * podsShouldBeOnNode).
 */
import { compareText } from "../../../shared/text/compare";
import { isPodAvailable, isPodReady } from "../../api/objects/meta";
import { parseTime } from "../../../shared/time/time";
import type { Pod } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { Placement } from "./placement";

/** The pod label that identifies the template revision. */
export const REVISION_HASH = "controller-revision-hash";

/** Inputs shared by all node plans. */
export interface PlanBasis {
  /** Hash of the current template. */
  readonly hash: string;
  /** Whether updates start the new pod before deleting the old one. */
  readonly surges: boolean;
  readonly minReadySeconds: number;
  readonly now: Micros;
  /** The remaining backoff before a failed pod is replaced; undefined to delete it now. */
  backOff(pod: Pod): Micros | undefined;
}

export interface NodePlan {
  readonly create: boolean;
  readonly remove: readonly Pod[];
  /** The removed pods that had already terminated, reported in Events. */
  readonly ended: readonly Pod[];
}

const NOTHING: NodePlan = { create: false, remove: [], ended: [] };

export function isUpdated(pod: Pod, hash: string): boolean {
  return pod.metadata.labels?.[REVISION_HASH] === hash;
}

/** Sorts bound pods first, then oldest first. */
export function byCreation(a: Pod, b: Pod): number {
  const bound = Number(!a.spec.nodeName) - Number(!b.spec.nodeName);
  if (bound !== 0) return bound;
  const ages = parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp);
  if (ages !== 0) return ages;
  return compareText(a.metadata.name, b.metadata.name);
}

/** `pods` are the DaemonSet's pods on the node, including terminating ones. */
export function planNode({ run, stay }: Placement, pods: readonly Pod[], basis: PlanBasis): NodePlan {
  if (run && pods.length === 0) return { ...NOTHING, create: true };
  const active = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  if (!stay) return { ...NOTHING, remove: active };
  const ended: Pod[] = [];
  const running: Pod[] = [];
  for (const pod of active) {
    const { phase } = pod.status;
    if (phase === "Succeeded" || (phase === "Failed" && basis.backOff(pod) === undefined)) ended.push(pod);
    else if (phase !== "Failed") running.push(pod);
  }
  return { create: false, remove: [...ended, ...surplus(running, basis)], ended };
}

/** Returns a node's excess pods. Keeps the oldest, or with surge the oldest of each template. */
function surplus(running: readonly Pod[], basis: PlanBasis): Pod[] {
  if (running.length <= 1) return [];
  const sorted = [...running].sort(byCreation);
  if (!basis.surges) return sorted.slice(1);
  const fresh = sorted.find((pod) => isUpdated(pod, basis.hash));
  const old = sorted.find((pod) => !isUpdated(pod, basis.hash));
  const rest = sorted.filter((pod) => pod !== fresh && pod !== old);
  if (fresh === undefined || old === undefined) return rest;
  const replaced = !isPodReady(old) || isPodAvailable(fresh, basis.minReadySeconds, basis.now);
  return replaced ? [...rest, old] : rest;
}
