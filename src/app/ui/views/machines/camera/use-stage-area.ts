/** Computes the drawing scale from the size of the grid area that shows the cluster. */
import { useStore } from "@xyflow/react";
import { useWindowSize } from "../../../core/hooks/use-media";
import { useNavigation } from "../../../core/navigation/navigation";
import { hasGridPanel } from "../../../core/navigation/layers";
import { useStateAbove } from "../../../core/hooks/use-state-above";
import { useUi } from "../../../core/settings/ui-store";

export interface StageArea {
  /** Size available to the cluster, in screen pixels. */
  readonly w: number;
  readonly h: number;
  /** False until the browser has laid out the stage. Until then the size is the window's. */
  readonly isMeasured: boolean;
  /** Drawing scale; at 1, a machine's name is 20 px high. */
  readonly zoom: number;
  /** Shows statistics: true on a large screen outside projector mode. */
  readonly figures: boolean;
  /** The height of the view's tabs if they share their row with the control plane's title, or else 0. */
  readonly tabsHeight: number;
}

/** The heights, in the layout's units, for the map with its usual gaps and with smaller ones. */
const MAP_HEIGHT = { default: 574, dense: 508 };
const MAP_WIDTH = 960;
const MIN_ZOOM = 0.8;
/** The minimum area for metrics. */
const FIGURES_AREA = { w: 1200, h: 720 };

/** A low window gets smaller gaps before it gets smaller text. */
function desktopZoom(w: number, h: number, windowWidth: number): number {
  const byHeight = Math.max(h / MAP_HEIGHT.default, Math.min(1, h / MAP_HEIGHT.dense));
  return Math.min(Math.max(1.1, windowWidth / 1480), Math.max(MIN_ZOOM, Math.min(w / MAP_WIDTH, byHeight)));
}

export function useStageArea(hasSide: boolean): StageArea {
  const [width = 0, height = 0] = useWindowSize();
  const w = useStore((state) => state.width || width);
  const h = useStore((state) => state.height || height);
  const isMeasured = useStore((state) => state.width > 0);
  const present = useUi((state) => state.present);
  const hasPanel = useNavigation(hasGridPanel);
  const isRowFree = !useStateAbove(present) && hasSide && !hasPanel && width >= height;
  // This repeats `--header-height` of core/theme/layout.css.
  const tabsHeight = isRowFree ? Math.max(34, 0.022 * width) : 0;
  const zoom = present ? Math.max(1, Math.min(height / 720, w / MAP_WIDTH)) : desktopZoom(w, h, width);
  const figures = !present && w >= FIGURES_AREA.w && h >= FIGURES_AREA.h;
  return { w, h, isMeasured, zoom, figures, tabsHeight };
}
