/** How the page looks during an incident, and in its debrief. Each hook puts back what it has changed. */
import { useEffect, useLayoutEffect } from "react";
import type { Pace } from "../../worker/protocol/protocol";
import { useCluster } from "../store/cluster-store";
import { send } from "../store/session";
import { useUi } from "../store/ui-store";
import { showGap } from "../store/view";

export const hideStage = (stageHidden: boolean): void => useUi.setState({ stageHidden, dock: "kubectl" });

/** These open in the place of the stage: who asks for one of them gets the stage back. */
const ON_STAGE = ["wondering", "list", "legend", "inspecting", "cutting"] as const;

/** The stage is hidden before the setup can be seen on it. The terminal opens once the cluster is there. */
export function useHiddenStage(isReady: boolean): void {
  const lacksTerminal = useUi((ui) => isReady && ui.stageHidden && ui.dock === null);
  useLayoutEffect(() => {
    if (lacksTerminal) hideStage(true);
  }, [lacksTerminal]);
  useLayoutEffect(() => {
    useUi.setState({ stageHidden: true, dock: null });
    const unsubscribe = useUi.subscribe((ui, before) => {
      const isAsked =
        ON_STAGE.some((key) => ui[key] && !before[key]) || ui.dock === "story" || ui.dock === "gap";
      if (ui.stageHidden && isAsked) useUi.setState({ stageHidden: false });
    });
    return () => {
      unsubscribe();
      useUi.setState({ stageHidden: false, dock: null });
    };
  }, []);
}

/** A cluster that is being replaced needs no pace. */
const setPace = (pace: Pace): void => void send({ t: "pace", pace }).catch(() => undefined);

/** Auto pace would stop for sentences that nobody sees, and skip minutes while the learner thinks. */
export function useRealTime(isReady: boolean): void {
  useEffect(() => {
    const { pace } = useCluster.getState().clock;
    if (!isReady || pace.mode !== "director") return undefined;
    setPace({ mode: "speed", speed: 1 });
    return () => setPace(pace);
  }, [isReady]);
}

export function useGapFrom(gapFrom: number): void {
  useEffect(() => {
    useUi.setState({ gapFrom });
    showGap(true);
    return () => {
      useUi.setState({ gapFrom: null });
      showGap(false);
    };
  }, [gapFrom]);
}
