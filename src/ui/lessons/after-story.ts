/** Delays a lesson's explanation until the stage has finished narrating, so that they do not compete for attention. */
import { useCluster } from "../store/cluster-store";

/** Wall time without narration after which the story counts as finished. */
const QUIET_MS = 1000;
const MAX_WAIT_MS = 30_000;

/** True while a caption is shown or playback fast-forwards to the next one. */
const isNarrating = ({ clock, looking }: ReturnType<typeof useCluster.getState>): boolean =>
  looking !== null || (clock.playing && clock.pace.mode === "director" && clock.speed !== 1);

let lastNarratedAt = -Infinity;
useCluster.subscribe((state) => {
  if (isNarrating(state)) lastNarratedAt = performance.now();
});

/** True if nothing has been narrated for `QUIET_MS`. */
export const isQuiet = (): boolean => performance.now() - lastNarratedAt >= QUIET_MS;

/** @returns a function that cancels the call to `then` */
export function afterStory(then: () => void): () => void {
  let quiet: ReturnType<typeof setTimeout> | undefined;
  const over = (): void => {
    end();
    then();
  };
  const onState = (state: ReturnType<typeof useCluster.getState>): void => {
    if (isNarrating(state)) {
      clearTimeout(quiet);
      quiet = undefined;
    } else quiet ??= setTimeout(over, QUIET_MS);
  };
  const deadline = setTimeout(over, MAX_WAIT_MS);
  const stop = useCluster.subscribe(onState);
  const end = (): void => {
    stop();
    clearTimeout(deadline);
    clearTimeout(quiet);
  };
  onState(useCluster.getState());
  return end;
}
