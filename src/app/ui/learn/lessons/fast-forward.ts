/** Fast-forwards through a step's wait, which counts from `since`, the time of the learner's first action. */
import { attempt } from "../../core/actions/requests";
import { SECOND } from "../../core/moves/moves";
import { useCluster } from "../../core/scene/cluster-store";
import { claimClock } from "../../core/playback/clock";
import { pause, play } from "../../core/playback/controls";
import { returnToPresent } from "../../core/playback/time-navigation";
import { currentStepOf, dispatch, usePlayer } from "./player-state";

const { getState: get } = usePlayer;

/** Wall time that a fast-forward takes, slow enough to follow. */
const FAST_FORWARD_SECONDS = 8;

let releasePace: (() => void) | undefined;

/** End time of the step's wait. Undefined if it has none or a fast-forward is already running. */
export function waitsUntil(since: number | undefined): number | undefined {
  const wait = currentStepOf(get())?.wait;
  if (wait === undefined || get().hurry !== null) return undefined;
  const { time } = useCluster.getState().clock;
  return (wait.isMost ? time : (since ?? time)) + wait.seconds * SECOND;
}

/** Fast-forwards through the step's wait. */
export async function startFastForward(since: number | undefined): Promise<void> {
  const { clock } = useCluster.getState();
  const until = waitsUntil(since);
  if (until === undefined) return;
  const speed = Math.max(5, Math.ceil((until - clock.time) / SECOND / FAST_FORWARD_SECONDS));
  dispatch({ type: "fast-forward-changed", hurry: { from: clock.time, until } });
  releasePace = claimClock({ pace: { mode: "speed", speed } });
  returnToPresent();
  await play();
}

/** Restores the previous pace. */
export function endFastForward(): void {
  releasePace?.();
  if (get().hurry !== null) dispatch({ type: "fast-forward-changed", hurry: null });
}

/** Ends the fast-forward and pauses, so that the user can inspect the cluster. */
export function pauseFastForward(): void {
  endFastForward();
  attempt("", pause());
}
