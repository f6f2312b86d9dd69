/** Tracks whether the stage is narrating, so that a clicker does not skip captions. */
import { useCluster } from "../../core/scene/cluster-store";

/** Wall time without narration after which the story counts as finished. */
const QUIET_MS = 1000;

/** True while a caption is shown or playback fast-forwards to the next one. */
const isNarrating = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || (clock.playing && clock.pace.mode === "director" && clock.speed !== 1);

let lastNarratedAt = -Infinity;
useCluster.subscribe((state) => {
  if (isNarrating(state)) lastNarratedAt = performance.now();
});

/** True if nothing has been narrated for `QUIET_MS`. */
export const isQuiet = (): boolean => performance.now() - lastNarratedAt >= QUIET_MS;
