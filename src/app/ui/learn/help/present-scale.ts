import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { useUi } from "../../core/settings/ui-store";

/** Zoom factor that keeps overlays legible from the back row in projector mode. */
export function usePresentScale(): number {
  const present = useUi((state) => state.present);
  const [width = 0] = useWindowSize();
  return present ? sideScale(width) : 1;
}
