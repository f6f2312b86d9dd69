import type { CaptionView } from "../../../worker/protocol/protocol";
import { sceneOf, type ClusterState } from "../../core/scene/cluster-store";

/** When viewing the past, older beats (µs) are not shown. */
const MAX_BEAT_AGE = 1e6;

/** The beat that playback is paused on, or the beat at the past instant being viewed. */
export function beatShown(state: ClusterState): CaptionView | null {
  const { looking, clock } = state;
  const beat = sceneOf(state)?.beat ?? null;
  if (looking) return beat && looking.time - (beat.until ?? beat.at) < MAX_BEAT_AGE ? beat : null;
  return clock.pausedAtBeat || (clock.playing && clock.speed === 0) ? beat : null;
}
