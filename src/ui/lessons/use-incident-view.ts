/** Hooks that configure the page for an incident and its debrief. Each undoes its changes on unmount. */
import { useEffect, useLayoutEffect } from "react";
import type { Pace } from "../../worker/protocol/protocol";
import { useCluster } from "../store/cluster-store";
import { send } from "../store/session-transport";
import { setGapStart, useUi } from "../store/ui-store";
import { showGap } from "../store/view";

export const hideStage = (stageHidden: boolean): void => useUi.setState({ stageHidden, dock: "kubectl" });

/** These render in the stage area, so opening one reveals the stage. */
const STAGE_PANELS = ["wondering", "list", "legend", "inspecting", "cutting"] as const;

/** Hides the stage before the setup can be seen, and opens the terminal once the cluster is ready. */
export function useHiddenStage(isReady: boolean): void {
  const lacksTerminal = useUi((ui) => isReady && ui.stageHidden && ui.dock === null);
  useLayoutEffect(() => {
    if (lacksTerminal) hideStage(true);
  }, [lacksTerminal]);
  useLayoutEffect(() => {
    useUi.setState({ stageHidden: true, dock: null });
    const unsubscribe = useUi.subscribe((ui, before) => {
      const needsStage =
        STAGE_PANELS.some((key) => ui[key] && !before[key]) || ui.dock === "story" || ui.dock === "gap";
      if (ui.stageHidden && needsStage) useUi.setState({ stageHidden: false });
    });
    return () => {
      unsubscribe();
      useUi.setState({ stageHidden: false, dock: null });
    };
  }, []);
}

/** Errors are ignored: a cluster that is being replaced needs no pace. */
const setPace = (pace: Pace): void => void send({ t: "pace", pace }).catch(() => undefined);

/** Auto pace would pause for hidden captions, and skip minutes while the learner thinks. */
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
    setGapStart(gapFrom);
    showGap(true);
    return () => {
      setGapStart(null);
      showGap(false);
    };
  }, [gapFrom]);
}
