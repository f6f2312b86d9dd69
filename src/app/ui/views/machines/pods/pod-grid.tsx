/** A machine's pod slots on a phone. A pod never changes its slot, and a freed slot stays empty until reused. */
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import type { PodView } from "../../../../worker/protocol/protocol";
import { Cross } from "../../../core/components/glyphs";
import { currentScene } from "../../../core/scene/cluster-store";
import { useNavigation } from "../../../core/navigation/navigation";
import { PodCell } from "../../shared/kit/pod-cell";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import type { PodLevel } from "../../shared/kit/pod-cell";
import { usePodsOf, useTruth } from "../../shared/use-scene";
import { useVisiblePods } from "../../shared/pod-visibility";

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
export function diffPods(before: PodChanges, pods: readonly PodView[]): PodChanges {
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

interface PodGridProps {
  readonly host: string;
  readonly level: PodLevel;
  readonly slots: number;
}

export function PodGrid({ host, level, slots }: PodGridProps): ReactNode {
  const pods = usePodsOf(host);
  const truth = useTruth();
  const selected = useNavigation((state) => state.selected?.id ?? "");
  const visible = useVisiblePods(host);
  const showsNamespace = useShowsNamespaces();
  const { born, left } = usePodChanges(pods);

  const bySlot = new Map<number, PodView[]>();
  for (const pod of pods) {
    if (truth || pod.recorded) bySlot.set(pod.slot, [...(bySlot.get(pod.slot) ?? []), pod]);
  }
  const named = level === "card" || level === "name";
  const cells: ReactNode[] = [];
  for (const slot of new Set([...Array.from({ length: slots }).keys(), ...bySlot.keys()])) {
    const here = bySlot.get(slot);
    if (!here) {
      const justLeft = left.has(slot);
      cells.push(
        <div key={`slot-${slot}`} className={justLeft ? "slot just-left" : "slot"}>
          {justLeft && named && <Cross />}
        </div>,
      );
      continue;
    }
    for (const pod of here) {
      cells.push(
        <PodCell
          key={pod.uid}
          pod={pod}
          level={level}
          truth={truth}
          selected={pod.uid === selected}
          showsNamespace={showsNamespace}
          hidden={!visible.includes(pod)}
          born={named && born.has(pod.uid)}
        />,
      );
    }
  }
  return (
    <div className="slots" data-level={level}>
      {cells}
    </div>
  );
}
