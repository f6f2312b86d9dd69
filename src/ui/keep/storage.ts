/** Sessions saved in IndexedDB. Metadata and serialized text are in separate stores. */
import { createStore, del, entries, get, keys, set, update } from "idb-keyval";
import type { UseStore } from "idb-keyval";
import { isHeld } from "./holding";

export interface Kept {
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
}

/** Beyond this count, the oldest unnamed sessions are evicted. */
const MOST_UNNAMED = 20;

let stores: { readonly about: UseStore; readonly texts: UseStore } | undefined;
const open = (): NonNullable<typeof stores> =>
  (stores ??= {
    about: createStore("kubarium-sessions", "about"),
    texts: createStore("kubarium-texts", "texts"),
  });

/** Stored data is untrusted: a corrupt entry must not break the whole list. */
const isKept = (entry: Partial<Kept> | null | undefined): entry is Kept =>
  typeof entry?.id === "string" &&
  typeof entry.name === "string" &&
  [entry.saved, entry.span, entry.actions].every(Number.isFinite);

/** Newest first. */
export async function keptSessions(): Promise<readonly Kept[]> {
  const all = await entries<string, Partial<Kept> | null | undefined>(open().about);
  return all
    .map(([, kept]) => kept)
    .filter(isKept)
    .toSorted((a, b) => b.saved - a.saved);
}

/** Preserves the stored name, which any tab may have changed meanwhile. */
async function put(about: Omit<Kept, "name">, text: string): Promise<Kept> {
  let kept: Kept = { ...about, name: "" };
  await set(about.id, text, open().texts);
  await update<Kept>(about.id, (known) => (kept = { ...about, name: known?.name ?? "" }), open().about);
  return kept;
}

const isFull = (error: unknown): boolean => error instanceof Error && error.name === "QuotaExceededError";

/** If the store is full, evicts the oldest unnamed sessions. Restores them if the save still fails. */
export async function keep(about: Omit<Kept, "name">, text: string): Promise<Kept> {
  const evicted = new Map<Kept, string | undefined>();
  await dropStrayTexts();
  for (;;) {
    try {
      const kept = await put(about, text);
      for (const { id } of await evictable(about.id, MOST_UNNAMED - 1)) await forget(id);
      return kept;
    } catch (error) {
      const oldest = isFull(error) ? (await evictable(about.id, 0)).at(-1) : undefined;
      if (oldest === undefined) {
        for (const [kept, its] of [...evicted].toReversed()) if (its !== undefined) await put(kept, its);
        throw error;
      }
      evicted.set(oldest, await textOf(oldest.id));
      await forget(oldest.id);
    }
  }
}

/** Other unnamed sessions that no tab has open, except the newest `spared`. */
async function evictable(own: string, spared: number): Promise<readonly Kept[]> {
  const unnamed = (await keptSessions()).filter(({ id, name }) => name === "" && id !== own);
  const free: Kept[] = [];
  for (const kept of unnamed.slice(spared)) if (!(await isHeld(kept.id))) free.push(kept);
  return free;
}

/** A tab that closes during a write can leave a text without metadata. */
async function dropStrayTexts(): Promise<void> {
  const texts = await keys<string>(open().texts);
  const known = new Set((await keptSessions()).map(({ id }) => id));
  for (const id of texts) if (!known.has(id) && !(await isHeld(id))) await del(id, open().texts);
}

/** Undefined if the session has been deleted. */
export const textOf = (id: string): Promise<string | undefined> => get<string>(id, open().texts);

/** Prevents eviction under disk pressure. Some browsers prompt, so this is called only when a session is named. */
async function askToPersist(): Promise<void> {
  try {
    await navigator.storage.persist();
  } catch {
    // Unavailable in insecure contexts.
  }
}

/** Does nothing if the session has been deleted. */
export async function rename(id: string, name: string): Promise<void> {
  if (!isKept(await get<Kept>(id, open().about))) return;
  await update<Kept | undefined>(id, (known) => known && { ...known, name }, open().about);
  if (name !== "") void askToPersist();
}

export async function forget(id: string): Promise<void> {
  await del(id, open().about);
  await del(id, open().texts);
}
