/** Loads the steps of the last action's tour. */
import type { TrailState } from "../../../../scene/inside/types";
import type { MarkView } from "../../../worker/protocol/protocol";
import { useCluster } from "../../core/scene/cluster-store";
import { sendToWorker } from "../../core/session/worker-connection";
import { currentRecording } from "../../core/scene/displayed-scene";
import { tourSteps, type TourStep } from "./tour-steps";
import { stopsOf, type Stop } from "./stops";

export interface Trail {
  readonly action: MarkView;
  readonly stops: readonly Stop[];
  readonly steps: readonly TourStep[];
  readonly state: TrailState;
}

/** Queries the trail at the current time, even while the map shows the past. */
export async function queryTrail(): Promise<Trail | null> {
  const view = await sendToWorker({ t: "inside", query: { component: "kube-apiserver", withTrail: true } });
  const queued = await sendToWorker({ t: "queued-beats" });
  const action = useCluster.getState().clock.marks.at(-1);
  if (!view || !action) return null;
  const stops = stopsOf(action, view);
  const beats = [...(currentRecording()?.beatsOf(action) ?? []), ...queued].filter(({ isLate }) => !isLate);
  const { pinned, clock } = useCluster.getState();
  // A tour must not run the clock past a slide's step. A follower's pin only mirrors the teacher's stop.
  if (pinned && !clock.led) {
    const finished = stops.filter(({ state, startedAt }) => state !== "running" && startedAt <= pinned.time);
    const shown = beats.filter(({ at, until = at }) => until <= pinned.time);
    return { action, stops: finished, steps: tourSteps(finished, shown), state: "over" };
  }
  // The story's last beats may follow the last round.
  const isOpen = view.trailState === "over" && beats.length > 0 && !clock.storyOver;
  return { action, stops, steps: tourSteps(stops, beats), state: isOpen ? "open" : view.trailState };
}
