/**
 * An unloading page cannot wait for IndexedDB, so a pending save passes to the next page load through localStorage.
 */
import { recall, remember } from "../store/remembered";
import { keep, keptSessions, type Kept } from "./storage";

export interface Unwritten {
  readonly about: Omit<Kept, "name">;
  readonly text: string;
}

const KEY = "unwritten";
/** localStorage is small, and lesson progress needs space there too. */
const LONGEST = 2_000_000;

export function leaveUnwritten(unwritten: Unwritten): void {
  if (unwritten.text.length <= LONGEST) remember(KEY, JSON.stringify(unwritten));
}

export async function keepUnwritten(): Promise<void> {
  const left = recall(KEY);
  if (!left) return;
  try {
    // Only `stashPendingSave` writes this key.
    const { about, text } = JSON.parse(left) as Unwritten;
    const isThere = (await keptSessions()).some(({ id, saved }) => id === about.id && saved > about.saved);
    if (!isThere) await keep(about, text);
  } finally {
    remember(KEY, "");
  }
}
