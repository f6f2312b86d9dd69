/** The folders' records in IndexedDB, by id. */
import { createStore, get, keys, type UseStore } from "idb-keyval";
import { isStorageFull } from "../settings/storage-fault";

let store: UseStore | undefined;

/** Connects anew after a failure, since a failed connection never recovers. */
async function withStore<T>(access: (opened: UseStore) => Promise<T>): Promise<T> {
  try {
    return await access((store ??= createStore("kubarium-folders", "folders")));
  } catch (error) {
    if (!isStorageFull(error)) store = undefined;
    throw error;
  }
}

export const storedIds = async (): Promise<readonly string[]> =>
  (await withStore(keys)).filter((key) => typeof key === "string");

export const readRecord = (id: string): Promise<unknown> => withStore((opened) => get<unknown>(id, opened));

/**
 * Writes a record, or deletes it for undefined, if the stored one is as expected. No other tab can write in between.
 * @returns whether it was
 */
export const replaceRecord = (
  id: string,
  record: object | undefined,
  isExpected: (stored: unknown) => boolean,
): Promise<boolean> =>
  withStore((opened) =>
    opened("readwrite", (records) => {
      const { transaction } = records;
      const request = records.get(id);
      let isReplaced = false;
      request.addEventListener("success", () => {
        isReplaced = isExpected(request.result);
        if (isReplaced && record) records.put(record, id);
        else if (isReplaced) records.delete(id);
      });
      return new Promise<boolean>((resolve, reject) => {
        transaction.addEventListener("complete", () => resolve(isReplaced));
        transaction.addEventListener("abort", () => reject(transaction.error ?? new Error("aborted")));
      });
    }),
  );
