/**
 * An unloading page cannot wait for IndexedDB, so a pending save passes to the next page load through localStorage.
 */
import { loadPreference, savePreference } from "../settings/preferences";
import { storeSession, listStoredSessions, type StoredSessionInfo } from "./storage";
import { readJson } from "../../../../shared/data/read-json";
import { at } from "../../../../shared/data/record";
import { hasLaterFormat } from "../settings/storage-fault";

export interface PendingSave {
  readonly about: Omit<StoredSessionInfo, "name">;
  readonly text: string;
}

const KEY = "unwritten";
/** localStorage is small, and drafts need space there too. */
const MAX_CHARS = 2_000_000;

const isPendingSave = (value: unknown): value is PendingSave =>
  typeof at(value, "about.id") === "string" && typeof at(value, "text") === "string";

/** Never replaces the save of another session. @returns whether it was stored */
export function stashPendingSave(pending: PendingSave): boolean {
  const stashed = readJson(loadPreference(KEY) ?? "null");
  if (pending.text.length > MAX_CHARS || (isPendingSave(stashed) && stashed.about.id !== pending.about.id))
    return false;
  return savePreference(KEY, JSON.stringify(pending)) === undefined;
}

/** A save that cannot be read or stored stays where it is. */
export async function flushPendingSave(): Promise<void> {
  const stashed = loadPreference(KEY);
  const pending = readJson(stashed ?? "null");
  if (!isPendingSave(pending) || hasLaterFormat(stashed)) return;
  const { about, text } = pending;
  const isSuperseded = (await listStoredSessions()).some(
    ({ id, saved }) => id === about.id && saved > about.saved,
  );
  if (!isSuperseded) await storeSession(about, text);
  savePreference(KEY, "");
}
