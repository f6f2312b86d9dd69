import { useSlide } from "./slide";
import { useUi } from "./ui-store";

/** True if the view is the picture of a slide: in a presented deck, or in its export. */
export function useIsOnSlide(): boolean {
  const present = useUi((state) => state.present);
  return useSlide(({ slide }) => slide !== null) && present;
}
