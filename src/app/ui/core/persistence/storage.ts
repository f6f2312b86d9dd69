/** Sessions saved in IndexedDB. Metadata and serialized text are in separate stores. */
import { requestPersistence } from "../settings/persistent-storage";
import { createStore, del, entries, get, keys, set, update } from "idb-keyval";
import type { UseStore } from "idb-keyval";
import { isSessionLocked } from "./session-locks";
import type { VERSION } from "../../../../cluster/history/saved-session";

export interface StoredSessionInfo {
  readonly id: string;
  /** Empty unless the user has named the session. */
  readonly name: string;
  /** Wall time of the newest change, in milliseconds. */
  readonly saved: number;
  /** Virtual microseconds since the stage opened, in the branch that ran furthest. */
  readonly span: number;
  /** Number of user actions across all branches. */
  readonly actions: number;
  /** Short description of the last action. */
  readonly last?: string;
  /** The last action was made in a lesson. */
  readonly inLesson?: boolean;
}

/** The page cannot import the simulation's code, so the type keeps the two equal. */
const SESSION_VERSION: typeof VERSION = 2;

/** Reads only the start, since a session can have many megabytes. */
const isLaterSession = (text = ""): boolean =>
  Number(/^\{"format":"kubarium session","version":(\d+)/.exec(text)?.[1]) > SESSION_VERSION;

let stores: { readonly about: UseStore; readonly texts: UseStore } | undefined;
const open = (): NonNullable<typeof stores> =>
  (stores ??= {
    about: createStore("kubarium-sessions", "about"),
    texts: createStore("kubarium-texts", "texts"),
  });

/** Stored data is untrusted: an entry that is corrupt, or in a later format, is neither listed nor changed. */
const isValidEntry = (entry: Partial<StoredSessionInfo> | null | undefined): entry is StoredSessionInfo =>
  typeof entry?.id === "string" &&
  !("format" in entry && Number(entry.format) > 1) &&
  typeof entry.name === "string" &&
  [entry.saved, entry.span, entry.actions].every(Number.isFinite);

/** Lists the stored sessions, newest first. */
export async function listStoredSessions(): Promise<readonly StoredSessionInfo[]> {
  const all = await entries<string, Partial<StoredSessionInfo> | null | undefined>(open().about);
  return all
    .map(([, info]) => info)
    .filter(isValidEntry)
    .toSorted((a, b) => b.saved - a.saved);
}

export const newSessionId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(36).padStart(2, "0")).join(
    "",
  );

/** Preserves the stored name, which any tab may have changed meanwhile, and the members of other versions. */
async function put(about: Omit<StoredSessionInfo, "name">, text: string): Promise<StoredSessionInfo> {
  let info: StoredSessionInfo = { ...about, name: "" };
  await set(about.id, text, open().texts);
  await update<StoredSessionInfo>(
    about.id,
    (known) => {
      const { last: _, ...kept } = known ?? info;
      return (info = { ...kept, ...about, name: kept.name });
    },
    open().about,
  );
  return info;
}

/** Never overwrites a named session, or one in a later format: its save gets a new id. Never evicts another. */
export async function storeSession(
  input: Omit<StoredSessionInfo, "name">,
  text: string,
): Promise<StoredSessionInfo> {
  const known = await get<StoredSessionInfo>(input.id, open().about);
  const isFrozen =
    known !== undefined &&
    (!isValidEntry(known) || known.name !== "" || isLaterSession(await loadStoredSession(input.id)));
  const about = isFrozen ? { ...input, id: newSessionId() } : input;
  await deleteOrphanedTexts();
  return put(about, text);
}

/** A tab that closes during a write can leave a text without metadata. */
async function deleteOrphanedTexts(): Promise<void> {
  const texts = await keys<string>(open().texts);
  const known = new Set(await keys<string>(open().about));
  for (const id of texts) if (!known.has(id) && !(await isSessionLocked(id))) await del(id, open().texts);
}

/** Undefined if the session has been deleted. */
export const loadStoredSession = (id: string): Promise<string | undefined> => get<string>(id, open().texts);

/** Does nothing if the session has been deleted. */
export async function rename(id: string, name: string): Promise<void> {
  if (!isValidEntry(await get<StoredSessionInfo>(id, open().about))) return;
  await update<StoredSessionInfo | undefined>(id, (known) => known && { ...known, name }, open().about);
  if (name !== "") void requestPersistence();
}

/** The unnamed sessions that pass the test, except those in a later format. */
export async function unnamedSessions(
  test: (text: string, id: string) => boolean | Promise<boolean>,
): Promise<readonly StoredSessionInfo[]> {
  const found: StoredSessionInfo[] = [];
  for (const info of await listStoredSessions()) {
    if (info.name !== "") continue;
    const text = (await loadStoredSession(info.id)) ?? "";
    if (!isLaterSession(text) && (await test(text, info.id))) found.push(info);
  }
  return found;
}

/** Those that no tab has open. */
export const unusedSessions = (): Promise<readonly StoredSessionInfo[]> =>
  unnamedSessions(async (_, id) => !(await isSessionLocked(id)));

export async function deleteStoredSession(id: string): Promise<void> {
  await del(id, open().about);
  await del(id, open().texts);
}
