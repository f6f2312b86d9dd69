/**
 * Ways through time. To look at an earlier instant changes nothing: the stage shows what was recorded, and the cluster
 * waits. To do something there brings the cluster to that instant; the future that was stays as a branch.
 */
import { Director } from "../../worker/pace/director";
import type { CaptionView, HistoryEntry, Pace } from "../../worker/protocol/protocol";
import { useCluster } from "./cluster-store";
import { goOn, isRecorded, places, recorded, show, showNow } from "./picture";
import type { Instant } from "./recording";
import { useUi } from "./ui-store";
import { tell } from "./wire";

const FRAME_MS = 16;
/** Longest stretch of wall time (ms) that one step of the film makes up for. */
const LONGEST_MS = 100;
/** Virtual seconds per wall second of "as fast as it goes". */
const FASTEST = 1000;

/** The cluster played when the first look back was taken: it will go on. */
let waits = false;
let film: ReturnType<typeof setTimeout> | undefined;
const director = new Director();

/** Shows an instant that was recorded; the cluster waits meanwhile. The newest one is the cluster's now. */
export function lookAt(instant: Instant, beat?: CaptionView): void {
  const recording = recorded();
  const { clock, looking, rewinding } = useCluster.getState();
  // Who is on the way to another time sees that first.
  if (!recording || rewinding > 0) return;
  stopFilm();
  const found = recording.find(instant);
  if (!beat && found.time >= recording.end.time && found.done >= recording.end.done) {
    comeBack();
    return;
  }
  if (looking === null) {
    waits = clock.playing;
    if (waits) void tell({ t: "pause" }).catch(() => undefined);
  }
  show(found, { ...found, playing: false, speed: 0 }, beat);
}

/** Back to the cluster's now; it goes on if it did before. */
export function comeBack(): void {
  stopFilm();
  if (useCluster.getState().looking === null) return;
  showNow();
  if (waits) {
    void tell({ t: "play" }).catch(() => undefined);
    useCluster.setState(({ clock }) => ({ clock: { ...clock, playing: true } }));
  }
  waits = false;
}

/** Another session stands on the stage, as it was left: nothing goes on by itself. */
export function forgetWaiting(): void {
  stopFilm();
  waits = false;
}

/** Plays what was recorded from here on, up to the cluster's now, which then goes on; or holds it. */
export function toggleFilm(): void {
  const { looking, folded } = useCluster.getState();
  if (!looking || !folded) return;
  if (looking.playing) {
    stopFilm();
    useCluster.setState({ looking: { ...looking, playing: false, speed: 0 } });
    return;
  }
  director.reset(looking.time);
  waits = true;
  let last = performance.now();
  const step = (): void => {
    const now = performance.now();
    film = undefined;
    if (playOn(Math.min(LONGEST_MS, now - last))) film = setTimeout(step, FRAME_MS);
    last = now;
  };
  film = setTimeout(step, FRAME_MS);
  useCluster.setState({ looking: { ...looking, playing: true } });
}

/** @returns whether there is more to see */
function playOn(wallMs: number): boolean {
  const { looking, folded, clock } = useCluster.getState();
  const recording = recorded();
  if (!looking || !folded || !recording) return false;
  const directed = clock.pace.mode === "director";
  if (directed) director.pass(wallMs);
  if (directed && director.holding) return true;
  const speed = speedOf(clock.pace, looking.time);
  const until = looking.time + speed * wallMs * 1000;
  if (until >= recording.end.time) {
    comeBack();
    return false;
  }
  let moments = recording.between(looking, until);
  // A beat is read before time goes on.
  const known = folded.scene.beat?.id;
  const told = directed ? moments.findIndex(({ delta: { beat } }) => beat && beat.id !== known) : -1;
  if (told >= 0) moments = moments.slice(0, told + 1);
  const time = told >= 0 ? (moments.at(-1)?.delta.time ?? until) : until;
  if (told >= 0) director.hold(time);
  goOn(folded, moments, { time, done: moments.at(-1)?.done ?? looking.done, playing: true, speed });
  return true;
}

function speedOf(pace: Pace, time: number): number {
  if (pace.mode !== "director") return pace.mode === "max" ? FASTEST : pace.speed;
  const next = useCluster.getState().story.find(({ at, weight }) => weight > 0 && at > time);
  return director.speed(time, { until: next?.at, unsettled: false });
}

/** The beat on the stage takes so long to read, in milliseconds. */
export function linger(beat: number, ms: number): void {
  if (useCluster.getState().looking) director.linger(ms);
  else void tell({ t: "linger", beat, ms }).catch(() => undefined);
}

function stopFilm(): void {
  clearTimeout(film);
  film = undefined;
}

/** Shows what there was at a time; from the cluster's now on that. */
export function lookAtTime(time: number): void {
  const recording = recorded();
  if (!recording) return;
  if (time >= recording.end.time) comeBack();
  else lookAt({ time: Math.max(time, recording.beginning.time), done: Infinity });
}

/** Shows the instant that a sentence speaks of, with what it tells. */
export function lookAtCaption(caption: Pick<CaptionView, "id" | "at">): void {
  const recording = recorded();
  if (recording) lookAt(recording.said(caption));
}

/** The next instant at which something was said; the cluster's now when nothing was. */
export function lookAhead(): void {
  const { looking, story } = useCluster.getState();
  const next = looking && story.find(({ at, weight }) => weight > 0 && at > looking.time);
  if (next) lookAtCaption(next);
  else comeBack();
}

export function lookAtBeat(beat: CaptionView): void {
  const recording = recorded();
  if (recording) lookAt(recording.after(beat.until ?? beat.at), beat);
}

const turn = (): void => useCluster.setState(({ turned }) => ({ turned: turned + 1 }));

/** The beat before the one on the stage; before the first one, how all began. */
export function previousBeat(): void {
  turn();
  const recording = recorded();
  const found = recording?.beatBeside(useCluster.getState().folded?.scene.beat ?? null, -1);
  if (found) lookAtBeat(found);
  else if (recording) lookAt(recording.beginning);
}

/** The next beat: one that was told already, or what happens next. */
export function nextBeat(): void {
  turn();
  const { looking, folded, clock } = useCluster.getState();
  const beat = folded?.scene.beat ?? null;
  if (!looking) {
    linger(beat?.id ?? 0, 0);
    if (!clock.playing) void tell({ t: "play" }).catch(() => undefined);
    return;
  }
  const found = recorded()?.beatBeside(beat, 1);
  if (found) lookAtBeat(found);
  else comeBack();
}

/**
 * Whoever does something while the stage shows the past means what is there: the cluster comes to that instant, and
 * the future that was stays as a branch.
 */
export function settleHere(): void {
  const { looking, branches, folded } = useCluster.getState();
  if (!looking) return;
  const { time, done } = looking;
  stopFilm();
  useCluster.setState({ looking: null });
  const plays = waits;
  waits = false;
  const at = { time: Math.floor(time), done };
  // What follows is sent at once: the worker does one thing after the other.
  travel({ t: "go", branch: branches.current, at, places: places(folded) }).catch(() => undefined);
  if (plays) void tell({ t: "play" }).catch(() => undefined);
}

/**
 * A future that was entered, as it was then: whoever has done nothing there leaves it as one, whatever happened in it.
 * `from`: where it began.
 */
let entered:
  | { readonly session: number; readonly branch: number; readonly done: number; readonly from: Moment }
  | undefined;

/** Somebody is on the way to one: what they do meanwhile is meant there. */
let entering: Promise<void> | undefined;

function isAsEntered(): boolean {
  const { session, branches, clock, rewinding } = useCluster.getState();
  return (
    rewinding === 0 &&
    session === entered?.session &&
    branches.current === entered.branch &&
    clock.done === entered.done
  );
}

/** Back to just before the last action, or to the opening. The stage is there at once, the cluster follows. */
export async function goBack(how: "undo" | "restart"): Promise<void> {
  if (entering !== undefined) await entering.catch(() => undefined);
  comeBack();
  const from = isAsEntered() ? entered?.from : undefined;
  entered = undefined;
  if (how === "undo" && from !== undefined) return goTo(from);
  const recording = recorded();
  const { clock, rewinding } = useCluster.getState();
  const action = clock.marks.at(-1 - rewinding);
  const to = how === "restart" ? recording?.beginning : action && recording?.before(action);
  // From the opening on, time waits for whoever goes there: Space means "play" from now on.
  const playing = how === "undo" && clock.playing;
  useCluster.setState({ clock: { ...clock, playing } });
  if (to) show(to, null);
  await travel({ t: how, places: places(useCluster.getState().folded) });
}

/** After so much had been done, at that time. */
interface Moment {
  readonly done: number;
  readonly time: number;
}

/** Back to an instant of the cluster's past; another future begins there. */
export async function goTo(at: Moment): Promise<void> {
  comeBack();
  const { branches, folded } = useCluster.getState();
  await travel({ t: "go", branch: branches.current, at, places: places(folded) });
}

/**
 * To a time of a future that was lived elsewhere. It becomes a branch, and what was stays as another.
 * @param entries all that was done in it, from the very beginning: the branch that it left may not be there any more
 */
export function enterFuture(from: Moment, time: number, entries: readonly HistoryEntry[]): Promise<void> {
  entering = enter(from, time, entries).finally(() => (entering = undefined));
  return entering;
}

async function enter(from: Moment, time: number, entries: readonly HistoryEntry[]): Promise<void> {
  comeBack();
  const branch = useCluster.getState().branches.current;
  const at = { done: 0, time, more: entries };
  await travel({ t: "go", branch, at, film: true, places: places(useCluster.getState().folded) });
  const { session, branches, clock } = useCluster.getState();
  entered = { session, branch: branches.current, done: clock.done, from };
}

/** To the end of another branch, to go on there. */
export async function switchTo(branch: number): Promise<void> {
  comeBack();
  await travel({ t: "go", branch, film: !isRecorded(branch) });
}

/** Shows another future beside this one. */
export async function compareWith(branch: number): Promise<void> {
  if (!isRecorded(branch)) await tell({ t: "film", branch });
  useUi.setState({ comparing: branch, list: false });
}

/** What the cluster stands at comes before the answer. */
async function travel(request: Parameters<typeof tell>[0]): Promise<void> {
  useCluster.setState(({ rewinding }) => ({ rewinding: rewinding + 1 }));
  const arrive = (): number => {
    const rewinding = Math.max(0, useCluster.getState().rewinding - 1);
    useCluster.setState({ rewinding });
    return rewinding;
  };
  try {
    await tell(request);
    arrive();
  } catch (error) {
    if (arrive() === 0) showNow();
    throw error;
  }
}
