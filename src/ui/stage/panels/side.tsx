/** Places the ledger beside the cluster, or below a lesson so that the cluster gets the full width. */
import type { ReactNode } from "react";
import { sideScale, useWindowSize } from "../../hooks/use-media";
import { useIsOpen } from "../../store/navigation";
import { useUi } from "../../store/ui-store";
import { entityHandlers } from "../selection/entity";
import { captionHeight, isPortrait } from "../camera/insets";
import { Ledger } from "./ledger";

export function Side(): ReactNode {
  const size = useWindowSize();
  const [width = 0] = size;
  const present = useUi((state) => state.present);
  const hasCaption = !useIsOpen("dock") || present;
  const zoom = sideScale(width);
  if (!isPortrait(size)) {
    return (
      <aside className="side" style={{ zoom }}>
        <Ledger brief={present} />
      </aside>
    );
  }
  const bottom = (hasCaption ? captionHeight(width, present) : 0) / zoom;
  return (
    <aside className="side" data-row style={{ zoom, bottom }}>
      <Ledger brief />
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
