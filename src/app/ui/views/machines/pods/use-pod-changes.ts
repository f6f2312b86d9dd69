/** Tracks which pods have just appeared on a machine, and which slots they have just left. */
import { useEffect, useState } from "react";
import type { PodView } from "../../../../worker/protocol/protocol";
import { currentScene } from "../../../core/scene/cluster-store";

/** How long a vacated slot stays marked. */
const VACATED_MARK_MS = 2000;

interface PodChanges {
  readonly pods: readonly PodView[];
  /** Pods added since the grid mounted. */
  readonly born: ReadonlySet<string>;
  /** Slots that were emptied a moment ago. */
  readonly left: ReadonlySet<number>;
}

const slotsIn = (pods: readonly PodView[]): Set<number> => new Set(pods.map(({ slot }) => slot));

/** Accumulates the added pods and vacated slots from one pod list to the next. */
function diffPods(before: PodChanges, pods: readonly PodView[]): PodChanges {
  const known = new Set(before.pods.map(({ uid }) => uid));
  const fresh = pods.filter(({ uid }) => !known.has(uid));
  const taken = slotsIn(pods);
  const emptied = [...slotsIn(before.pods)].filter((slot) => !taken.has(slot));
  const left = [...before.left, ...emptied].filter((slot) => !taken.has(slot));
  return {
    pods,
    born: fresh.length === 0 ? before.born : new Set([...before.born, ...fresh.map(({ uid }) => uid)]),
    left: left.length === 0 && before.left.size === 0 ? before.left : new Set(left),
  };
}

const NO_CHANGES = { born: new Set<string>(), left: new Set<number>() } as const;

export function usePodChanges(pods: readonly PodView[]): PodChanges {
  const time = currentScene()?.time ?? 0;
  const [state, setState] = useState<PodChanges & { readonly time: number }>({ ...NO_CHANGES, pods, time });
  // Going back in time does not count as pods leaving.
  const next = (): PodChanges => (time < state.time ? { ...NO_CHANGES, pods } : diffPods(state, pods));
  const now = state.pods === pods ? state : { ...next(), time };
  if (now !== state) setState(now);
  const { left } = now;
  useEffect(() => {
    if (left.size === 0) return;
    const timer = setTimeout(() => setState((shown) => ({ ...shown, left: new Set() })), VACATED_MARK_MS);
    return () => clearTimeout(timer);
  }, [left]);
  return now;
}
