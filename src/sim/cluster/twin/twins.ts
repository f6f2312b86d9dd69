/** The registry of loaded twins. Each is stored once and shared by all runs that use it. */
import { longHash } from "../../../shared/hash";
import { isRecord } from "../../../shared/record";
import { err, ok, type Result } from "../../../shared/result";
import type { Twin } from "../../../shared/twin";

interface Kept {
  readonly text: string;
  readonly twin: Twin;
}

/** Configurations refer to a twin by the hash of its text. */
const kept = new Map<string, Kept>();

const LISTS = ["machines", "objects", "deeds", "guesses"] as const;

const isListOfRecords = (value: unknown): value is readonly Record<string, unknown>[] =>
  Array.isArray(value) && value.every(isRecord);
const allHaveMetadata = (objects: unknown): boolean =>
  isListOfRecords(objects) && objects.every(({ metadata }) => isRecord(metadata));

const isTwin = (value: unknown): value is Twin =>
  isRecord(value) && LISTS.every((name) => isListOfRecords(value[name])) && allHaveMetadata(value["objects"]);

/** Validates and stores a twin. @returns its hash, or the validation error */
export function keepTwin(twin: unknown): Result<string, string> {
  if (!isTwin(twin)) return err(`this is no twin: it needs ${LISTS.join(", ")}`);
  const text = JSON.stringify(twin);
  const hash = longHash(text, 2);
  if (!kept.has(hash)) kept.set(hash, { text, twin });
  return ok(hash);
}

export const twinNamed = (hash: string): Twin | undefined => kept.get(hash)?.twin;

export const twinText = (hash: string): string | undefined => kept.get(hash)?.text;

export function forgetTwinsBut(hash: string | undefined): void {
  for (const one of kept.keys()) if (one !== hash) kept.delete(one);
}
