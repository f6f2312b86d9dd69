/** Computes the drawing scale from the size of the grid area that shows the cluster. */
import { useViewportStore } from "@xyflow/react";
import { useWindowSize } from "../../../core/hooks/use-media";
import { useIsOnSlide } from "../../shared/on-slide";
import { useUi } from "../../../core/settings/ui-store";

export interface StageArea {
  /** Size available to the cluster, in screen pixels. */
  readonly w: number;
  readonly h: number;
  /** False until the browser has laid out the stage. Until then the size is the window's. */
  readonly isMeasured: boolean;
  /** Drawing scale; at 1, a machine's name is 20 px high. */
  readonly zoom: number;
  /** A single user is at a large screen. */
  readonly isNear: boolean;
  /** The status is drawn in the map's last row. A slide has it in its frame. */
  readonly hasStatus: boolean;
}

/** The heights, in the layout's units, for the map with spare room, and without. */
const MAP_HEIGHT = { default: 580, dense: 540 };
const MAP_WIDTH = 960;
const MIN_ZOOM = 0.8;
/** In a narrower map, the users and their Service fill the last row. */
const MIN_STATUS_WIDTH = 700;
/** The minimum area of a large screen. */
const LARGE_AREA = { w: 1400, h: 660 };

/** A low window gets smaller gaps before it gets smaller text. */
function desktopZoom(w: number, h: number, windowWidth: number): number {
  const byHeight = Math.max(h / MAP_HEIGHT.default, Math.min(1, h / MAP_HEIGHT.dense));
  return Math.min(Math.max(1.1, windowWidth / 1400), Math.max(MIN_ZOOM, Math.min(w / MAP_WIDTH, byHeight)));
}

export function useStageArea(): StageArea {
  const [width = 0, height = 0] = useWindowSize();
  const w = useViewportStore((state) => state.width || width);
  const h = useViewportStore((state) => state.height || height);
  const isMeasured = useViewportStore((state) => state.width > 0);
  const present = useUi((state) => state.present);
  const hasStatus = !useIsOnSlide() && w >= MIN_STATUS_WIDTH;
  const zoom = present ? Math.max(1, Math.min(height / 720, w / MAP_WIDTH)) : desktopZoom(w, h, width);
  const isNear = !present && w >= LARGE_AREA.w && h >= LARGE_AREA.h;
  return { w, h, isMeasured, zoom, isNear, hasStatus };
}
