import { useIsOpen, useNavigation } from "../../../core/navigation/navigation";
import { useCluster } from "../../../core/scene/cluster-store";
import { useSlide } from "../../../core/session/slide";
import { podHosts, useShowsAddresses } from "../../../core/settings/map-details";

/** More nodes do not fit side by side, so the whole map is drawn. */
const MAX_NODES = 6;

/** True if a slide or a lesson hides some of the machines. A tour and cutting a link need the map. */
export function useShowsPlacement(): boolean {
  const isRequested = useNavigation(
    ({ diagram }) => diagram.view === "machines" && diagram.hiddenKinds?.includes("control-plane") === true,
  );
  const hidesNodes = useNavigation(
    ({ diagram }) =>
      diagram.view === "machines" &&
      diagram.hiddenKinds?.some((kind) => kind === "nodes" || kind === "workers") === true,
  );
  const hasSlide = useSlide(({ slide }) => slide !== null);
  const hasLesson = useIsOpen("lesson");
  const fits = useCluster((state) => isRequested && podHosts(state).length <= MAX_NODES);
  const [isTouring, isCutting, showsAddresses] = [
    useIsOpen("tour"),
    useIsOpen("cutting"),
    useShowsAddresses(),
  ];
  return (fits || hidesNodes) && (hasSlide || hasLesson) && !isTouring && !isCutting && !showsAddresses;
}
