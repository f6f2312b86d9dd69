import { useEffect } from "react";
import { useIsOpen, useNavigation } from "../../core/navigation/navigation";
import { claimClock } from "../../core/playback/clock";
import { useStage } from "../../core/session/stage";

/** Condenses the stories of the user's own cluster on the map, and skips its timers in every view. */
export function useFreePlay(): void {
  const isOwn = useStage(({ active }) => active.kind === "own");
  const isOnMap = useNavigation(({ diagram }) => diagram.view === "machines");
  const [isTouring, isInside] = [useIsOpen("tour"), useIsOpen("inside")];
  const isFree = isOwn && isOnMap && !isTouring && !isInside;
  useEffect(() => (isFree ? claimClock({ condenses: true }) : undefined), [isFree]);
  const skipsWaits = isOwn && !isTouring;
  useEffect(() => (skipsWaits ? claimClock({ skipsWaits }) : undefined), [skipsWaits]);
}
