/**
 * Copies of the drafts in IndexedDB. Only `localStorage` can be written while the page unloads, but a site of the same
 * origin may clear it, as Moodle does after a purge of its caches.
 */
import { createStore, del, get, set, type UseStore } from "idb-keyval";
import { listIn } from "../../../../shared/data/record";

let store: UseStore | undefined;

/** A failure is not reported, since the draft itself is elsewhere. */
async function withStore<T>(action: (store: UseStore) => Promise<T>): Promise<T | undefined> {
  try {
    return await action((store ??= createStore("kubarium-controllers", "drafts")));
  } catch {
    return undefined;
  }
}

/** @returns the text and its backups, or nothing */
export const readStored = async (id: string): Promise<readonly string[]> =>
  listIn(await withStore((drafts) => get<unknown>(id, drafts))).filter((text) => typeof text === "string");

export const writeStored = (id: string, texts: readonly string[]): Promise<void> =>
  withStore((drafts) => set(id, texts, drafts));

export const removeStored = (id: string): Promise<void> => withStore((drafts) => del(id, drafts));
