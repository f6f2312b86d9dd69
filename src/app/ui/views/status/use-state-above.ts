import { useUi } from "../../core/settings/ui-store";
import { useMedia } from "../../core/hooks/use-media";

/** Below this width the top bar fits only one status item. */
const NARROW = "(width < 1000px)";

/** True if cluster health is shown above the machines instead of in the top bar. */
export function useStateAbove(): boolean {
  const present = useUi((state) => state.present);
  const narrow = useMedia(NARROW);
  return present || narrow;
}
