/** Places the ledger beside the cluster, above the inspector, or below a lesson. */
import type { ReactNode } from "react";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { useIsOpen } from "../../core/navigation/navigation";
import { useIsOnSlide } from "../shared/on-slide";
import { entityHandlers } from "../selection/entity";
import { Ledger } from "./ledger";

export function Side(): ReactNode {
  const [width = 0, height = 0] = useWindowSize();
  const isRow = height > width;
  const isOnSlide = useIsOnSlide();
  const isDocked = useIsOpen("inspector") || isOnSlide;
  return (
    <aside
      className="side"
      data-row={(isRow && !isDocked) || undefined}
      data-docked={isDocked || undefined}
      style={{ zoom: sideScale(width) }}
    >
      <Ledger isCompact={isRow || isDocked} />
    </aside>
  );
}

export function SideBelow(): ReactNode {
  const [width = 0] = useWindowSize();
  return (
    <aside className="side-below" style={{ zoom: sideScale(width) }} {...entityHandlers}>
      <Ledger isCompact />
    </aside>
  );
}
