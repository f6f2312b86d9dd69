import { useEffect } from "react";
import { useCluster } from "../../core/scene/cluster-store";
import { navigate } from "../../core/navigation/navigation";

/** Reports user actions and branch changes to the navigation reducer. A follower mirrors its leader instead. */
export function useHistoryEvents(): void {
  useEffect(
    () =>
      useCluster.subscribe(({ epoch, clock, pinned }, before) => {
        // The replay to a slide's step drops later actions, but changes nothing that is shown.
        if (clock.led || pinned) return;
        if (epoch !== before.epoch || before.pinned) navigate({ type: "branch-change" });
        else if (clock.marks.length !== before.clock.marks.length) navigate({ type: "user-action" });
      }),
    [],
  );
}
