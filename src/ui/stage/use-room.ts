/** What of the stage is free for the cluster, and what stands over its edges. */
import { useStore } from "@xyflow/react";
import { sideScale, useWindowSize } from "../hooks/use-media";
import { isNarrowed, useUi } from "../store/ui-store";
import { BARS_HEIGHT, captionHeight, isUpright, LEDGER, ledgerWidth } from "./around";

/** In pixels of the screen. */
export interface Room {
  /** What is free for the cluster. */
  readonly w: number;
  readonly h: number;
  /** Above it: the status line and the switch. */
  readonly top: number;
  /** How large the cluster is drawn; at 1 the name of a machine is 20 high. */
  readonly zoom: number;
  /** One reader has a large screen. */
  readonly figures: boolean;
}

/** Without the caption, which an open dock has taken. */
const MARGIN = 6;
const INSPECTOR_WIDTH = 340;
/** Left of an open inspector there is room for the ledger from this width on. */
const WIDE = 1500;

/** The stage, and what stands over its edges. `alone`: nothing stands beside the cluster. */
export function useRoom(alone: boolean): Room {
  const w = useStore((state) => state.width);
  const h = useStore((state) => state.height);
  const inspecting = useUi((state) => state.inspecting);
  const editing = useUi(isNarrowed);
  const docked = useUi((state) => state.dock !== null);
  const present = useUi((state) => state.present);
  const size = useWindowSize();
  const [width = 0, height = 0] = size;
  const upright = isUpright(size);
  // Beside the inspector or the editor there is room for the ledger on a wide screen only.
  const ledger = !alone && ((!inspecting && !editing) || width >= WIDE);
  const below = ledger && upright ? (present ? LEDGER.presentRow : LEDGER.row) * sideScale(width) : 0;
  const right = (ledger && !upright ? ledgerWidth(width, present) : 0) + (inspecting ? INSPECTOR_WIDTH : 0);
  const bottom = below + (docked && !present ? MARGIN : captionHeight(width, present));
  // The window stands for the stage until the browser has laid out the page.
  const free = { w: (w || width) - right, h: (h || height - BARS_HEIGHT) - bottom };
  const zoom = present
    ? Math.max(1, Math.min(height / 720, free.w / 960))
    : Math.min(Math.max(1.1, width / 1480), Math.max(0.8, Math.min(free.w / 960, free.h / 560)));
  const top = present ? 42 * zoom : Math.max(34, 0.022 * width);
  return { w: free.w, h: free.h - top, top, zoom, figures: !present && free.w >= 1200 && free.h >= 720 };
}
