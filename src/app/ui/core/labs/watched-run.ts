/** **Watch the failure**: shows a test's run as a detour of the stage. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { runTitle } from "../../../i18n/lab-results";
import { labMessages } from "../../../i18n/labs";
import type { RunResult } from "../../../labs/results";
import { requestOf } from "../../../labs/test-submission";
import type { Lab } from "../../../lessons/format/lab";
import { openRequestTour } from "../actions/request-actions";
import { attempt } from "../actions/requests";
import { onLayerClosed, openLayer, setDock, showDiagram } from "../navigation/navigation";
import { currentScene } from "../scene/cluster-store";
import type { Activity } from "../session/activities";
import { hideCause } from "../session/board";
import { enterStage, leaveStage, useStage, type StageState } from "../session/stage";
import { writeAtPrompt } from "../session/typing";
import { showLabNamespaces } from "./lab-namespaces";
import { workerExecutor } from "./worker-executor";

export interface TerminalOptions {
  /** The views and the status name no cause, as in an incident. */
  readonly hidesCause: boolean;
}

export interface WatchOptions {
  /** Runs the run's command in the terminal, in place of showing the path of its request. */
  readonly terminal?: TerminalOptions | undefined;
  /** The student, if the files are not the user's own. */
  readonly owner?: string | undefined;
  /** Names the button that leads back, if that leads further than to the user's cluster. */
  readonly backLabel?: string | undefined;
  /** Called when the previous cluster is back. */
  readonly onReturn?: (() => void) | undefined;
}

interface WatchedRun extends Activity, WatchOptions {
  readonly lab: Lab;
  readonly run: RunResult;
}

const isWatchedRun = (activity: Activity): activity is WatchedRun => activity.kind === "test-run";

/** The run on the stage. */
export const watchedRunOf = ({ active }: StageState): WatchedRun | undefined =>
  isWatchedRun(active) ? active : undefined;

/** Applies to the stage only while it shows a run of the same task, opened by its command. */
export function hideWatchedCause({ task }: RunResult, isHidden: boolean): void {
  const watched = watchedRunOf(useStage.getState());
  if (watched?.terminal && watched.run.task === task) hideCause("lab", isHidden);
}

/** Only a failed move or expectation has a moment to show. */
export const isWatchable = ({ failure }: RunResult): boolean =>
  failure?.kind === "move" || failure?.kind === "expectation";

export const watchedTitle = (lab: Lab, run: RunResult): string =>
  runTitle(lab, run) || (lab.tasks.find(({ id }) => id === run.task)?.title ?? "");

/** Shows the path of the request that the failed expectation reads. */
function showRequest({ failure }: RunResult): void {
  const trace = failure?.kind === "expectation" ? failure.cause.trace : undefined;
  const last = currentScene()?.lastTrace;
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
export async function watchRun(
  lab: Lab,
  files: readonly ManifestFile[],
  run: RunResult,
  options: WatchOptions = {},
): Promise<void> {
  const { terminal } = options;
  const command = terminal && run.command;
  const watched: WatchedRun = {
    ...options,
    kind: "test-run",
    lab,
    run,
    onEnter() {
      openLayer({ name: "test-run", allowsFullDock: command !== undefined });
      showLabNamespaces(lab);
      showDiagram("traffic");
      hideCause("lab", terminal?.hidesCause === true);
      if (command === undefined) showRequest(run);
    },
    onExit(cause) {
      hideCause("lab", false);
      if (cause !== "left") return;
      // Its output is not about the cluster that returns.
      if (command !== undefined) setDock(null);
      options.onReturn?.();
    },
  };
  await enterStage(watched, async () => ({
    type: "saved",
    text: await sessionOfRun(lab, files, run),
    // The test ran no controller's code, and the files may be another person's.
    origin: "external",
  }));
  if (command !== undefined && watchedRunOf(useStage.getState()) === watched)
    writeAtPrompt({ text: `${command}\n`, placeholders: [], notice: () => "" });
}

onLayerClosed("test-run", (cause) => {
  if (cause === "reset") return;
  // If the user cancels the return, the run keeps its bar.
  const keepBar = (): unknown => watchedRunOf(useStage.getState()) && openLayer({ name: "test-run" });
  attempt(labMessages().toCluster, leaveStage("test-run").finally(keepBar));
});
