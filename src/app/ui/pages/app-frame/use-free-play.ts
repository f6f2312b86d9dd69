import { useEffect } from "react";
import { useIsOpen } from "../../core/navigation/navigation";
import { claimClock } from "../../core/playback/clock";
import { useStage } from "../../core/session/stage";

/** Condenses the stories of the user's own cluster. Lessons, slides and tours keep their pace. */
export function useFreePlay(): void {
  const isOwn = useStage(({ active }) => active.kind === "own");
  const isTouring = useIsOpen("tour");
  useEffect(() => (isOwn && !isTouring ? claimClock({ condenses: true }) : undefined), [isOwn, isTouring]);
}
