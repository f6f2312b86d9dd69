/** A page that is left cannot wait for IndexedDB. What is not there yet goes to the next page by localStorage. */
import { recall, remember } from "../store/remembered";
import { keep, keptSessions, type Kept } from "./storage";

export interface Unwritten {
  readonly about: Omit<Kept, "name">;
  readonly text: string;
}

const KEY = "unwritten";
/** Characters: localStorage is small, and the progress in lessons needs it, too. */
const LONGEST = 2_000_000;

export function leaveUnwritten(unwritten: Unwritten): void {
  if (unwritten.text.length <= LONGEST) remember(KEY, JSON.stringify(unwritten));
}

export async function keepUnwritten(): Promise<void> {
  const left = recall(KEY);
  if (!left) return;
  try {
    // Only `leaveUnwritten` writes it.
    const { about, text } = JSON.parse(left) as Unwritten;
    const isThere = (await keptSessions()).some(({ id, saved }) => id === about.id && saved > about.saved);
    if (!isThere) await keep(about, text);
  } finally {
    remember(KEY, "");
  }
}
