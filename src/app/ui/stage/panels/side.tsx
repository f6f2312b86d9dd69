/** Places the ledger beside the cluster, or below a lesson so that the cluster gets the full width. */
import type { ReactNode } from "react";
import { sideScale, useWindowSize } from "../../hooks/use-media";
import { useUi } from "../../store/ui-store";
import { entityHandlers } from "../selection/entity";
import { Ledger } from "./ledger";

export function Side(): ReactNode {
  const [width = 0, height = 0] = useWindowSize();
  const present = useUi((state) => state.present);
  const isRow = height > width;
  return (
    <aside className="side" data-row={isRow || undefined} style={{ zoom: sideScale(width) }}>
      <Ledger brief={present || isRow} />
    </aside>
  );
}

export function SideBelow(): ReactNode {
  const [width = 0] = useWindowSize();
  return (
    <aside className="side-below" style={{ zoom: sideScale(width) }} {...entityHandlers}>
      <Ledger brief />
    </aside>
  );
}
