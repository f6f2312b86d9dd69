/** Computes the drawing scale from the size of the grid area that shows the cluster. */
import { useStore } from "@xyflow/react";
import { useWindowSize } from "../../../core/hooks/use-media";
import { useUi } from "../../../core/settings/ui-store";

export interface StageArea {
  /** Size available to the cluster, in screen pixels. */
  readonly w: number;
  readonly h: number;
  /** False until the browser has laid out the stage. Until then the size is the window's. */
  readonly isMeasured: boolean;
  /** Drawing scale; at 1, a machine's name is 20 px high. */
  readonly zoom: number;
  /** Shows statistics: true on a large screen outside presentation mode. */
  readonly figures: boolean;
}

export function useStageArea(): StageArea {
  const [width = 0, height = 0] = useWindowSize();
  const w = useStore((state) => state.width || width);
  const h = useStore((state) => state.height || height);
  const isMeasured = useStore((state) => state.width > 0);
  const present = useUi((state) => state.present);
  const zoom = present
    ? Math.max(1, Math.min(height / 720, w / 960))
    : Math.min(Math.max(1.1, width / 1480), Math.max(0.8, Math.min(w / 960, (h + 34) / 560)));
  return { w, h, isMeasured, zoom, figures: !present && w >= 1200 && h >= 686 };
}
