/** Finished lessons and the current position, stored only in this browser. */
import { create } from "zustand";

const DONE = "kubarium.lessons";
const PLACE = "kubarium.lesson";

export interface Place {
  readonly id: string;
  readonly title: string;
  readonly step: number;
  /** Source text of a custom lesson. */
  readonly source?: string;
}

interface Progress {
  readonly done: readonly string[];
  /** The position to resume at. */
  readonly place: Place | null;
}

function kept(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

function keep(key: string, value: unknown): void {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch {
    // If storage is unavailable, progress lasts until the page closes.
  }
}

function keptPlace(): Place | null {
  const found = kept(PLACE) as Partial<Place> | null;
  const { id, title, step, source } = found ?? {};
  if (typeof id !== "string" || typeof title !== "string" || !Number.isInteger(step)) return null;
  return { id, title, step: step as number, ...(typeof source === "string" ? { source } : {}) };
}

const namesIn = (found: unknown): readonly string[] =>
  Array.isArray(found) ? found.filter((id) => typeof id === "string") : [];

export const useProgress = create<Progress>()(() => ({ done: namesIn(kept(DONE)), place: keptPlace() }));

export function noteDone(...ids: readonly string[]): void {
  // Another tab may have finished some meanwhile.
  const done = [...new Set([...namesIn(kept(DONE)), ...useProgress.getState().done, ...ids])];
  useProgress.setState({ done });
  keep(DONE, done);
}

export function notePlace(place: Place | null): void {
  useProgress.setState({ place });
  keep(PLACE, place);
}
