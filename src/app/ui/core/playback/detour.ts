/** Shows other sessions in place of the user's, and returns to it afterwards. */
import { suspendSession } from "../persistence/autosave";
import { useCluster } from "../scene/cluster-store";
import { play } from "./controls";

/** Call before opening another session. @returns a function that reopens the user's, with its view and play state */
export async function beginDetour(restoreView: () => void): Promise<() => Promise<void>> {
  const { playing, chosenPlaying = playing } = useCluster.getState().clock;
  const reopen = await suspendSession();
  return async () => {
    await reopen();
    const resumed = chosenPlaying ? play() : undefined;
    restoreView();
    await resumed;
  };
}
