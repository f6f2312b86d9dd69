/** A machine's pod slots on a phone. A pod never changes its slot, and a freed slot stays empty until reused. */
import type { ReactNode } from "react";
import type { PodView } from "../../../../worker/protocol/protocol";
import { Cross } from "../../../core/components/glyphs";
import { Pod, type PodLevel } from "../../shared/kit/pod";
import { usePodChanges } from "./use-pod-changes";
import { usePodsOf, useTruth } from "../../shared/use-scene";
import { useVisiblePods } from "../../shared/pod-visibility";

interface PodGridProps {
  readonly host: string;
  readonly level: PodLevel;
  readonly slots: number;
}

export function PodGrid({ host, level, slots }: PodGridProps): ReactNode {
  const pods = usePodsOf(host);
  const truth = useTruth();
  const visible = useVisiblePods(host);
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
        <Pod
          key={pod.uid}
          pod={pod}
          level={level}
          hidden={!visible.includes(pod)}
          className={named && born.has(pod.uid) ? "born" : undefined}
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
