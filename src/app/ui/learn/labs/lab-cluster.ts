/** The student's own cluster, on which **Apply** and the terminal act. */
import { create } from "zustand";
import { labMessages } from "../../../i18n/labs";
import { isSettled } from "../../../lessons/judge/settled";
import { attempt } from "../../core/actions/requests";
import { showLabNamespaces } from "../../core/labs/lab-namespaces";
import type { LoadedLab } from "../../core/labs/lab-source";
import { returnToOwnCluster, useWatchedRun } from "../../core/labs/watched-run";
import { passTime, runMoves, sceneNow, SECOND, type MoveFailure } from "../../core/moves/moves";
import { isLayerOpen } from "../../core/navigation/navigation";
import { pause, play } from "../../core/playback/controls";
import { isSameCluster, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { createTaskQueue } from "../../core/scheduling/task-queue";
import { cancelWaitingActions, lockActionsDuring } from "../../core/session/action-lock";
import { setLessonFromFile } from "../../core/session/code-consent";
import { demonstrate } from "../../core/session/demonstration";
import { startSession } from "../../core/session/session-startup";
import { setUpcomingCluster } from "../../core/session/startup-progress";
import { stopPresenting, toast } from "../../core/settings/ui-store";

/** The provided pods should run when the student first sees them. */
const SETTLE_TIMEOUT = 60 * SECOND;

interface LabCluster {
  /** Undefined until the setup has ended. */
  readonly prepared: { readonly loaded: LoadedLab; readonly setup: string } | undefined;
  readonly failure: MoveFailure | undefined;
}

const INITIAL: LabCluster = { prepared: undefined, failure: undefined };

export const useLabCluster = create<LabCluster>()(() => INITIAL);

/** Identifies the setup's actions, also in a session that was saved and opened again. */
const setupOf = ({ clock }: ClusterState): string =>
  clock.marks.flatMap(({ setup, at }) => (setup ? [at] : [])).join(" ");

/** True if the user has opened another cluster, or has acted at an instant within the setup. */
export function lacksSetup(state: ClusterState, { prepared } = useLabCluster.getState()): boolean {
  if (!prepared || state.status !== "running") return false;
  return !isSameCluster(state.config, prepared.loaded.lab.cluster) || setupOf(state) !== prepared.setup;
}

let preparation: AbortController | undefined;
/** The cluster of a lab that was left must not arrive after the next one's. */
const inTurn = createTaskQueue();

async function setUp(loaded: LoadedLab, signal: AbortSignal): Promise<void> {
  const { lab, file } = loaded;
  const shouldContinue = (): boolean => !signal.aborted;
  const wasOnSlide = isLayerOpen("moment");
  await inTurn(async () => {
    await returnToOwnCluster();
    if (signal.aborted) return;
    setLessonFromFile(file !== undefined);
    setUpcomingCluster(lab.cluster);
    await startSession(lab.cluster);
  });
  if (signal.aborted) return;
  if (wasOnSlide) stopPresenting();
  await pause();
  const [failure] = (await runMoves(lab.setup, {}, shouldContinue, "setup")).failures;
  if (!failure) await passTime(SETTLE_TIMEOUT, () => isSettled(sceneNow()), shouldContinue);
  if (signal.aborted) return;
  showLabNamespaces(lab);
  demonstrate({ t: "clear" });
  await play();
  if (shouldContinue())
    useLabCluster.setState({ prepared: { loaded, setup: setupOf(useCluster.getState()) }, failure });
}

/** Starts a fresh cluster, and runs the lab's setup. The user's actions wait until then. */
export async function prepareCluster(loaded: LoadedLab): Promise<void> {
  preparation?.abort();
  const { signal } = (preparation = new AbortController());
  useLabCluster.setState(INITIAL);
  // A command of the setup may never end, and must not keep the lock after the lab was left.
  const aborted = new Promise((resolve) => signal.addEventListener("abort", resolve));
  const work = Promise.race([setUp(loaded, signal), aborted]);
  lockActionsDuring(work, () => toast("info", labMessages().preparing, labMessages().tryAgainSoon));
  await work.catch((error: unknown) => {
    // Another cluster has replaced this one. The panel then offers a reset.
    if (!signal.aborted) useLabCluster.setState({ prepared: { loaded, setup: "interrupted" } });
    throw error;
  });
}

/** The cluster stays on the stage, as after a lesson. */
export function releaseCluster(): void {
  if (!preparation) return;
  const wasPreparing = useLabCluster.getState().prepared === undefined;
  preparation.abort();
  preparation = undefined;
  cancelWaitingActions();
  setLessonFromFile(false);
  useLabCluster.setState(INITIAL);
  if (wasPreparing) play().catch(() => undefined);
}

// Reset rewinds to before the setup, so the setup runs again.
useCluster.subscribe(({ clock, status, session, epoch }, before) => {
  const { prepared } = useLabCluster.getState();
  const isRewound = status === "running" && before.status === "running" && epoch !== before.epoch;
  if (!prepared?.setup || !isRewound || session !== before.session || clock.done > 0) return;
  if (useWatchedRun.getState()) return;
  queueMicrotask(() => attempt(labMessages().resetCluster, prepareCluster(prepared.loaded)));
});
