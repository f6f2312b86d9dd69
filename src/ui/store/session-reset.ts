/**
 * Clears the page's state when its session or worker is replaced. State that only waits for a response, such as
 * pending replicas or a drain, ends with its request, which the client rejects with `RewoundError`.
 */
import type { ClusterConfig } from "../../worker/protocol/protocol";
import { sessionOpened, sessionStarted, useCluster, workerStarted } from "./cluster-store";
import { clearDemonstration } from "./demonstration";
import { forgetRecordings } from "./displayed-scene";
import { clearKubectlNotes } from "./kubectl-log";
import { resetLookahead } from "./lookahead";
import { resetNavigation } from "./navigation";
import { forgetHistory } from "./session-history";
import { forgetEnteredScenario, resetPlayback } from "./time-navigation";

const featureResets: (() => void)[] = [];

/** Adds the state of a lazy feature, which this module cannot import. */
export const onSessionReset = (reset: () => void): void => void featureResets.push(reset);

/** @param cause a started session has no worker yet; the worker has already sent an opened one's history and scene */
export function resetSession(cause: "started" | "opened"): void {
  // Keep the view for the first session, since the URL may have selected it.
  if (useCluster.getState().session > 0) resetNavigation();
  resetPlayback();
  forgetEnteredScenario();
  resetLookahead();
  clearKubectlNotes();
  clearDemonstration();
  for (const reset of featureResets) reset();
  if (cause === "opened") return sessionOpened();
  forgetRecordings();
  forgetHistory();
  sessionStarted();
}

/** Clears the previous worker's state. A recovery continues the session, so it clears nothing else. */
export function resetWorkerState(config: ClusterConfig, isRecovery: boolean): void {
  resetLookahead();
  workerStarted(config, isRecovery);
}
