/** Renders a machine's pods. Hidden system pods keep their elements, for the `data-*` hooks. */
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { Cross } from "../../../core/components/glyphs";
import type { CardPlan } from "../layout/card-plans";
import { styleOf } from "../../shared/kit/geometry";
import type { PodPlaces } from "../layout/pod-places";
import { Pod } from "../../shared/kit/pod";
import { PodStack } from "./pod-stack";
import { usePodChanges } from "./use-pod-changes";
import { usePodsOf, useTruth } from "../../shared/use-scene";
import { useVisiblePods } from "../../shared/pod-visibility";

export interface MachineProps {
  readonly id: string;
  readonly plan: CardPlan;
  readonly places: PodPlaces;
}

export const MachinePods = memo(function MachinePods({ id, plan, places }: MachineProps): ReactNode {
  const pods = usePodsOf(id);
  const visible = useVisiblePods(id);
  const truth = useTruth();
  const { born, left } = usePodChanges(pods);
  const sized = useMemo(
    () =>
      new Map(
        [...places].map(([slot, place]) => {
          const fontSize = place.font;
          const size = { w: place.w / fontSize, h: place.h / fontSize };
          return [slot, { level: place.level, size, style: { ...styleOf(place), fontSize } }];
        }),
      ),
    [places],
  );
  if (places.size === 0 && visible.length > 0)
    return (
      <div className="bars" style={styleOf(plan.pods)}>
        <PodStack pods={visible} single={plan.pods.h < 100} />
      </div>
    );
  return (
    <>
      {[...left].map(
        (slot) =>
          sized.has(slot) && (
            <div key={slot} className="just-left" style={sized.get(slot)?.style}>
              <Cross size={20} />
            </div>
          ),
      )}
      {pods.map(
        (pod) =>
          (truth || pod.recorded) && (
            <Pod
              key={pod.uid}
              pod={pod}
              {...(sized.get(pod.slot) ?? { level: "dot", hidden: true })}
              className={born.has(pod.uid) ? "born" : undefined}
            />
          ),
      )}
    </>
  );
});
