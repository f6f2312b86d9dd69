/**
 * Keeps the session of this tab in the browser as it grows. A tab holds what it keeps, so that two with the same
 * session do not write over each other: the second goes on with a copy.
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

/** A change is written at once. But after a long text the worker rests: so long (ms) for so many characters. */
const REST_MS = 100;
const LONG_TEXT = 100_000;
/** How often to look for changes that came during a rest, and to note that time has passed (ms). */
const LOOK_MS = 2000;
const PASSED_MS = 30_000;
/** So long another session waits for this one to be written down (ms). */
const PATIENCE_MS = 2000;

interface Keeping {
  /** What this tab keeps, and of which of its sessions that is the record. */
  readonly own: { readonly session: number; readonly kept: Kept } | null;
  /** Kept by an earlier tab, and offered. */
  readonly offered: Kept | null;
  readonly all: readonly Kept[];
}

export const useKeeping = create<Keeping>()(() => ({ own: null, offered: null, all: [] }));

let last = { session: 0, done: 0, branches: useCluster.getState().branches, at: 0 };
let restMs = 0;
let place: { readonly session: number; readonly id: string } | undefined;
/** The newest text, until the store has it. */
let unwritten: Unwritten | undefined;
/** A kept session is on its way to the stage: it must not be kept a second time. */
let opening = false;
let troubled = false;

/** One after the other: a session that is being written does not give way in the middle. */
let turn: Promise<unknown> = Promise.resolve();
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const done = turn.then(work);
  turn = done.catch(() => undefined);
  return done;
}

/** Storage may be full, forbidden (private windows) or gone: said once, and the page works on. */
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

/** Was anything done that is not in some file or link already? */
function hasNews(): boolean {
  const { clock, branches, given, session } = useCluster.getState();
  if (useKeeping.getState().own?.session === session) return true;
  if (given > 0 && clock.done === given) return false;
  return clock.marks.length > 0 || branches.branches.length > 1;
}

/** What a session is recognized by: all that was done, whichever of its futures is on the stage. */
function summary(
  { branches, done, last: deed }: BranchesView,
  now: number,
  { openedAt }: Scene,
): Pick<Kept, "span" | "actions" | "last"> {
  const span = Math.max(now, ...branches.map(({ to }) => to)) - openedAt;
  return { span, actions: done, ...(deed && { last: deedText(deed) }) };
}

/** Under which id a session of this tab is kept. */
function idOf(session: number): string {
  const { own } = useKeeping.getState();
  const known = own?.session === session ? own.kept.id : place?.session === session ? place.id : undefined;
  const id = known ?? newId();
  for (const other of [own?.kept.id, place?.id]) if (other !== undefined && other !== id) release(other);
  place = { session, id };
  return id;
}

async function write(session: number, news: Unwritten): Promise<void> {
  // A newer text of it waits behind this one.
  if (unwritten !== news && unwritten?.about.id === news.about.id) return;
  if (place?.id === news.about.id) await hold(news.about.id);
  const kept = await stored(keep(news.about, news.text));
  if (kept && unwritten === news) unwritten = undefined;
  if (kept && useCluster.getState().session === session)
    useKeeping.setState({ own: { session, kept }, offered: null });
  // That the list can be read does not end the trouble with writing.
  useKeeping.setState({ all: await keptSessions().catch(() => useKeeping.getState().all) });
}

/** What it says of a kept session below its name. */
export const lineOf = ({ last: deed, actions, span }: Kept): string =>
  (deed ? `${keepWords().last(deed)} · ` : "") + keepWords().line(actions, spanText(span));

/** Writes down how the session stands. */
export async function keepNow(): Promise<void> {
  const { clock, branches, status, session } = useCluster.getState();
  const scene = currentScene();
  if (embedded || status !== "running" || !scene || !hasNews()) return;
  last = { session, done: clock.done, branches, at: performance.now() };
  const summed = summary(branches, clock.time, scene);
  // Where the worker has gone there is nothing to write down, and that is told elsewhere.
  const saved = await tell({ t: "save" }).catch(() => undefined);
  // Another session may have taken its place meanwhile.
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

/** Begins to keep; offers what an earlier tab has left, unless the page was opened for something else. */
export async function startKeeping(offers: boolean): Promise<void> {
  if (embedded) return;
  const rescued = inTurn(() => stored(keepUnwritten()));
  setInterval(look, LOOK_MS);
  useCluster.subscribe(({ clock, branches }, before) => {
    // The clock comes last: by then the branches have been told.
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

/** Goes on with a kept session. */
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
