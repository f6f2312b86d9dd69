/** Selects the next pods to replace in a rolling update (`pkg/controller/daemon/update.go`). */
import { isPodAvailable, resolveIntOrPercent } from "../../api/objects/meta";
import type { DaemonSet, Pod } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import { isUpdated } from "./node-plan";

/** Rolling update limits, in nodes. */
export interface Bounds {
  readonly surge: number;
  readonly unavailable: number;
}

/** `desired` is the number of eligible nodes. */
export function updateBounds(set: DaemonSet, desired: number): Bounds {
  const rolling = set.spec.updateStrategy?.rollingUpdate;
  const surge = resolveIntOrPercent(rolling?.maxSurge, desired, "up") ?? 0;
  const unavailable = resolveIntOrPercent(rolling?.maxUnavailable, desired, "up") ?? 0;
  // If both were zero, the update could not progress.
  return surge === 0 && unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable };
}

export interface Step {
  readonly remove: readonly Pod[];
  /** Nodes that get a second pod. */
  readonly createOn: readonly string[];
}

/** Returns a node's new and old pod, or undefined if excess pods must be removed first. */
function pairOn(
  pods: readonly Pod[],
  hash: string,
): { fresh: Pod | undefined; old: Pod | undefined } | undefined {
  let fresh: Pod | undefined;
  let old: Pod | undefined;
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp !== undefined) continue;
    if (isUpdated(pod, hash)) {
      if (fresh !== undefined) return undefined;
      fresh = pod;
    } else {
      if (old !== undefined) return undefined;
      old = pod;
    }
  }
  return { fresh, old };
}

/** Plans the next update step. `byNode` groups the pods by target node. */
export function rollingStep(
  set: DaemonSet,
  byNode: ReadonlyMap<string, readonly Pod[]>,
  hash: string,
  bounds: Bounds,
  now: Micros,
): Step {
  const minReady = set.spec.minReadySeconds ?? 0;
  const available = (pod: Pod): boolean => isPodAvailable(pod, minReady, now);
  return bounds.surge === 0
    ? replaceStep(byNode, hash, bounds.unavailable, available)
    : surgeStep(byNode, hash, bounds.surge, available);
}

function replaceStep(
  byNode: ReadonlyMap<string, readonly Pod[]>,
  hash: string,
  limit: number,
  available: (pod: Pod) => boolean,
): Step {
  let unavailable = 0;
  const broken: Pod[] = [];
  const candidates: Pod[] = [];
  for (const pods of byNode.values()) {
    const pair = pairOn(pods, hash);
    // A node with two pods or none counts as unavailable until the manage loop fixes it.
    if (pair === undefined || (pair.old === undefined) === (pair.fresh === undefined)) unavailable++;
    else if (pair.fresh !== undefined) unavailable += Number(!available(pair.fresh));
    else if (pair.old !== undefined) (available(pair.old) ? candidates : broken).push(pair.old);
  }
  const remaining = Math.max(0, limit - unavailable);
  return { remove: [...broken, ...candidates.slice(0, remaining)], createOn: [] };
}

function surgeStep(
  byNode: ReadonlyMap<string, readonly Pod[]>,
  hash: string,
  limit: number,
  available: (pod: Pod) => boolean,
): Step {
  let surging = 0;
  const remove: Pod[] = [];
  const needed: string[] = [];
  const candidates: string[] = [];
  for (const [node, pods] of byNode) {
    const pair = pairOn(pods, hash);
    if (pair === undefined) surging++;
    else if (pair.old === undefined) continue;
    else if (pair.fresh === undefined) (available(pair.old) ? candidates : needed).push(node);
    else if (!available(pair.old) || available(pair.fresh)) remove.push(pair.old);
    else surging++;
  }
  const remaining = Math.max(0, limit - surging);
  return { remove, createOn: [...needed, ...candidates.slice(0, remaining)] };
}
