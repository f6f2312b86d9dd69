/**
 * Autosaves this tab's session in the browser. A tab locks the session that it saves, so a second tab that opens it
 * continues with a copy instead of overwriting it.
 */
import { create } from "zustand";
import type { BranchesView, Scene } from "../../worker/protocol/protocol";
import { attempt } from "../actions/requests";
import { keepWords } from "../i18n/keeping";
import { spanText } from "../i18n/text";
import { deedText } from "../i18n/views";
import { currentScene, useCluster } from "../store/cluster-store";
import { beforeLeaving } from "../store/session";
import { embedded, toast } from "../store/ui-store";
import { tell } from "../store/wire";
import { hold, isHeld, release } from "./holding";
import { openWithConsent } from "./inside";
import { forget, keep, keptSessions, rename as renameKept, textOf } from "./storage";
import type { Kept } from "./storage";
import { keepUnwritten, leaveUnwritten, type Unwritten } from "./unwritten";

/**
 * Changes are saved at once, but to spare the worker each `CHARS_PER_COOLDOWN` characters delay the next save this
 * long.
 */
const REST_MS = 100;
const LONG_TEXT = 100_000;
/** Intervals for picking up changes made during a cooldown, and for saving when only time has passed. */
const LOOK_MS = 2000;
const PASSED_MS = 30_000;
/** Maximum time that a session switch waits for the save. */
const PATIENCE_MS = 2000;

interface Keeping {
  /** This tab's saved record, and the number of the session that it belongs to. */
  readonly own: { readonly session: number; readonly kept: Kept } | null;
  /** A session saved by an earlier tab, offered for restoring. */
  readonly offered: Kept | null;
  readonly all: readonly Kept[];
}

export const useKeeping = create<Keeping>()(() => ({ own: null, offered: null, all: [] }));

let last = { session: 0, done: 0, branches: useCluster.getState().branches, at: 0 };
let restMs = 0;
let place: { readonly session: number; readonly id: string } | undefined;
/** The latest serialized session, until it has been stored. */
let unwritten: Unwritten | undefined;
/** True while a saved session is opening, so that it is not saved as a duplicate. */
let opening = false;
let troubled = false;

/** Serializes writes, so that they never interleave. */
let turn: Promise<unknown> = Promise.resolve();
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const done = turn.then(work);
  turn = done.catch(() => undefined);
  return done;
}

/** Storage may be full, blocked (private windows) or gone. Reports the error once and continues. */
async function stored<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    const done = await work;
    troubled = false;
    return done;
  } catch (error) {
    if (!troubled) toast("info", keepWords().cannot, error instanceof Error ? error.message : String(error));
    troubled = true;
    return undefined;
  }
}

const newId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(36).padStart(2, "0")).join(
    "",
  );

export async function refreshKept(): Promise<void> {
  const all = await stored(keptSessions());
  if (all) useKeeping.setState({ all });
}

/** True if the session has actions beyond those of the file or link that it came from. */
function hasNews(): boolean {
  const { clock, branches, given, session } = useCluster.getState();
  if (useKeeping.getState().own?.session === session) return true;
  if (given > 0 && clock.done === given) return false;
  return clock.marks.length > 0 || branches.branches.length > 1;
}

/** Summarizes a session across all of its branches. */
function summary(
  { branches, done, last: deed }: BranchesView,
  now: number,
  { openedAt }: Scene,
): Pick<Kept, "span" | "actions" | "last"> {
  const span = Math.max(now, ...branches.map(({ to }) => to)) - openedAt;
  return { span, actions: done, ...(deed && { last: deedText(deed) }) };
}

/** Returns the storage id for a session of this tab, and releases the locks on earlier ones. */
function idOf(session: number): string {
  const { own } = useKeeping.getState();
  const known = own?.session === session ? own.kept.id : place?.session === session ? place.id : undefined;
  const id = known ?? newId();
  for (const other of [own?.kept.id, place?.id]) if (other !== undefined && other !== id) release(other);
  place = { session, id };
  return id;
}

async function write(session: number, news: Unwritten): Promise<void> {
  // A newer save of this session is queued.
  if (unwritten !== news && unwritten?.about.id === news.about.id) return;
  if (place?.id === news.about.id) await hold(news.about.id);
  const kept = await stored(keep(news.about, news.text));
  if (kept && unwritten === news) unwritten = undefined;
  if (kept && useCluster.getState().session === session)
    useKeeping.setState({ own: { session, kept }, offered: null });
  // Bypass `tryStorage`: a successful read must not clear the write error.
  useKeeping.setState({ all: await keptSessions().catch(() => useKeeping.getState().all) });
}

/** The line shown below a saved session's name. */
export const lineOf = ({ last: deed, actions, span }: Kept): string =>
  (deed ? `${keepWords().last(deed)} · ` : "") + keepWords().line(actions, spanText(span));

export async function keepNow(): Promise<void> {
  const { clock, branches, status, session } = useCluster.getState();
  const scene = currentScene();
  if (embedded || status !== "running" || !scene || !hasNews()) return;
  last = { session, done: clock.done, branches, at: performance.now() };
  const summed = summary(branches, clock.time, scene);
  // If the worker has died there is nothing to save. That failure is reported elsewhere.
  const saved = await tell({ t: "save" }).catch(() => undefined);
  // The session may have been replaced meanwhile.
  if (saved === undefined || useCluster.getState().session !== session) return;
  restMs = Math.floor(saved.length / LONG_TEXT) * REST_MS;
  const news = { about: { id: idOf(session), saved: Date.now(), ...summed }, text: saved };
  unwritten = news;
  await inTurn(() => write(session, news));
}

function look(): void {
  const { clock, branches, session } = useCluster.getState();
  const passed = performance.now() - last.at;
  if (opening || passed < Math.min(restMs, LOOK_MS)) return;
  const changed = last.session !== session || last.done !== clock.done || last.branches !== branches;
  if (changed || (clock.playing && passed > PASSED_MS)) void keepNow();
}

/** Starts autosave. With `offers`, also offers to restore a session left by an earlier tab. */
export async function startKeeping(offers: boolean): Promise<void> {
  if (embedded) return;
  const rescued = inTurn(() => stored(keepUnwritten()));
  setInterval(look, LOOK_MS);
  useCluster.subscribe(({ clock, branches }, before) => {
    // The clock is updated last, so the branches are current by then.
    if (clock !== before.clock && (clock.done !== last.done || branches !== last.branches))
      queueMicrotask(look);
  });
  look();
  window.addEventListener("pagehide", () => unwritten && leaveUnwritten(unwritten));
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "hidden") void keepNow();
  });
  const patience = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  beforeLeaving(() => Promise.race([keepNow(), patience()]));
  await rescued;
  await refreshKept();
  if (!offers) return;
  for (const kept of useKeeping.getState().all) {
    if (await isHeld(kept.id)) continue;
    if (useKeeping.getState().own === null) useKeeping.setState({ offered: kept });
    return;
  }
}

async function goOnWith(kept: Kept): Promise<void> {
  const saved = await stored(textOf(kept.id));
  if (saved === undefined) {
    await refreshKept();
    throw new Error(keepWords().gone);
  }
  opening = true;
  try {
    await openWithConsent(saved);
    const { session } = useCluster.getState();
    const free = await hold(kept.id);
    useKeeping.setState({ own: free ? { session, kept } : null, offered: null });
  } finally {
    opening = false;
  }
}

export const openKept = (kept: Kept): void => attempt(keepWords().open, goOnWith(kept));

export const dismissOffer = (): void => useKeeping.setState({ offered: null });

export async function rename({ id }: Kept, name: string): Promise<void> {
  await stored(renameKept(id, name.trim()));
  await refreshKept();
}

export async function throwAway({ id }: Kept): Promise<void> {
  await stored(forget(id));
  if (useKeeping.getState().offered?.id === id) dismissOffer();
  await refreshKept();
}
