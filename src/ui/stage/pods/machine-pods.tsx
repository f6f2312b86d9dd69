/** Renders a machine's pods, and the badge into which system pods collapse. */
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { isInSystemNamespace } from "../../../shared/kubernetes/system-namespace";
import { Cross } from "../../components/glyphs";
import { text } from "../../../i18n/text";
import type { CardPlan } from "../layout/card-plans";
import { styleOf, type Rect } from "../layout/geometry";
import { lettersIn, systemButton, type PodPlaces } from "../layout/pod-places";
import { PodCell } from "./pod-cell";
import { usePodChanges } from "./pod-grid";
import { PodStack } from "./pod-stack";
import { useUnfolded } from "../cards/unfolded";
import { usePodsOf, useSelectedOf, useTruth } from "../use-scene";

function SystemPodsBadge({
  host,
  count,
  rect,
}: {
  readonly host: string;
  readonly count: number;
  readonly rect: Rect;
}): ReactNode {
  const isOpen = useUnfolded((state) => state.systemPods.includes(host));
  const toggle = useUnfolded((state) => state.toggleSystemPods);
  const label = text.stage.systemPods(count, host);
  return (
    <button
      type="button"
      className="system-mark"
      style={styleOf(rect)}
      aria-expanded={isOpen}
      aria-label={label}
      title={label}
      onClick={(event) => {
        event.stopPropagation();
        toggle(host);
      }}
    >
      {rect.w > rect.h ? text.stage.system : isOpen ? "−" : "+"}
    </button>
  );
}

export interface MachineProps {
  readonly id: string;
  readonly plan: CardPlan;
  readonly places: PodPlaces;
}

export const MachinePods = memo(function MachinePods({ id, plan, places }: MachineProps): ReactNode {
  const pods = usePodsOf(id);
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const { born, left } = usePodChanges(pods);
  const styles = useMemo(() => new Map([...places].map(([slot, place]) => [slot, styleOf(place)])), [places]);
  if (places.size === 0 && pods.length > 0)
    return (
      <div className="bars" style={styleOf(plan.pods)}>
        <PodStack pods={pods} single={plan.pods.h < 100} />
      </div>
    );
  const system = pods.filter(isInSystemNamespace).length;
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
              style={styles.get(pod.slot)}
              hidden={!place}
            />
          )
        );
      })}
      {plan.system && system > 0 && (
        <SystemPodsBadge host={id} count={system} rect={systemButton(plan.system)} />
      )}
    </>
  );
});
