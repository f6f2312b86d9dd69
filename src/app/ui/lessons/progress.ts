/** Finished lessons and the current position, stored only in this browser. */
import { create } from "zustand";

const DONE_KEY = "kubarium.lessons";
const POSITION_KEY = "kubarium.lesson";

export interface LessonPosition {
  readonly id: string;
  readonly title: string;
  readonly step: number;
  /** Source text of a custom lesson. */
  readonly source?: string;
}

interface Progress {
  readonly done: readonly string[];
  /** The position to resume at. */
  readonly place: LessonPosition | null;
}

function load(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

function save(key: string, value: unknown): void {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch {
    // If storage is unavailable, progress lasts until the page closes.
  }
}

function loadPosition(): LessonPosition | null {
  const found = load(POSITION_KEY) as Partial<LessonPosition> | null;
  const { id, title, step, source } = found ?? {};
  if (typeof id !== "string" || typeof title !== "string" || !Number.isInteger(step)) return null;
  return { id, title, step: step as number, ...(typeof source === "string" ? { source } : {}) };
}

const namesIn = (found: unknown): readonly string[] =>
  Array.isArray(found) ? found.filter((id) => typeof id === "string") : [];

export const useProgress = create<Progress>()(() => ({
  done: namesIn(load(DONE_KEY)),
  place: loadPosition(),
}));

export function markLessonsDone(...ids: readonly string[]): void {
  // Merge with storage, since another tab may have finished lessons meanwhile.
  const done = [...new Set([...namesIn(load(DONE_KEY)), ...useProgress.getState().done, ...ids])];
  useProgress.setState({ done });
  save(DONE_KEY, done);
}

export function saveLessonPosition(place: LessonPosition | null): void {
  useProgress.setState({ place });
  save(POSITION_KEY, place);
}
