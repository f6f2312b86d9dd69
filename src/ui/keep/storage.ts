/** Sessions that are kept in this browser: a line about each, and apart from it its text. */
import { createStore, del, entries, get, keys, set, update } from "idb-keyval";
import type { UseStore } from "idb-keyval";
import { isHeld } from "./holding";

export interface Kept {
  readonly id: string;
  /** "" = as it is called by itself. */
  readonly name: string;
  /** Wall time of the newest change, in milliseconds. */
  readonly saved: number;
  /** Virtual microseconds since the stage opened, in the future that went furthest. */
  readonly span: number;
  /** Things that were done, in all its futures. */
  readonly actions: number;
  /** What was done last, in a few words. */
  readonly last?: string;
}

/** Without a name the oldest make room. */
const MOST_UNNAMED = 20;

let stores: { readonly about: UseStore; readonly texts: UseStore } | undefined;
const open = (): NonNullable<typeof stores> =>
  (stores ??= {
    about: createStore("kubarium-sessions", "about"),
    texts: createStore("kubarium-texts", "texts"),
  });

/** The store may hold anything: an entry that is broken must not take the list with it. */
const isKept = (entry: Partial<Kept> | null | undefined): entry is Kept =>
  typeof entry?.id === "string" &&
  typeof entry.name === "string" &&
  [entry.saved, entry.span, entry.actions].every(Number.isFinite);

/** The newest first. */
export async function keptSessions(): Promise<readonly Kept[]> {
  const all = await entries<string, Partial<Kept> | null | undefined>(open().about);
  return all
    .map(([, kept]) => kept)
    .filter(isKept)
    .toSorted((a, b) => b.saved - a.saved);
}

/** Its name is whatever it has been given meanwhile, in this tab or another. */
async function put(about: Omit<Kept, "name">, text: string): Promise<Kept> {
  let kept: Kept = { ...about, name: "" };
  await set(about.id, text, open().texts);
  await update<Kept>(about.id, (known) => (kept = { ...about, name: known?.name ?? "" }), open().about);
  return kept;
}

const isFull = (error: unknown): boolean => error instanceof Error && error.name === "QuotaExceededError";

/** In a full store the oldest sessions without a name make room. Where that is in vain, they come back. */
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

/** Other sessions that have no name and are open in no tab, but for the `spared` newest. */
async function evictable(own: string, spared: number): Promise<readonly Kept[]> {
  const unnamed = (await keptSessions()).filter(({ id, name }) => name === "" && id !== own);
  const free: Kept[] = [];
  for (const kept of unnamed.slice(spared)) if (!(await isHeld(kept.id))) free.push(kept);
  return free;
}

/** A tab that was closed in the middle has left a text that nobody knows of. */
async function dropStrayTexts(): Promise<void> {
  const texts = await keys<string>(open().texts);
  const known = new Set((await keptSessions()).map(({ id }) => id));
  for (const id of texts) if (!known.has(id) && !(await isHeld(id))) await del(id, open().texts);
}

/** undefined: somebody has thrown it away meanwhile. */
export const textOf = (id: string): Promise<string | undefined> => get<string>(id, open().texts);

/** Without this a browser may evict all when its disk fills up. Some ask the user, so it waits for a name. */
async function askToPersist(): Promise<void> {
  try {
    await navigator.storage.persist();
  } catch {
    // A page that was not served securely cannot ask.
  }
}

/** Does nothing to a session that was thrown away meanwhile. */
export async function rename(id: string, name: string): Promise<void> {
  if (!isKept(await get<Kept>(id, open().about))) return;
  await update<Kept | undefined>(id, (known) => known && { ...known, name }, open().about);
  if (name !== "") void askToPersist();
}

export async function forget(id: string): Promise<void> {
  await del(id, open().about);
  await del(id, open().texts);
}
