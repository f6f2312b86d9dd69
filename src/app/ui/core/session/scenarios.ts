/** State of "What if": runs scenarios from the displayed instant in separate workers. */
import { create } from "zustand";
import {
  KNOBS,
  type ScenarioResult,
  type Knob,
  type ScenarioProgress,
  type Scenario,
  type ScenarioDescription,
} from "../../../../engine/scenarios/experiment";
import { knobScenarios, workloadsWith } from "../../../../engine/scenarios/knobs";
import { applicableQuestion, scenariosFor, type Question } from "../../../../engine/scenarios/questions";
import {
  defaultWorkerCount,
  runScenariosInWorkers,
  type ScenarioJob,
  type ScenarioBatch,
} from "../../../worker/client/scenario-pool";
import { useBoard } from "./board";
import { currentScene, useCluster } from "../scene/cluster-store";
import { sandboxHandler } from "./code-consent";
import { knownHistory } from "./session-history";
import { send } from "./session-transport";
import { onSessionReset } from "./session-reset";
import { enterScenarioBranch } from "../playback/time-navigation";
import { claimClock } from "../playback/clock";
import { pause, play } from "../playback/controls";
import { flushDeferredActions } from "./startup-progress";
import { closeLayer, onLayerClosed, openLayer, select } from "../navigation/navigation";

/** Scenarios to run unless the user requests all. */
const INITIAL_BATCH_SIZE = 24;
/** Additional seeds per scenario, to show the effect of randomness. */
const EXTRA_SEEDS = 4;

/** The instant from which the scenarios start. */
interface StartPoint {
  readonly done: number;
  readonly time: number;
  readonly text: string;
}

/** Either a fault to apply to each target, or a setting to vary. */
export type Subject = Question | Knob;

export const isKnob = (subject: Subject): subject is Knob => KNOBS.some((knob) => knob === subject);

/** A lesson's question about what to break. Each answer maps to a scenario, in order. */
export interface BreakQuestion {
  /** Unique to each time that the question is posed. */
  readonly question: string;
  /** The scenario chosen by a learner without a class; undefined if none. */
  readonly own: string | undefined;
}

export interface WhatIfState {
  /** When set, no other subject is offered. */
  readonly breaking: BreakQuestion | null;
  readonly subject: Subject;
  /** The workload whose setting is varied; "" for none. */
  readonly workload: string;
  /** The user's guess of the recovery time (µs); null while prompting, undefined if there is no prompt. */
  readonly guess: number | null | undefined;
  readonly past: StartPoint | null;
  readonly variations: readonly Scenario[];
  readonly results: readonly ScenarioResult[];
  /** Ids of the scenarios in the current batch, finished or not. */
  readonly batch: ReadonlySet<string>;
  /** Results with other seeds. */
  readonly others: readonly ScenarioResult[];
  /** Total and completed runs of the batch. */
  readonly wanted: number;
  readonly done: number;
  readonly busy: boolean;
  /** Elapsed wall time in milliseconds. */
  readonly took: number;
  readonly error: string;
}

const IDLE = { busy: false, batch: new Set<string>() };

const INITIAL_STATE: WhatIfState = {
  ...IDLE,
  breaking: null,
  subject: "lose worker",
  workload: "",
  guess: undefined,
  past: null,
  variations: [],
  results: [],
  others: [],
  wanted: 0,
  done: 0,
  took: 0,
  error: "",
};

export const useScenarios = create<WhatIfState>()(() => INITIAL_STATE);

/** Progress by scenario id. A separate store, since it changes often and only the strips subscribe. */
export const useProgress = create<Readonly<Record<string, ScenarioProgress>>>()(() => ({}));

const batchOf = (variations: readonly Scenario[]): ReadonlySet<string> =>
  new Set(variations.map(({ id }) => id));

let currentRun: ScenarioBatch | undefined;
let releaseClock: (() => void) | undefined;
/** Incremented with each question, so stale results are ignored. */
let generation = 0;

/** Above this size, one cluster takes the memory of several, so only one worker runs. */
const MANY_PODS = 1000;

const workerCount = (): number =>
  Object.keys(currentScene()?.pods ?? {}).length > MANY_PODS ? 1 : defaultWorkerCount();

/** Resolves the subject and builds its scenarios. */
function stateFor(subject: Subject, workload: string | undefined): Partial<WhatIfState> {
  const scene = currentScene();
  if (scene === null) return { subject };
  if (!isKnob(subject)) {
    const question = applicableQuestion(subject, scene);
    return { subject: question, variations: scenariosFor(question, scene) };
  }
  const target = workload ?? workloadsWith(subject, scene.workloads)[0] ?? "";
  const variations = knobScenarios(subject, target, scene.workloads[target]);
  return { subject, workload: target, guess: null, variations };
}

/** Shows "What if" in place of the stage, and pauses the cluster. */
export const openWhatIf = (subject: Subject, workload?: string): Promise<void> =>
  startWhatIf(stateFor(subject, workload));

/** Runs a setting's scenarios at once, without asking for a guess. */
export const openKnobResults = (knob: Knob, workload: string): Promise<void> =>
  startWhatIf({ ...stateFor(knob, workload), guess: undefined });

function showPaused(): void {
  flushDeferredActions();
  releaseClock?.();
  releaseClock = claimClock({ playing: false });
  openLayer({ name: "what-if" });
}

async function startWhatIf(what: Partial<WhatIfState>): Promise<void> {
  currentRun?.stop();
  const ownGeneration = ++generation;
  const { looking } = useCluster.getState();
  // Show the rows before the session has been saved.
  const first =
    what.guess === null || what.breaking ? [] : (what.variations ?? []).slice(0, INITIAL_BATCH_SIZE);
  useProgress.setState({}, true);
  useScenarios.setState({
    ...INITIAL_STATE,
    busy: true,
    batch: batchOf(first),
    wanted: first.length,
    ...what,
  });
  showPaused();
  try {
    const text = await send({ t: "save", brief: true });
    if (ownGeneration !== generation) return;
    const { clock: now } = useCluster.getState();
    // Start from the instant on the stage, even if it is in the past.
    const { done, time } = looking ?? now;
    useScenarios.setState({ past: { done, time: Math.floor(time), text } });
    const { guess, breaking } = useScenarios.getState();
    if (guess === null) useScenarios.setState(IDLE);
    else if (breaking !== null) await runChosen();
    else await runMissing(first);
  } catch (error) {
    if (ownGeneration === generation)
      useScenarios.setState({ ...IDLE, error: error instanceof Error ? error.message : String(error) });
  }
}

/** Cached so that the last question's results can be reopened. */
let lastBreakResults: WhatIfState | undefined;
onSessionReset(() => (lastBreakResults = undefined));

/** Shows the result of each answer to a lesson's question about what to break. */
export async function openBreakQuestion(
  breaking: BreakQuestion,
  variations: readonly Scenario[],
): Promise<void> {
  if (lastBreakResults?.breaking?.question !== breaking.question)
    return startWhatIf({ breaking, variations });
  useScenarios.setState(lastBreakResults);
  showPaused();
  await runChosen();
}

/** The scenarios that the class voted for, or all of them if there are no votes. */
export function chosenScenarios(variations: readonly Scenario[]): readonly Scenario[] {
  const { tally } = useBoard.getState();
  const chosen = variations.filter((_, i) => (tally?.[i] ?? 0) > 0);
  return chosen.length > 0 ? chosen : variations;
}

/** Runs the chosen scenarios immediately, then any that receive votes in the meantime. */
async function runChosen(): Promise<void> {
  const ownGeneration = generation;
  const { tally } = useBoard.getState();
  await runMissing(chosenScenarios(useScenarios.getState().variations));
  if (ownGeneration === generation && tally !== useBoard.getState().tally) await runChosen();
}

useBoard.subscribe(({ tally }, before) => {
  const { breaking, busy, past } = useScenarios.getState();
  if (breaking === null || busy || past === null || tally === before.tally) return;
  void runChosen().catch((error: unknown) => useScenarios.setState({ error: String(error) }));
});

/** Stores the guess (undefined if skipped), then runs all scenarios. */
export function submitRecoveryGuess(guess: number | undefined): Promise<void> {
  useScenarios.setState({ guess });
  return runAllScenarios();
}

/** Runs the scenarios that have no result yet. */
async function runMissing(wanted: readonly Scenario[]): Promise<void> {
  const known = new Set(useScenarios.getState().results.map(({ id }) => id));
  const next = wanted.filter(({ id }) => !known.has(id));

  await runBatch(
    next.map((variation) => ({ variation })),
    "results",
  );
}

/** @param list the list that receives the results */
async function runBatch(runs: readonly ScenarioJob[], list: "results" | "others"): Promise<void> {
  const { past, took } = useScenarios.getState();
  if (past === null) return;
  const begun = performance.now();
  const ownGeneration = generation;
  // Runs with other seeds have no strips.
  const batch = batchOf(list === "results" ? runs.map(({ variation }) => variation) : []);
  useProgress.setState({}, true);
  useScenarios.setState({ busy: true, batch, wanted: runs.length, done: 0 });
  const onResult = (result: ScenarioResult): void => {
    if (ownGeneration !== generation) return;
    useScenarios.setState((known) => ({
      [list]: [...known[list], result],
      done: known.done + 1,
      took: took + performance.now() - begun,
    }));
  };
  const { text, done, time } = past;
  currentRun = runScenariosInWorkers(
    text,
    runs.map((run) => ({ ...run, from: { done, time } })),
    onResult,
    workerCount(),
    (id, progress) => useProgress.setState({ [id]: progress }),
    sandboxHandler,
  );
  try {
    await currentRun.done;
  } finally {
    if (ownGeneration === generation) useScenarios.setState(IDLE);
  }
}

/** Reruns each completed scenario with other seeds. */
export function runWithOtherSeeds(): Promise<void> {
  const { variations, results } = useScenarios.getState();
  const { seed } = useCluster.getState().config;
  const completed = new Set(results.map(({ id }) => id));
  useScenarios.setState({ others: [] });
  const runs = variations
    .filter(({ id }) => completed.has(id))
    .flatMap((variation) =>
      Array.from({ length: EXTRA_SEEDS }, (_, i) => ({ variation, seed: (seed + i + 1) % 2 ** 32 })),
    );
  return runBatch(runs, "others");
}

export const runAllScenarios = (): Promise<void> => runMissing(useScenarios.getState().variations);

export function stopScenarios(): void {
  currentRun?.stop();
  useScenarios.setState(IDLE);
}

const closeWhatIf = (): void => closeLayer("what-if");

// Close on a user action, so its effect is visible. Ignore external clients, which may write constantly.
useCluster.subscribe(({ clock: { marks } }, before) => {
  if (useScenarios.getState().past === null) return;
  const commands = marks.slice(before.clock.marks.length).map(({ done }) => knownHistory()[done]?.command);
  const acted = commands.some((command) => command?.type !== "http" || command.id.startsWith("request-"));
  if (acted) queueMicrotask(closeWhatIf);
});

onLayerClosed("what-if", (cause) => {
  const found = useScenarios.getState();
  // A lesson was only waiting for the answer. Its next step and a new session control playback themselves.
  if (found.breaking && cause !== "clear-stage" && cause !== "reset") play().catch(() => undefined);
  releaseClock?.();
  generation++;
  currentRun?.stop();
  currentRun = undefined;
  if (found.breaking !== null && found.past !== null) lastBreakResults = { ...found, ...IDLE };
  useScenarios.setState(INITIAL_STATE);
});

/** The scenario's target host, if it has exactly one. */
function hostIn(what: ScenarioDescription | undefined): string | undefined {
  if (what !== undefined && "host" in what) return what.host;
  return what?.key === "lose" && what.hosts.length === 1 ? what.hosts[0] : undefined;
}

/** Opens a scenario as a new branch, `after` µs from its start. */
export async function enterScenario(result: ScenarioResult, after: number): Promise<void> {
  const { past, breaking, variations } = useScenarios.getState();
  if (past === null) return;
  const host = hostIn(variations.find(({ id }) => id === result.id)?.what);
  closeWhatIf();
  pause().catch(() => undefined);
  const { done, time } = past;
  const moment = time + result.begins + Math.round(after);
  await enterScenarioBranch({ done, time }, moment, result.entries);
  // The focused strip is gone. Focus the stage, unless the user has started typing elsewhere.
  if (document.activeElement?.matches("body, button"))
    document.getElementById("stage")?.focus({ preventScroll: true });
  // Play, so the fault can be watched.
  if (breaking !== null) await play();
  // Select the host, so its actions are reachable by touch and keyboard.
  else if (host !== undefined) select({ kind: "host", id: host });
}
