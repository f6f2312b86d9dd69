/** Places the ledger beside the cluster, above the inspector, or below a lesson. */
import type { ReactNode } from "react";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { useIsOpen } from "../../core/navigation/navigation";
import { useIsOnSlide } from "../shared/on-slide";
import { entityHandlers } from "../selection/entity";
import { Ledger } from "./ledger";

/** A ref that tells the layout grid the card's height, which depends on its name, its notes and its milestones. */
function reserveHeight(side: HTMLElement): () => void {
  const style = side.closest<HTMLElement>(".stage-grid")?.style;
  const observer = new ResizeObserver(() =>
    style?.setProperty("--docked-height", `${side.getBoundingClientRect().height}px`),
  );
  observer.observe(side);
  return () => {
    observer.disconnect();
    style?.removeProperty("--docked-height");
  };
}

export function Side(): ReactNode {
  const [width = 0, height = 0] = useWindowSize();
  const isRow = height > width;
  const isOnSlide = useIsOnSlide();
  const isInspecting = useIsOpen("inspector");
  const isDocked = isInspecting || isOnSlide;
  return (
    <aside
      ref={isInspecting ? reserveHeight : undefined}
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
