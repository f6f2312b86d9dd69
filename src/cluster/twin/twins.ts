/** The registry of loaded twins. Each is stored once and shared by all runs that use it. */
import { longHash } from "../../shared/encoding/hash";
import { isRecord } from "../../shared/data/record";
import { err, ok, type Result } from "../../shared/result";
import type { Twin } from "../../shared/contracts/twin";

interface StoredTwin {
  readonly text: string;
  readonly twin: Twin;
}

/** Configurations refer to a twin by the hash of its text. */
const twinsByHash = new Map<string, StoredTwin>();

const LISTS = ["machines", "objects", "deeds", "guesses"] as const;

const isListOfRecords = (value: unknown): value is readonly Record<string, unknown>[] =>
  Array.isArray(value) && value.every(isRecord);
const allHaveMetadata = (objects: unknown): boolean =>
  isListOfRecords(objects) && objects.every(({ metadata }) => isRecord(metadata));

const isTwin = (value: unknown): value is Twin =>
  isRecord(value) && LISTS.every((name) => isListOfRecords(value[name])) && allHaveMetadata(value["objects"]);

/** Validates and stores a twin. @returns its hash, or the validation error */
export function registerTwin(twin: unknown): Result<string, string> {
  if (!isTwin(twin)) return err(`invalid twin: it needs ${LISTS.join(", ")}`);
  const text = JSON.stringify(twin);
  const hash = longHash(text, 2);
  if (!twinsByHash.has(hash)) twinsByHash.set(hash, { text, twin });
  return ok(hash);
}

export const twinByHash = (hash: string): Twin | undefined => twinsByHash.get(hash)?.twin;

export const twinText = (hash: string): string | undefined => twinsByHash.get(hash)?.text;

export function forgetTwinsExcept(hash: string | undefined): void {
  for (const key of twinsByHash.keys()) if (key !== hash) twinsByHash.delete(key);
}
