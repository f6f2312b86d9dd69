/** What may happen next: asked of the cluster as it stands, and lived beside it. */
import { create } from "zustand";
import {
  KNOBS,
  type Future,
  type Knob,
  type Progress,
  type Variation,
  type What,
} from "../../futures/experiment";
import { turning, workloadsWith } from "../../futures/knobs";
import { applicable, variationsFor, type Question } from "../../futures/questions";
import { liveFutures, type Life, type Living } from "../../worker/client/futures";
import { useBoard } from "./board";
import { currentScene, useCluster } from "./cluster-store";
import { knownHistory, send } from "./session";
import { enterFuture } from "./time-travel";
import { select, useUi } from "./ui-store";

/** So many are lived unless somebody asks for all. */
const FIRST = 24;
const MOST_WORKERS = 3;
/** So many other seeds show how far chance matters. */
const CHANCES = 4;

/** The moment from which the futures go on. */
interface Past {
  readonly done: number;
  readonly time: number;
  readonly text: string;
}

/** What happens to each of some; or what each value of a number does. */
export type Subject = Question | Knob;

export const isKnob = (subject: Subject): subject is Knob => KNOBS.some((knob) => knob === subject);

/** What a lesson asks to break: each answer is a variation, in their order. */
export interface Breaking {
  /** Names the question: asked again it has another name. */
  readonly question: string;
  /** The variation that somebody alone has chosen; undefined for none. */
  readonly own: string | undefined;
}

export interface Wondering {
  /** Then nothing else is asked. */
  readonly breaking: Breaking | null;
  readonly subject: Subject;
  /** Whose number it is; "" for none. */
  readonly workload: string;
  /** When somebody expects that all is as declared again (µs); null: they are asked, undefined: nobody is. */
  readonly guess: number | null | undefined;
  readonly past: Past | null;
  readonly variations: readonly Variation[];
  readonly futures: readonly Future[];
  /** The ids of the variations that are being lived in one go, done or not. */
  readonly batch: ReadonlySet<string>;
  /** The same with other seeds. */
  readonly others: readonly Future[];
  /** So many are being lived, and so many of them have been. */
  readonly wanted: number;
  readonly done: number;
  readonly busy: boolean;
  /** How long it took, in wall milliseconds. */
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

/** How far each future of the batch has come, by its id. It changes often, and only a strip listens. */
export const useProgress = create<Readonly<Record<string, Progress>>>()(() => ({}));

const batchOf = (variations: readonly Variation[]): ReadonlySet<string> =>
  new Set(variations.map(({ id }) => id));

let living: Living | undefined;
/** The cluster played when it was asked: it will go on. */
let plays = false;
/** Raised with each question: what an earlier one still had to say is not heard any more. */
let asked = 0;

/** So many pods take the memory of several clusters. */
const MANY_PODS = 1000;

const workers = (): number => {
  const small = matchMedia("(width < 640px), (height < 480px)").matches;
  const large = Object.keys(currentScene()?.pods ?? {}).length > MANY_PODS;
  return small || large ? 1 : Math.max(1, Math.min(MOST_WORKERS, navigator.hardwareConcurrency - 1));
};

/** Who is asked, and the futures that answer it. */
function begin(subject: Subject, workload: string | undefined): Partial<Wondering> {
  const scene = currentScene();
  if (scene === null) return { subject };
  if (!isKnob(subject)) {
    const question = applicable(subject, scene);
    return { subject: question, variations: variationsFor(question, scene) };
  }
  const whose = workload ?? workloadsWith(subject, scene.workloads)[0] ?? "";
  const variations = turning(subject, whose, scene.workloads[whose]);
  return { subject, workload: whose, guess: null, variations };
}

/** Asks what happens next, and shows it in the place of the stage. Time stands still meanwhile. */
export const wonder = (subject: Subject, workload?: string): Promise<void> =>
  consider(begin(subject, workload));

async function consider(what: Partial<Wondering>): Promise<void> {
  living?.stop();
  const mine = ++asked;
  const { clock, looking } = useCluster.getState();
  plays ||= looking === null && clock.playing;
  // Their rows do not wait for the past to be saved.
  const first = what.guess === null || what.breaking ? [] : (what.variations ?? []).slice(0, FIRST);
  useProgress.setState({}, true);
  useFutures.setState({ ...NOTHING, busy: true, batch: batchOf(first), wanted: first.length, ...what });
  useUi.setState({ wondering: true });
  try {
    await send({ t: "pause" });
    const text = await send({ t: "save", brief: true });
    if (mine !== asked) return;
    const { clock: now } = useCluster.getState();
    // What the stage shows is meant, also where that is the past.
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

/** What was found of the question that was asked last, for those who want to see more of it. */
let broken: { readonly session: number; readonly found: Wondering } | undefined;

/** Shows what comes of each answer to the question what to break. */
export async function breakEach(breaking: Breaking, variations: readonly Variation[]): Promise<void> {
  const { session } = useCluster.getState();
  // The lesson has waited for the answer until now.
  plays = true;
  if (broken?.session !== session || broken.found.breaking?.question !== breaking.question)
    return consider({ breaking, variations });
  useFutures.setState(broken.found);
  useUi.setState({ wondering: true });
  await send({ t: "pause" });
  await liveChosen();
}

/** Of what can be broken, that which the class has chosen; all where it has chosen nothing. */
export function chosenOf(variations: readonly Variation[]): readonly Variation[] {
  const { tally } = useBoard.getState();
  const chosen = variations.filter((_, i) => (tally?.[i] ?? 0) > 0);
  return chosen.length > 0 ? chosen : variations;
}

/** Who chooses late is waited for by nobody, and seen all the same. */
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

/** Somebody has said when they expect the end; or does not want to. Then all values are lived. */
export function guessEnd(guess: number | undefined): Promise<void> {
  useFutures.setState({ guess });
  return liveAll();
}

/** Lives those of them that are not known yet. */
async function live(wanted: readonly Variation[]): Promise<void> {
  const known = new Set(useFutures.getState().futures.map(({ id }) => id));
  const next = wanted.filter(({ id }) => !known.has(id));

  await liveThose(
    next.map((variation) => ({ variation })),
    "futures",
  );
}

/** @param list where they go as they are done */
async function liveThose(lives: readonly Life[], list: "futures" | "others"): Promise<void> {
  const { past, took } = useFutures.getState();
  if (past === null) return;
  const begun = performance.now();
  const mine = asked;
  // Other seeds have no strips.
  const batch = batchOf(list === "futures" ? lives.map(({ variation }) => variation) : []);
  useProgress.setState({}, true);
  useFutures.setState({ busy: true, batch, wanted: lives.length, done: 0 });
  const hear = (future: Future): void => {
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

/** Lives each of them again, as chance would have it with other seeds. */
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

/** The stage comes back as it was. */
export function endWondering(): void {
  const goesOn = plays;
  useUi.setState({ wondering: false });
  if (goesOn) void send({ t: "play" }).catch(() => undefined);
}

// Who acts wants to see what comes of it. Clients outside may write all the time: they close nothing.
useCluster.subscribe(({ clock: { marks } }, before) => {
  if (useFutures.getState().past === null) return;
  const commands = marks.slice(before.clock.marks.length).map(({ done }) => knownHistory()[done]?.command);
  const acted = commands.some((command) => command?.type !== "http" || command.id.startsWith("request-"));
  if (acted) queueMicrotask(endWondering);
});

// Another session may have taken the stage, too.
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

/** The machine that it happens to, if that is one. */
function hostIn(what: What | undefined): string | undefined {
  if (what !== undefined && "host" in what) return what.host;
  return what?.key === "lose" && what.hosts.length === 1 ? what.hosts[0] : undefined;
}

/** Goes to a moment of a future, so long after it began (µs): a branch of its own. */
export async function enter(future: Future, after: number): Promise<void> {
  const { past, breaking, variations } = useFutures.getState();
  if (past === null) return;
  const host = hostIn(variations.find(({ id }) => id === future.id)?.what);
  plays = false;
  endWondering();
  const { done, time } = past;
  const moment = time + future.begins + Math.round(after);
  await enterFuture({ done, time }, moment, future.entries);
  // The strip that had the keyboard is gone. Who has begun to type meanwhile keeps it.
  if (document.activeElement?.matches("body, button"))
    document.getElementById("stage")?.focus({ preventScroll: true });
  // It is to be seen happening.
  if (breaking !== null) await send({ t: "play" });
  // What can be done to it is at hand, for a thumb and for keys.
  else if (host !== undefined) select({ kind: "host", id: host });
}
