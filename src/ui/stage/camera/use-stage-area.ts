/** Computes the area of the stage that overlays leave free for the cluster. */
import { useStore } from "@xyflow/react";
import { sideScale, useWindowSize } from "../../hooks/use-media";
import { useDockTab, useIsOpen } from "../../store/navigation";
import { useIsNarrowed, useUi } from "../../store/ui-store";
import { BARS_HEIGHT, captionHeight, isPortrait, LEDGER, ledgerWidth } from "./insets";

/** In screen pixels. */
export interface StageArea {
  /** Size available to the cluster. */
  readonly w: number;
  readonly h: number;
  /** Height reserved above for the status line and the switch. */
  readonly top: number;
  /** Drawing scale; at 1, a machine's name is 20 px high. */
  readonly zoom: number;
  /** Shows statistics: true on a large screen outside presentation mode. */
  readonly figures: boolean;
}

/** Bottom margin when the caption has moved into an open dock. */
const MARGIN = 6;
/** Matches `--inspector` in the style sheets. */
const INSPECTOR_WIDTH = { normal: 340, present: 500, minWindowForPresent: 900 };
/** Minimum window width at which the ledger fits beside an open inspector. */
const WIDE = 1500;

/** `alone`: there is no side panel beside the cluster. */
export function useStageArea(alone: boolean): StageArea {
  const w = useStore((state) => state.width);
  const h = useStore((state) => state.height);
  const inspecting = useIsOpen("inspector");
  const editing = useIsNarrowed();
  const docked = useDockTab() !== null;
  const present = useUi((state) => state.present);
  const size = useWindowSize();
  const [width = 0, height = 0] = size;
  const upright = isPortrait(size);
  // The ledger fits beside the inspector or editor only on wide screens.
  const ledger = !alone && ((!inspecting && !editing) || width >= WIDE);
  const below = ledger && upright ? (present ? LEDGER.presentRow : LEDGER.row) * sideScale(width) : 0;
  const isEnlarged = present && width >= INSPECTOR_WIDTH.minWindowForPresent;
  const inspector = INSPECTOR_WIDTH[isEnlarged ? "present" : "normal"];
  const right = (ledger && !upright ? ledgerWidth(width, present) : 0) + (inspecting ? inspector : 0);
  const bottom = below + (docked && !present ? MARGIN : captionHeight(width, present));
  // Use the window size until the browser has laid out the stage.
  const free = { w: (w || width) - right, h: (h || height - BARS_HEIGHT) - bottom };
  const zoom = present
    ? Math.max(1, Math.min(height / 720, free.w / 960))
    : Math.min(Math.max(1.1, width / 1480), Math.max(0.8, Math.min(free.w / 960, free.h / 560)));
  const top = present ? 42 * zoom : Math.max(34, 0.022 * width);
  return { w: free.w, h: free.h - top, top, zoom, figures: !present && free.w >= 1200 && free.h >= 720 };
}
