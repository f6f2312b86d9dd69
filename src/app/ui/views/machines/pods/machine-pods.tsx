/** Renders a machine's pods. Hidden system pods keep their elements, for the `data-*` hooks. */
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { Cross } from "../../../core/components/glyphs";
import { textScaleOf, type CardPlan } from "../layout/card-plans";
import { styleOf } from "../../shared/kit/geometry";
import { lettersIn, type PodPlaces } from "../layout/pod-places";
import { PodCell } from "../../shared/kit/pod-cell";
import { usePodChanges } from "./pod-grid";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { PodStack } from "./pod-stack";
import { usePodsOf, useSelectedOf, useTruth } from "../../shared/use-scene";
import { podChange, useSceneBefore } from "../../shared/kit/changes";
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
  const showsNamespace = useShowsNamespaces();
  const selected = useSelectedOf("pod");
  const before = useSceneBefore();
  const { born, left } = usePodChanges(pods);
  const styles = useMemo(() => new Map([...places].map(([slot, place]) => [slot, styleOf(place)])), [places]);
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
          styles.has(slot) && (
            <div key={slot} className="slot just-left" style={styles.get(slot)}>
              <Cross />
            </div>
          ),
      )}
      {pods.map((pod) => {
        const place = places.get(pod.slot);
        return (
          (truth || pod.recorded) && (
            <PodCell
              key={pod.uid}
              pod={pod}
              level={place?.level ?? "dot"}
              truth={truth}
              selected={pod.uid === selected}
              born={born.has(pod.uid)}
              letters={lettersIn(place?.w ?? 0)}
              statusScale={textScaleOf(plan.form)}
              showsNamespace={showsNamespace}
              style={styles.get(pod.slot)}
              hidden={!place}
              change={podChange(before, pod, truth)}
            />
          )
        );
      })}
    </>
  );
});
