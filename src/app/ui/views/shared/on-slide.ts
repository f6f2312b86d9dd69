import { useSlide } from "../../core/session/slide";
import { useUi } from "../../core/settings/ui-store";

/** True if the view is the picture of a slide: in a presented deck, or in its export. */
export function useIsOnSlide(): boolean {
  const present = useUi((state) => state.present);
  return useSlide(({ slide }) => slide !== null) && present;
}
