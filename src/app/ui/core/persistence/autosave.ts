/**
 * Autosaves this tab's session in the browser. A tab locks the session that it saves, so a second tab that opens it
 * continues with a copy instead of overwriting it. A named session is frozen: later changes are saved to a copy.
 */
import { create } from "zustand";
import type { BranchesView, Scene } from "../../../worker/protocol/protocol";
import { attempt } from "../actions/requests";
import { persistenceMessages } from "../../../i18n/persistence";
import { spanText } from "../../../i18n/text";
import { userActionText } from "../../../i18n/views";
import { useBoard } from "../session/board";
import { currentScene, useCluster } from "../scene/cluster-store";
import { sandboxHandler } from "../session/code-consent";
import { ACTIVITY_RULES } from "../session/activities";
import { openSession, beforeLeaving, useStage, type Reopen } from "../session/stage";
import { isWorkerLost } from "../session/suspended-cluster";
import { createTaskQueue } from "../scheduling/task-queue";
import { embedded } from "../settings/ui-store";
import { sendToWorker } from "../session/worker-connection";
import { hadCleanExit, setCleanExit } from "./clean-exits";
import { lockSession, isSessionLocked, unlockSession } from "./session-locks";
import {
  deleteStoredSession,
  storeSession,
  listStoredSessions,
  newSessionId,
  rename as renameKept,
  loadStoredSession,
  unnamedSessions,
  unusedSessions,
} from "./storage";
import type { StoredSessionInfo } from "./storage";
import { flushPendingSave, stashPendingSave, type PendingSave } from "./pending-save";
import { toastStorageFault } from "../actions/storage-message";
import { storageFaultOf } from "../settings/storage-fault";

/**
 * Changes are saved at once, but to spare the worker each `CHARS_PER_COOLDOWN` characters delay the next save this
 * long.
 */
const COOLDOWN_MS = 100;
const CHARS_PER_COOLDOWN = 100_000;
/** Intervals for picking up changes made during a cooldown, and for saving when only time has passed. */
const POLL_MS = 2000;
const PERIODIC_SAVE_MS = 30_000;
/** Maximum time that a session switch waits for the save. */
const SAVE_TIMEOUT_MS = 2000;

interface AutosaveState {
  /** This tab's saved record, and the number of the session that it belongs to. */
  readonly own: { readonly session: number; readonly kept: StoredSessionInfo } | null;
  /** A session saved by an earlier tab, offered for restoring. */
  readonly offered: StoredSessionInfo | null;
  readonly all: readonly StoredSessionInfo[];
}

export const useAutosave = create<AutosaveState>()(() => ({ own: null, offered: null, all: [] }));

let last = { session: 0, done: 0, branches: useCluster.getState().branches, at: 0 };
let cooldownMs = 0;
let inLesson = false;
let place: { readonly session: number; readonly id: string } | undefined;
/** The latest serialized session, until it has been stored. */
let pendingSave: PendingSave | undefined;
/** True while a saved session is opening, so that it is not saved as a duplicate. */
let opening = false;
/** The session that came from a link or a dropped file, which a reload would not open again. */
let receivedSession: number | undefined;
let errorReported = false;
/** The position in history at which this tab's record was named or opened. */
let frozenAt = "";

function currentPosition(): string {
  const { branches, clock } = useCluster.getState();
  return `${branches.current} ${clock.done}`;
}

/** Serializes writes, so that they never interleave. */
const enqueue = createTaskQueue();

/** Storage may be full, blocked (private windows) or gone. Reports the error once and continues. */
async function tryStorage<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    const done = await work;
    errorReported = false;
    return done;
  } catch (error) {
    if (!errorReported) toastStorageFault(storageFaultOf(error));
    errorReported = true;
    return undefined;
  }
}

export async function refreshSavedSessions(): Promise<void> {
  const all = embedded ? undefined : await tryStorage(listStoredSessions());
  if (all) useAutosave.setState({ all });
}

/** Has the current session saved, although the user has not changed it yet. */
export const keepReceivedSession = (): void => void (receivedSession = useCluster.getState().session);

/** True if the session was received, or has actions beyond those that it was opened with. */
function needsSaving(): boolean {
  const { clock, branches, initialEntryCount, session } = useCluster.getState();
  const { own } = useAutosave.getState();
  if (!ACTIVITY_RULES[useStage.getState().active.kind].isAutosaved) return false;
  if (own?.session === session) return own.kept.name === "" || currentPosition() !== frozenAt;
  if (session === receivedSession) return true;
  if (initialEntryCount > 0 && clock.done === initialEntryCount) return false;
  return clock.marks.some(({ setup }) => !setup) || branches.branches.length > 1;
}

/** Summarizes a session across all of its branches. */
function summary(
  { branches, done, last: action }: BranchesView,
  now: number,
  { openedAt }: Scene,
): Pick<StoredSessionInfo, "span" | "actions" | "last"> {
  const span = Math.max(now, ...branches.map(({ to }) => to)) - openedAt;
  return { span, actions: done, ...(action && { last: userActionText(action) }) };
}

/** Returns the storage id for a session of this tab, and releases the locks on earlier ones. */
function idOf(session: number): string {
  const { own } = useAutosave.getState();
  const isWritable = own?.session === session && own.kept.name === "";
  const known = isWritable ? own.kept.id : place?.session === session ? place.id : undefined;
  const id = known ?? newSessionId();
  for (const other of [own?.kept.id, place?.id])
    if (other !== undefined && other !== id) unlockSession(other);
  place = { session, id };
  return id;
}

async function write(session: number, snapshot: PendingSave): Promise<void> {
  // A newer save of this session is queued.
  if (pendingSave !== snapshot && pendingSave?.about.id === snapshot.about.id) return;
  if (place?.id === snapshot.about.id) await lockSession(snapshot.about.id);
  const kept = await tryStorage(storeSession(snapshot.about, snapshot.text));
  if (kept && pendingSave === snapshot) pendingSave = undefined;
  if (kept && useCluster.getState().session === session)
    useAutosave.setState({ own: { session, kept }, offered: null });
  // Reading the list again would slow down each action, since no session is evicted.
  if (kept) useAutosave.setState(({ all }) => ({ all: [kept, ...all.filter(({ id }) => id !== kept.id)] }));
}

/** The line shown below a saved session's name. */
export const savedSessionSummary = ({ last: action, actions, span }: StoredSessionInfo): string =>
  (action ? `${persistenceMessages().last(action)} · ` : "") +
  persistenceMessages().line(actions, spanText(span));

export async function autosaveNow(): Promise<void> {
  const { clock, branches, status, session } = useCluster.getState();
  const scene = currentScene();
  if (embedded || status !== "running" || !scene || !needsSaving()) return;
  if (last.session !== session || last.done !== clock.done) inLesson = useBoard.getState().board !== null;
  last = { session, done: clock.done, branches, at: performance.now() };
  const summed = summary(branches, clock.time, scene);
  // If the worker has died there is nothing to save. That failure is reported elsewhere.
  const saved = await sendToWorker({ t: "save" }).catch(() => undefined);
  // The session may have been replaced meanwhile.
  if (saved === undefined || useCluster.getState().session !== session) return;
  cooldownMs = Math.floor(saved.length / CHARS_PER_COOLDOWN) * COOLDOWN_MS;
  const snapshot = { about: { id: idOf(session), saved: Date.now(), inLesson, ...summed }, text: saved };
  pendingSave = snapshot;
  if (sandboxHandler.needsConsent()) setCleanExit(snapshot.about.id, false);
  await enqueue(() => write(session, snapshot));
}

function saveIfChanged(): void {
  const { clock, branches, session } = useCluster.getState();
  const passed = performance.now() - last.at;
  if (opening || passed < Math.min(cooldownMs, POLL_MS)) return;
  const changed = last.session !== session || last.done !== clock.done || last.branches !== branches;
  if (changed || (clock.playing && passed > PERIODIC_SAVE_MS)) void autosaveNow();
}

function recordExit(): void {
  const { session, status, silent } = useCluster.getState();
  const isClean = status === "running" && !silent && !sandboxHandler.needsConsent();
  if (needsSaving()) setCleanExit(idOf(session), isClean);
}

/** Starts autosave. With `offers`, also offers to restore a session left by an earlier tab. */
export async function startAutosave(offers: boolean): Promise<void> {
  if (embedded) return;
  const rescued = enqueue(() => tryStorage(flushPendingSave()));
  setInterval(saveIfChanged, POLL_MS);
  useCluster.subscribe(({ clock, branches }, before) => {
    // The clock is updated last, so the branches are current by then.
    if (clock !== before.clock && (clock.done !== last.done || branches !== last.branches))
      queueMicrotask(saveIfChanged);
  });
  saveIfChanged();
  window.addEventListener("beforeunload", (event) => {
    if (pendingSave && !stashPendingSave(pendingSave)) event.preventDefault();
  });
  window.addEventListener("pagehide", () => pendingSave && stashPendingSave(pendingSave));
  window.addEventListener("pagehide", recordExit);
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "hidden") void autosaveNow();
  });
  beforeLeaving(saveBeforeLeaving);
  await rescued;
  await refreshSavedSessions();
  if (!offers) return;
  for (const kept of useAutosave.getState().all) {
    if (await isSessionLocked(kept.id)) continue;
    if (useAutosave.getState().own === null) useAutosave.setState({ offered: kept });
    return;
  }
}

async function restore(kept: StoredSessionInfo): Promise<void> {
  const saved = await tryStorage(loadStoredSession(kept.id));
  if (saved === undefined) {
    await refreshSavedSessions();
    throw new Error(persistenceMessages().gone);
  }
  const origin = hadCleanExit(kept.id) ? "own" : "external";
  await continueRecord(kept, () => openSession(saved, origin));
}

/** Opens a session whose later saves go to an existing record, or to a copy if the record is named. */
async function continueRecord(kept: StoredSessionInfo, open: () => Promise<void>): Promise<void> {
  opening = true;
  try {
    const isFrozen = kept.name !== "";
    if (!isFrozen) setCleanExit(kept.id, false);
    await open();
    frozenAt = currentPosition();
    const { session } = useCluster.getState();
    const isOwn = isFrozen || (await lockSession(kept.id));
    useAutosave.setState({ own: isOwn ? { session, kept } : null, offered: null });
  } finally {
    opening = false;
  }
}

async function saveBeforeLeaving(): Promise<Reopen | undefined> {
  await Promise.race([autosaveNow(), new Promise((resolve) => setTimeout(resolve, SAVE_TIMEOUT_MS))]);
  recordExit();
  const { own } = useAutosave.getState();
  const state = useCluster.getState();
  // A lost session returns as a new cluster, which must not overwrite its record.
  if (own?.session !== state.session || isWorkerLost(state)) return undefined;
  return (open) => continueRecord(own.kept, open);
}

export const openSavedSession = (kept: StoredSessionInfo): void =>
  attempt(persistenceMessages().open, restore(kept));

export const dismissOffer = (): void => useAutosave.setState({ offered: null });

/** A name freezes the record. If it is this tab's, it first receives the session's current state. */
export async function rename({ id }: StoredSessionInfo, input: string): Promise<void> {
  const name = input.trim();
  if (useAutosave.getState().own?.kept.id === id) await autosaveNow();
  await enqueue(() => tryStorage(renameKept(id, name)));
  const { own } = useAutosave.getState();
  if (own?.kept.id === id && own.session === useCluster.getState().session) {
    // No later exit is recorded for a frozen record.
    recordExit();
    frozenAt = currentPosition();
    place = undefined;
    unlockSession(id);
    useAutosave.setState({ own: { ...own, kept: { ...own.kept, name } } });
  }
  await refreshSavedSessions();
}

export async function discardSavedSessions(sessions: readonly StoredSessionInfo[]): Promise<void> {
  for (const { id } of sessions) {
    await tryStorage(deleteStoredSession(id));
    if (useAutosave.getState().offered?.id === id) dismissOffer();
  }
  await refreshSavedSessions();
}

/** Keeps this tab's session, also where the browser has no locks. */
export async function discardUnnamedSessions(): Promise<void> {
  const unused = (await tryStorage(unusedSessions())) ?? [];
  await discardSavedSessions(unused.filter(({ id }) => id !== useAutosave.getState().own?.kept.id));
}

/** Deletes the unnamed sessions whose text passes the test, also those that are still being written. */
export async function discardSessionsWith(test: (text: string) => boolean): Promise<void> {
  if (pendingSave && test(pendingSave.text)) pendingSave = undefined;
  await discardSavedSessions((await enqueue(() => tryStorage(unnamedSessions(test)))) ?? []);
}
