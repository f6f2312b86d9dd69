/** Starts a figure's cluster, and runs its setup, its buttons and its `play` loop. */
import { figureMessages } from "../../../i18n/figure";
import type { Move } from "../../../lessons/format/move";
import type { Names } from "../../../lessons/judge/check-evaluator";
import { prefersReducedMotion } from "../../../worker/client/reduced-motion";
import { failureText } from "../../core/actions/requests";
import { isAction, passTime, SECOND } from "../../core/moves/moves";
import { readLink } from "../../core/persistence/link";
import { EMPTY_CONFIG } from "../../core/navigation/build-address";
import { AUTHORED_CONFIG, currentLists, useCluster } from "../../core/scene/cluster-store";
import { showInstant } from "../../core/scene/displayed-scene";
import { lookInside } from "../../core/navigation/inside";
import { getLayer, updateDiagram } from "../../core/navigation/navigation";
import type { Instant } from "../../core/scene/recording";
import type { ClusterConfig } from "../../../worker/protocol/protocol";
import { enterStage, openSession } from "../../core/session/stage";
import { send } from "../../core/session/session-transport";
import {
  branchAtViewedInstant,
  goTo,
  lookAtTime,
  returnToPresent,
} from "../../core/playback/time-navigation";
import { sendToWorker } from "../../core/session/worker-connection";
import { showAddresses } from "../../core/settings/map-details";
import {
  MAX_FIGURE_WORKERS,
  movesOf,
  viewOfFigure,
  type Figure,
  type FigureButton,
} from "../../core/navigation/figure-address";
import { reasonToSkipAll, runUntilFailure } from "./figure-moves";
import {
  buttonFinished,
  buttonPressed,
  errorReported,
  figureStopped,
  modeChosen,
  resetBegan,
  startReached,
  useFigure,
} from "./figure-store";
import { beginStartup, currentRun, stopOnError, whenReady } from "./lifecycle";
import { installPlayback, playTime, waitUntil, waitWhileIdle } from "./playback";

/** Follows a setup that ends with an action, so that its effects are in place. */
const SETTLE: Move = { kind: "wait", seconds: 20 };
/** How long `play` shows the start and the result. */
const START_HOLD = 2 * SECOND;
const RESULT_HOLD = 3 * SECOND;

/** The values that `let` bound during the setup. */
let names: Names = {};

const allMoves = (parameter: string, texts: readonly string[] = []): readonly Move[] =>
  texts.flatMap((text) => movesOf(parameter, text));

function stopFor(parameter: string, detail: string): void {
  figureStopped({ title: figureMessages().address.title(parameter), detail });
}

const boot = (config: ClusterConfig): Promise<void> =>
  enterStage({ kind: "own", isExternal: true }, { type: "new", config, skipsPrefetch: true });

async function openLinkedSession(figure: Figure, link: string): Promise<void> {
  const { text, view } = await readLink(link);
  // An empty cluster is the quickest way to get a worker.
  await boot(EMPTY_CONFIG);
  await openSession(text);
  if (currentLists().workers.length > MAX_FIGURE_WORKERS)
    throw new Error(figureMessages().address.largeSession(MAX_FIGURE_WORKERS));
  if (view.at !== undefined) lookAtTime(view.at);
  await branchAtViewedInstant();
  updateDiagram(viewOfFigure(figure, view.diagram));
  const place = figure.inside ?? (figure.view || figure.parts || figure.newParts ? undefined : view.inside);
  if (place) lookInside(place);
}

async function startCluster(figure: Figure): Promise<void> {
  if (figure.session !== undefined)
    return openLinkedSession(figure, figure.session).catch((error: unknown) =>
      stopFor("#s", failureText(error) ?? ""),
    );
  const { masters = AUTHORED_CONFIG.masters, workers = AUTHORED_CONFIG.workers } = figure;
  const { seed = AUTHORED_CONFIG.seed, cloud = AUTHORED_CONFIG.cloud, controlPlane } = figure;
  const config = { ...AUTHORED_CONFIG, masters, workers, seed, cloud, ...(controlPlane && { controlPlane }) };
  await boot(config);
}

async function runSetup(moves: readonly Move[], shouldContinue: () => boolean): Promise<void> {
  const last = moves.at(-1);
  if (!last) return;
  const since = useCluster.getState().clock.time;
  const settled = isAction(last) ? [...moves, SETTLE] : moves;
  const result = await runUntilFailure(settled, {}, shouldContinue, passTime);
  names = result.names;
  // A stage action does not wait for the API server's response.
  const reason = result.reason ?? (await send({ t: "rejection", since }));
  if (reason !== undefined) stopFor("setup", reason);
}

/** A misspelled machine would otherwise be drawn as a component that does not run. */
function checkPlace({ inside }: Figure): void {
  const { masters, workers } = currentLists();
  if (inside?.host !== undefined && ![...masters, ...workers].includes(inside.host))
    stopFor("inside", figureMessages().address.noMachine(inside.host));
}

/** Keeps an inside view from narrating its component's startup while the reader waits for an action's effects. */
function awaitActionsInside(since: number): void {
  const place = getLayer("inside")?.place;
  if (place && !place.pod) lookInside({ ...place, since });
}

export async function runFigure(figure: Figure): Promise<void> {
  const script = allMoves("play", figure.play);
  if (script.length > 0 && prefersReducedMotion()) modeChosen("paused");
  updateDiagram(viewOfFigure(figure));
  installPlayback();
  await beginStartup();
  const isCurrent = currentRun();
  try {
    await startCluster(figure);
    showAddresses(figure.addresses ?? null);
    await runSetup(allMoves("setup", figure.setup), isCurrent);
  } catch (error) {
    stopOnError(error);
  }
  checkPlace(figure);
  const { time, done } = useCluster.getState().clock;
  if (script.length > 0 || figure.buttons?.length) awaitActionsInside(time);
  startReached({ time, done });
  if (script.length > 0) await repeat(script);
}

async function rewindTo(start: Instant): Promise<void> {
  returnToPresent();
  resetBegan();
  showInstant(start, null);
  await goTo(start);
  // Earlier runs would use memory, and lengthen the link behind Open.
  const { branches, current } = useCluster.getState().branches;
  for (const { id } of branches)
    if (id !== current) sendToWorker({ t: "drop-branch", branch: id }).catch(() => undefined);
  // The same rounds will run again, and must be narrated from their first stations.
  const place = getLayer("inside")?.place;
  if (place) lookInside({ ...place });
  startReached(start);
}

export function resetFigure(): void {
  const { phase, start } = useFigure.getState();
  if (phase === "ready" && start) rewindTo(start).catch(stopOnError);
}

/** Runs moves while the reader watches. @returns the reason if one failed */
const runVisibly = (moves: readonly Move[], shouldContinue: () => boolean): Promise<string | undefined> =>
  runUntilFailure(moves, names, shouldContinue, playTime).then(({ reason }) => reason, failureText);

/** Ignores a button while its move runs. A press during the startup or a reset waits for it. */
export async function pressButton({ label, move }: FigureButton, index: number): Promise<void> {
  if (useFigure.getState().busyButtons.includes(index)) return;
  const isCurrent = currentRun();
  const moves = movesOf("button", move);
  buttonPressed(index);
  await whenReady();
  const skipped = reasonToSkipAll(moves);
  const reason = skipped === undefined ? await runVisibly(moves, isCurrent) : undefined;
  if (!isCurrent()) return;
  buttonFinished(index);
  const messages = figureMessages().moves;
  if (skipped !== undefined) errorReported({ title: skipped, detail: "" });
  if (reason !== undefined) errorReported({ title: messages.failed(label), detail: reason });
}

/** Waits until the script should start again. A step beyond its last caption stays at the result. */
async function holdResult(isCurrent: () => boolean): Promise<void> {
  for (;;) {
    await waitUntil(() => {
      const { isPressed, mode, pendingSteps } = useFigure.getState();
      return !isCurrent() || (!isPressed && (mode === "playing" || pendingSteps > 0));
    });
    if (!isCurrent() || !useFigure.getState().isSeeking) return;
    modeChosen("stepping");
  }
}

/** Plays the script again after each reset. A button interrupts it until the next reset. */
async function repeat(script: readonly Move[]): Promise<void> {
  for (;;) {
    await whenReady();
    const isCurrent = currentRun();
    const isAutomatic = (): boolean => isCurrent() && !useFigure.getState().isPressed;
    await waitWhileIdle(START_HOLD, isAutomatic);
    const reason = await runVisibly(script, isAutomatic);
    if (reason !== undefined && isAutomatic()) return stopFor("play", reason);
    await waitWhileIdle(RESULT_HOLD, isAutomatic);
    if (isAutomatic() && prefersReducedMotion()) modeChosen("paused");
    await holdResult(isCurrent);
    if (isCurrent()) resetFigure();
  }
}
