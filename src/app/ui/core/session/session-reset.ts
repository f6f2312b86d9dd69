/**
 * Clears the page's state when its session is replaced. State that only waits for a response, such as pending
 * replicas or a drain, ends with its request, which the client rejects with `RewoundError`.
 */
import { sessionOpened, sessionStarted, useCluster } from "../scene/cluster-store";
import { clearDemonstration } from "./demonstration";
import { forgetRecordings } from "../scene/displayed-scene";
import { clearKubectlNotes } from "./kubectl-log";
import { resetNavigation } from "../navigation/navigation";
import { forgetHistory } from "./session-history";
import { forgetEnteredScenario, stopPlayback } from "../playback/time-navigation";

const featureResets: (() => void)[] = [];

/** Adds the state of a lazy feature, which this module cannot import. */
export const onSessionReset = (reset: () => void): void => void featureResets.push(reset);

/**
 * @param cause `started`: the session has no worker yet. `opened`: the worker has already sent its history and scene.
 */
export function resetSession(cause: "started" | "opened"): void {
  // Keep the view for the first session, since the URL may have selected it.
  if (useCluster.getState().session > 0) resetNavigation();
  stopPlayback();
  forgetEnteredScenario();
  clearKubectlNotes();
  clearDemonstration();
  for (const reset of featureResets) reset();
  if (cause === "opened") return sessionOpened();
  forgetRecordings();
  forgetHistory();
  sessionStarted();
}
