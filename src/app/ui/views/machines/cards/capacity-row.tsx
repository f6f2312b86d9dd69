/** The CPU and memory bars on a machine's card, or else the machine's size. */
import type { ReactNode } from "react";
import { sizeText } from "../../../../i18n/units";
import type { HostView } from "../../../../worker/protocol/protocol";
import { useCluster } from "../../../core/scene/cluster-store";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { CAPACITY_HEIGHT, textScaleOf, type CardPlan } from "../layout/card-plans";
import { Capacity } from "./capacity";

/** The minimum widths for "CPU 3.15 of 4" and "1.1 of 8 Gi" in every language, and for limits and usage. */
const WIDTH = { figures: 280, details: 420 };

interface CapacityRowProps {
  readonly host: HostView;
  readonly plan: CardPlan;
  readonly rect: Rect;
}

export function CapacityRow({ host, plan, rect }: CapacityRowProps): ReactNode {
  // Only machines that the configuration lists can differ in size.
  const isListed = useCluster((state) => state.config.machines !== undefined);
  const isShort = rect.w < textScaleOf(plan.form) * WIDTH.figures;
  const isThin = rect.h < CAPACITY_HEIGHT;
  return (
    <div
      className="meters"
      style={styleOf(rect)}
      data-short={isShort || undefined}
      data-thin={isThin || undefined}
      data-split={plan.corner && ""}
    >
      <Capacity host={host} isShort={isShort} isDetailed={rect.w >= WIDTH.details}>
        {isListed && !isThin && <span className="size">{sizeText(host.cpuMilli, host.memoryBytes)}</span>}
      </Capacity>
    </div>
  );
}
