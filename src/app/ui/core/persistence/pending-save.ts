/**
 * An unloading page cannot wait for IndexedDB, so a pending save passes to the next page load through localStorage.
 */
import { loadPreference, savePreference } from "../settings/preferences";
import { storeSession, listStoredSessions, type StoredSessionInfo } from "./storage";

export interface PendingSave {
  readonly about: Omit<StoredSessionInfo, "name">;
  readonly text: string;
}

const KEY = "unwritten";
/** localStorage is small, and lesson progress needs space there too. */
const MAX_CHARS = 2_000_000;

export function stashPendingSave(pending: PendingSave): void {
  if (pending.text.length <= MAX_CHARS) savePreference(KEY, JSON.stringify(pending));
}

export async function flushPendingSave(): Promise<void> {
  const stashed = loadPreference(KEY);
  if (!stashed) return;
  try {
    // Only `stashPendingSave` writes this key.
    const { about, text } = JSON.parse(stashed) as PendingSave;
    const isSuperseded = (await listStoredSessions()).some(
      ({ id, saved }) => id === about.id && saved > about.saved,
    );
    if (!isSuperseded) await storeSession(about, text);
  } finally {
    savePreference(KEY, "");
  }
}
