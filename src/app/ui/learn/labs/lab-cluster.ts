/** The student's own cluster, on which **Apply** and the terminal act. */
import { create } from "zustand";
import { labMessages } from "../../../i18n/labs";
import { isSettled } from "../../../lessons/judge/settled";
import { builtInOpened } from "../../core/session/built-in-content";
import { attempt } from "../../core/actions/requests";
import { showLabNamespaces } from "../../core/labs/lab-namespaces";
import type { LoadedLab } from "../../core/labs/lab-source";
import { passTime, runMoves, sceneNow, SECOND, type MoveFailure } from "../../core/moves/moves";
import { isLayerOpen, showDiagram } from "../../core/navigation/navigation";
import { pause, play } from "../../core/playback/controls";
import { isSameCluster, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { cancelWaitingActions, lockActionsDuring } from "../../core/session/action-lock";
import { isDetour, type Activity } from "../../core/session/activities";
import { demonstrate } from "../../core/session/demonstration";
import { enterStage, useStage } from "../../core/session/stage";
import { findHiddenLayer, hasActivity } from "../../core/session/stage-reducer";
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

/** Another cluster has replaced the one that was being set up. The panel then offers a reset. */
function interrupt(loaded: LoadedLab, controller: AbortController): void {
  if (controller.signal.aborted || useLabCluster.getState().prepared) return;
  controller.abort();
  useLabCluster.setState({ prepared: { loaded, setup: "interrupted" } });
}

async function setUp(loaded: LoadedLab, controller: AbortController, keepsView: boolean): Promise<void> {
  const { lab, file } = loaded;
  if (file === undefined) builtInOpened(lab);
  const { signal } = controller;
  const shouldContinue = (): boolean => !signal.aborted;
  const endsDeck = hasActivity(useStage.getState(), "deck");
  const activity: Activity = {
    kind: "lab",
    isExternal: file !== undefined,
    onEnter() {
      if (endsDeck) stopPresenting();
      if (!keepsView) showDiagram("traffic");
    },
    onExit: () => interrupt(loaded, controller),
  };
  await enterStage(activity, async () => (signal.aborted ? undefined : { type: "new", config: lab.cluster }));
  if (signal.aborted) return;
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
export async function prepareCluster(loaded: LoadedLab, keepsView = true): Promise<void> {
  preparation?.abort();
  const controller = (preparation = new AbortController());
  const { signal } = controller;
  useLabCluster.setState(INITIAL);
  // A command of the setup may never end, and must not keep the lock after the lab was left.
  const aborted = new Promise((resolve) => signal.addEventListener("abort", resolve));
  const work = Promise.race([setUp(loaded, controller, keepsView), aborted]);
  lockActionsDuring(work, () => toast("info", labMessages().preparing, labMessages().tryAgainSoon));
  await work.catch((error: unknown) => {
    interrupt(loaded, controller);
    throw error;
  });
}

/** Ends the setup, and forgets it unless a deck has only hidden the lab. */
export function releaseCluster(): void {
  const wasPreparing = preparation !== undefined && useLabCluster.getState().prepared === undefined;
  preparation?.abort();
  preparation = undefined;
  if (wasPreparing) cancelWaitingActions();
  if (findHiddenLayer(useStage.getState(), "lab")) return;
  useLabCluster.setState(INITIAL);
  if (wasPreparing && useStage.getState().active.kind === "lab") play().catch(() => undefined);
}

// Reset rewinds to before the setup, so the setup runs again.
useCluster.subscribe(({ clock, status, session, epoch }, before) => {
  const { prepared } = useLabCluster.getState();
  const isRewound = status === "running" && before.status === "running" && epoch !== before.epoch;
  if (!prepared?.setup || !isRewound || session !== before.session || clock.done > 0) return;
  const { active, pending } = useStage.getState();
  if (pending === 0 && !isDetour(active) && isLayerOpen("lab"))
    attempt(labMessages().resetCluster, prepareCluster(prepared.loaded));
});
