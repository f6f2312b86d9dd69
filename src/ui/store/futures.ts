/** State of "What if": runs scenarios from the cluster's current state in separate workers. */
import { create } from "zustand";
import {
  KNOBS,
  type ScenarioResult,
  type Knob,
  type ScenarioProgress,
  type Scenario,
  type ScenarioDescription,
} from "../../futures/experiment";
import { knobScenarios, workloadsWith } from "../../futures/knobs";
import { applicableQuestion, scenariosFor, type Question } from "../../futures/questions";
import { liveFutures, type Life, type Living } from "../../worker/client/futures";
import { useBoard } from "./board";
import { currentScene, useCluster } from "./cluster-store";
import { knownHistory, send } from "./session";
import { enterFuture } from "./time-travel";
import { select, useUi } from "./ui-store";

/** Scenarios to run unless the user requests all. */
const FIRST = 24;
const MOST_WORKERS = 3;
/** Additional seeds per scenario, to show the effect of randomness. */
const CHANCES = 4;

/** The instant from which the scenarios start. */
interface Past {
  readonly done: number;
  readonly time: number;
  readonly text: string;
}

/** Either a fault to apply to each target, or a setting to vary. */
export type Subject = Question | Knob;

export const isKnob = (subject: Subject): subject is Knob => KNOBS.some((knob) => knob === subject);

/** A lesson's question about what to break. Each answer maps to a scenario, in order. */
export interface Breaking {
  /** Unique to each time that the question is posed. */
  readonly question: string;
  /** The scenario chosen by a learner without a class; undefined if none. */
  readonly own: string | undefined;
}

export interface Wondering {
  /** When set, no other subject is offered. */
  readonly breaking: Breaking | null;
  readonly subject: Subject;
  /** The workload whose setting is varied; "" for none. */
  readonly workload: string;
  /** The user's guess of the recovery time (µs); null while prompting, undefined if there is no prompt. */
  readonly guess: number | null | undefined;
  readonly past: Past | null;
  readonly variations: readonly Scenario[];
  readonly futures: readonly ScenarioResult[];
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

const NOTHING: Wondering = {
  ...IDLE,
  breaking: null,
  subject: "lose worker",
  workload: "",
  guess: undefined,
  past: null,
  variations: [],
  futures: [],
  others: [],
  wanted: 0,
  done: 0,
  took: 0,
  error: "",
};

export const useFutures = create<Wondering>()(() => NOTHING);

/** Progress by scenario id. A separate store, since it changes often and only the strips subscribe. */
export const useProgress = create<Readonly<Record<string, ScenarioProgress>>>()(() => ({}));

const batchOf = (variations: readonly Scenario[]): ReadonlySet<string> =>
  new Set(variations.map(({ id }) => id));

let living: Living | undefined;
/** The cluster was playing when "What if" opened. */
let plays = false;
/** Incremented with each question, so stale results are ignored. */
let asked = 0;

/** Above this size, one cluster takes the memory of several, so only one worker runs. */
const MANY_PODS = 1000;

const workers = (): number => {
  const small = matchMedia("(width < 640px), (height < 480px)").matches;
  const large = Object.keys(currentScene()?.pods ?? {}).length > MANY_PODS;
  return small || large ? 1 : Math.max(1, Math.min(MOST_WORKERS, navigator.hardwareConcurrency - 1));
};

/** Resolves the subject and builds its scenarios. */
function begin(subject: Subject, workload: string | undefined): Partial<Wondering> {
  const scene = currentScene();
  if (scene === null) return { subject };
  if (!isKnob(subject)) {
    const question = applicableQuestion(subject, scene);
    return { subject: question, variations: scenariosFor(question, scene) };
  }
  const whose = workload ?? workloadsWith(subject, scene.workloads)[0] ?? "";
  const variations = knobScenarios(subject, whose, scene.workloads[whose]);
  return { subject, workload: whose, guess: null, variations };
}

/** Shows "What if" in place of the stage, and pauses the cluster. */
export const wonder = (subject: Subject, workload?: string): Promise<void> =>
  consider(begin(subject, workload));

async function consider(what: Partial<Wondering>): Promise<void> {
  living?.stop();
  const mine = ++asked;
  const { clock, looking } = useCluster.getState();
  plays ||= looking === null && clock.playing;
  // Show the rows before the session has been saved.
  const first = what.guess === null || what.breaking ? [] : (what.variations ?? []).slice(0, FIRST);
  useProgress.setState({}, true);
  useFutures.setState({ ...NOTHING, busy: true, batch: batchOf(first), wanted: first.length, ...what });
  useUi.setState({ wondering: true });
  try {
    await send({ t: "pause" });
    const text = await send({ t: "save", brief: true });
    if (mine !== asked) return;
    const { clock: now } = useCluster.getState();
    // Start from the instant on the stage, even if it is in the past.
    const { done, time } = looking ?? now;
    useFutures.setState({ past: { done, time: Math.floor(time), text } });
    const { guess, breaking } = useFutures.getState();
    if (guess === null) useFutures.setState(IDLE);
    else if (breaking !== null) await liveChosen();
    else await live(first);
  } catch (error) {
    if (mine === asked)
      useFutures.setState({ ...IDLE, error: error instanceof Error ? error.message : String(error) });
  }
}

/** Cached so that the last question's results can be reopened. */
let broken: { readonly session: number; readonly found: Wondering } | undefined;

/** Shows the result of each answer to a lesson's question about what to break. */
export async function breakEach(breaking: Breaking, variations: readonly Scenario[]): Promise<void> {
  const { session } = useCluster.getState();
  // The lesson was only waiting for the answer, so resume afterwards.
  plays = true;
  if (broken?.session !== session || broken.found.breaking?.question !== breaking.question)
    return consider({ breaking, variations });
  useFutures.setState(broken.found);
  useUi.setState({ wondering: true });
  await send({ t: "pause" });
  await liveChosen();
}

/** The scenarios that the class voted for, or all of them if there are no votes. */
export function chosenOf(variations: readonly Scenario[]): readonly Scenario[] {
  const { tally } = useBoard.getState();
  const chosen = variations.filter((_, i) => (tally?.[i] ?? 0) > 0);
  return chosen.length > 0 ? chosen : variations;
}

/** Does not wait for votes, but also runs those that arrive meanwhile. */
async function liveChosen(): Promise<void> {
  const mine = asked;
  const { tally } = useBoard.getState();
  await live(chosenOf(useFutures.getState().variations));
  if (mine === asked && tally !== useBoard.getState().tally) await liveChosen();
}

useBoard.subscribe(({ tally }, before) => {
  const { breaking, busy, past } = useFutures.getState();
  if (breaking === null || busy || past === null || tally === before.tally) return;
  void liveChosen().catch((error: unknown) => useFutures.setState({ error: String(error) }));
});

/** Stores the guess (undefined if skipped), then runs all scenarios. */
export function guessEnd(guess: number | undefined): Promise<void> {
  useFutures.setState({ guess });
  return liveAll();
}

/** Runs the scenarios that have no result yet. */
async function live(wanted: readonly Scenario[]): Promise<void> {
  const known = new Set(useFutures.getState().futures.map(({ id }) => id));
  const next = wanted.filter(({ id }) => !known.has(id));

  await liveThose(
    next.map((variation) => ({ variation })),
    "futures",
  );
}

/** @param list the list that receives the results */
async function liveThose(lives: readonly Life[], list: "futures" | "others"): Promise<void> {
  const { past, took } = useFutures.getState();
  if (past === null) return;
  const begun = performance.now();
  const mine = asked;
  // Runs with other seeds have no strips.
  const batch = batchOf(list === "futures" ? lives.map(({ variation }) => variation) : []);
  useProgress.setState({}, true);
  useFutures.setState({ busy: true, batch, wanted: lives.length, done: 0 });
  const hear = (future: ScenarioResult): void => {
    if (mine !== asked) return;
    useFutures.setState((known) => ({
      [list]: [...known[list], future],
      done: known.done + 1,
      took: took + performance.now() - begun,
    }));
  };
  const { text, done, time } = past;
  living = liveFutures(
    text,
    lives.map((life) => ({ ...life, from: { done, time } })),
    hear,
    workers(),
    (id, progress) => useProgress.setState({ [id]: progress }),
  );
  try {
    await living.done;
  } finally {
    if (mine === asked) useFutures.setState(IDLE);
  }
}

/** Reruns each completed scenario with other seeds. */
export function tryChance(): Promise<void> {
  const { variations, futures } = useFutures.getState();
  const { seed } = useCluster.getState().config;
  const lived = new Set(futures.map(({ id }) => id));
  useFutures.setState({ others: [] });
  const lives = variations
    .filter(({ id }) => lived.has(id))
    .flatMap((variation) =>
      Array.from({ length: CHANCES }, (_, i) => ({ variation, seed: (seed + i + 1) % 2 ** 32 })),
    );
  return liveThose(lives, "others");
}

export const liveAll = (): Promise<void> => live(useFutures.getState().variations);

export function stopLiving(): void {
  living?.stop();
  useFutures.setState(IDLE);
}

/** Returns to the stage, and resumes playback if it was playing. */
export function endWondering(): void {
  const goesOn = plays;
  useUi.setState({ wondering: false });
  if (goesOn) void send({ t: "play" }).catch(() => undefined);
}

// Close on a user action, so its effect is visible. Ignore external clients, which may write constantly.
useCluster.subscribe(({ clock: { marks } }, before) => {
  if (useFutures.getState().past === null) return;
  const commands = marks.slice(before.clock.marks.length).map(({ done }) => knownHistory()[done]?.command);
  const acted = commands.some((command) => command?.type !== "http" || command.id.startsWith("request-"));
  if (acted) queueMicrotask(endWondering);
});

// Clean up on any close, including when the session is replaced.
useUi.subscribe(({ wondering }, before) => {
  if (wondering || !before.wondering) return;
  asked++;
  plays = false;
  living?.stop();
  living = undefined;
  const found = useFutures.getState();
  if (found.breaking !== null && found.past !== null)
    broken = { session: useCluster.getState().session, found: { ...found, ...IDLE } };
  useFutures.setState(NOTHING);
});

/** The scenario's target host, if it has exactly one. */
function hostIn(what: ScenarioDescription | undefined): string | undefined {
  if (what !== undefined && "host" in what) return what.host;
  return what?.key === "lose" && what.hosts.length === 1 ? what.hosts[0] : undefined;
}

/** Opens a scenario as a new branch, `after` µs from its start. */
export async function enter(future: ScenarioResult, after: number): Promise<void> {
  const { past, breaking, variations } = useFutures.getState();
  if (past === null) return;
  const host = hostIn(variations.find(({ id }) => id === future.id)?.what);
  plays = false;
  endWondering();
  const { done, time } = past;
  const moment = time + future.begins + Math.round(after);
  await enterFuture({ done, time }, moment, future.entries);
  // The focused strip is gone. Focus the stage, unless the user has started typing elsewhere.
  if (document.activeElement?.matches("body, button"))
    document.getElementById("stage")?.focus({ preventScroll: true });
  // Play, so the fault can be watched.
  if (breaking !== null) await send({ t: "play" });
  // Select the host, so its actions are reachable by touch and keyboard.
  else if (host !== undefined) select({ kind: "host", id: host });
}
