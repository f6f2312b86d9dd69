import { useEffect } from "react";
import { useCluster } from "../../core/scene/cluster-store";
import { navigate } from "../../core/navigation/navigation";

/** Reports user actions and branch changes to the navigation reducer. A follower mirrors its leader instead. */
export function useHistoryEvents(): void {
  useEffect(
    () =>
      useCluster.subscribe(({ epoch, clock }, before) => {
        if (clock.led) return;
        if (epoch !== before.epoch) navigate({ type: "branch-change" });
        else if (clock.marks.length !== before.clock.marks.length) navigate({ type: "user-action" });
      }),
    [],
  );
}
