/** Replaces the store of recordings with those that the build has made, if any. A test records the others itself. */
import { readFile } from "node:fs/promises";

const FOLDER = new URL("../../../../node_modules/.cache/recordings/", import.meta.url);

export const writeStored = (): Promise<void> => Promise.resolve();

export const readStored = <T>(
  key: string,
  decode: (text: unknown) => T | undefined,
): Promise<T | undefined> => readFile(new URL(`${key}.txt`, FOLDER), "utf8").then(decode, () => undefined);
