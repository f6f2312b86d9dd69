/** **Watch the failure**: puts a test's run on the stage, and restores the user's own cluster afterwards. */
import { create } from "zustand";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { runTitle } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import type { RunResult } from "../../../labs/results";
import { requestOf } from "../../../labs/test-submission";
import type { Lab } from "../../../lessons/format/lab";
import { openRequestTour } from "../actions/request-actions";
import { attempt } from "../actions/requests";
import {
  closeLayer,
  onLayerClosed,
  openLayer,
  showDiagram,
  updateDiagram,
  useNavigation,
} from "../navigation/navigation";
import { excludeFromAutosave } from "../persistence/autosave";
import { beginDetour } from "../playback/detour";
import { currentScene } from "../scene/cluster-store";
import { createTaskQueue } from "../scheduling/task-queue";
import { onSessionReset } from "../session/session-reset";
import { openSession } from "../session/session-startup";
import { showLabNamespaces } from "./lab-namespaces";
import { workerExecutor } from "./worker-executor";

export interface WatchOptions {
  /** The student, if the files are not the user's own. */
  readonly owner?: string | undefined;
  /** Names the button that leads back, if that leads further than to the user's cluster. */
  readonly backLabel?: string | undefined;
  /** Called when the user's cluster is back. */
  readonly onReturn?: (() => void) | undefined;
}

interface WatchedRun extends WatchOptions {
  readonly lab: Lab;
  readonly run: RunResult;
  readonly restore: () => Promise<void>;
}

/** The run on the stage. Cleared when another session starts. */
export const useWatchedRun = create<WatchedRun | null>()(() => null);
onSessionReset(() => useWatchedRun.setState(null, true));

/** True from the press until the run is on the stage, whose cluster may be either one meanwhile. */
export const useIsRunOpening = create<boolean>()(() => false);

/** Serializes session switches. Otherwise a second click could keep a test's run as the user's cluster. */
const inTurn = createTaskQueue();

/** Only a failed move or expectation has a moment to show. */
export const isWatchable = ({ failure }: RunResult): boolean =>
  failure?.kind === "move" || failure?.kind === "expectation";

export const watchedTitle = (lab: Lab, run: RunResult): string =>
  runTitle(lab, run) || (lab.tasks.find(({ id }) => id === run.task)?.title ?? "");

function suspendOwnCluster(): Promise<WatchedRun["restore"]> {
  const { view, namespace } = useNavigation.getState().diagram;
  return beginDetour(() => {
    showDiagram(view);
    updateDiagram({ namespace });
  });
}

/** Shows the path of the request that the failed expectation reads, or else the application. */
function showFailure({ failure }: RunResult): void {
  const trace = failure?.kind === "expectation" ? failure.cause.trace : undefined;
  const last = currentScene()?.lastTrace;
  showDiagram("traffic");
  if (trace && trace.startedAt === last?.startedAt) openRequestTour(last.id, trace.failedHop ?? 0);
}

/** Repeats a run that has kept no session, and leaves the stage alone. Rejects when the signal aborts. */
export async function sessionOfRun(
  lab: Lab,
  files: readonly ManifestFile[],
  run: RunResult,
  signal: AbortSignal = new AbortController().signal,
): Promise<string> {
  const session = run.session ?? (await workerExecutor(signal)(requestOf(lab, run, files))).session;
  if (session === undefined) throw new Error(labMessages().notWatchable);
  return session;
}

/** Opens a run at the moment of its failure. */
export const watchRun = (
  lab: Lab,
  files: readonly ManifestFile[],
  run: RunResult,
  options: WatchOptions = {},
): Promise<void> =>
  inTurn(async () => {
    useIsRunOpening.setState(true, true);
    const session = await sessionOfRun(lab, files, run);
    const restore = useWatchedRun.getState()?.restore ?? (await suspendOwnCluster());
    // The test ran no controller's code, and the files may be another person's.
    await openSession(session, "external").catch(async (error: unknown) => {
      await restore();
      throw error;
    });
    excludeFromAutosave();
    const { owner, backLabel, onReturn } = options;
    useWatchedRun.setState({ owner, backLabel, onReturn, lab, run, restore }, true);
    openLayer({ name: "test-run" });
    showLabNamespaces(lab);
    showFailure(run);
  }).finally(() => useIsRunOpening.setState(false, true));

/** Does nothing unless a test's run is on the stage, or is about to be. */
export const returnToOwnCluster = (): Promise<void> =>
  inTurn(async () => {
    const watched = useWatchedRun.getState();
    await watched?.restore();
    closeLayer("test-run");
    watched?.onReturn?.();
  });

onLayerClosed("test-run", (cause) => {
  if (cause !== "reset") attempt(labMessages().toCluster, returnToOwnCluster());
});
