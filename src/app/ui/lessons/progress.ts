/**
 * The learner's progress, stored only in this browser. Format 1 has the finished lessons and the position, each under
 * its own key. Format 2 keeps those, and adds the log.
 */
import { create } from "zustand";
import { own } from "../../../shared/data/own";
import { readJson } from "../../../shared/data/read-json";
import { isRecord, textIn, textsIn } from "../../../shared/data/record";
import { isLessonRecord, type LessonRecords, type StepRecord } from "../../lessons/results/record";
import { loadPreference, savePreference } from "../store/preferences";

const DONE_KEY = "lessons";
const POSITION_KEY = "lesson";
const LOG_KEY = "progress";
const LOG_FORMAT = 2;

export interface LessonPosition {
  readonly id: string;
  readonly title: string;
  readonly step: number;
  /** Source text of a custom lesson. */
  readonly source?: string;
}

interface Log {
  /** Of built-in lessons only. */
  readonly records: LessonRecords;
  /** The course of the latest lesson; "" if it is unknown. */
  readonly course: string;
  /** The lessons of the latest homework link. */
  readonly assignment: readonly string[];
}

export interface Progress extends Log {
  /** In the order in which they were finished. */
  readonly done: readonly string[];
  /** The position to resume at. */
  readonly place: LessonPosition | null;
}

const EMPTY_LOG: Log = { records: {}, course: "", assignment: [] };

const load = (key: string): unknown => readJson(loadPreference(key) ?? "null");
const save = (key: string, value: unknown): void => savePreference(key, JSON.stringify(value));

function loadPosition(): LessonPosition | null {
  const found = load(POSITION_KEY);
  const { id, title, step, source } = isRecord(found) ? found : {};
  if (typeof id !== "string" || typeof title !== "string" || typeof step !== "number") return null;
  if (!Number.isInteger(step) || step < 0) return null;
  return { id, title, step, ...(typeof source === "string" ? { source } : {}) };
}

/** Undefined if there is none, as in format 1. A damaged record does not affect the others. */
function loadLog(): Log | undefined {
  const log = load(LOG_KEY);
  if (!isRecord(log) || log["format"] !== LOG_FORMAT) return undefined;
  const records = Object.entries(isRecord(log["records"]) ? log["records"] : {}).flatMap(([id, record]) =>
    isLessonRecord(record) ? [[id, record] as const] : [],
  );
  return {
    records: Object.fromEntries(records),
    course: textIn(log, "course"),
    assignment: textsIn(log["assignment"]),
  };
}

export const loadProgress = (): Progress => ({
  done: textsIn(load(DONE_KEY)),
  place: loadPosition(),
  ...(loadLog() ?? EMPTY_LOG),
});

export const useProgress = create<Progress>()(loadProgress);

// Follows the other tabs, so that a change here does not overwrite theirs.
globalThis.addEventListener?.("storage", ({ key }) => {
  if (key === null || [DONE_KEY, POSITION_KEY, LOG_KEY].some((name) => key === `kubarium.${name}`))
    // A tab keeps the homework that it shows.
    useProgress.setState(({ assignment }) => ({
      ...loadProgress(),
      ...(assignment.length > 0 && { assignment }),
    }));
});

function saveLog(): void {
  const stored = load(LOG_KEY);
  // The log of a newer version is kept. Changes then last until the page closes, as without storage.
  if (isRecord(stored) && Number(stored["format"]) > LOG_FORMAT) return;
  const { records, course, assignment } = useProgress.getState();
  save(LOG_KEY, { format: LOG_FORMAT, records, course, assignment });
}

export function markLessonsDone(...ids: readonly string[]): void {
  const done = [...new Set([...textsIn(load(DONE_KEY)), ...useProgress.getState().done, ...ids])];
  useProgress.setState({ done });
  save(DONE_KEY, done);
}

/** @param course the course that the position is in, if known */
export function saveLessonPosition(place: LessonPosition | null, course?: string): void {
  useProgress.setState({ place, ...(course !== undefined && { course }) });
  save(POSITION_KEY, place);
  if (course !== undefined) saveLog();
}

export function saveAssignment(assignment: readonly string[]): void {
  useProgress.setState({ assignment });
  saveLog();
}

export type StepOutcome =
  | { readonly type: "guessed"; readonly choice: number; readonly right: boolean }
  | { readonly type: "shown" }
  | { readonly type: "solved"; readonly isLast: boolean };

function withOutcome(step: StepRecord, outcome: StepOutcome): StepRecord {
  if (outcome.type === "shown") return { ...step, shown: (step.shown ?? 0) + 1 };
  if (outcome.type === "solved") return { ...step, solved: true };
  const { choice, right } = outcome;
  return { guess: { choice, right }, ...step, known: right };
}

/** The first guess and the first dates are never overwritten. */
export function recordStep(id: string, index: number, outcome: StepOutcome): void {
  const { records } = useProgress.getState();
  const before = own(records, id) ?? { steps: [] };
  const now = new Date().toISOString();
  const steps = Array.from({ length: Math.max(before.steps.length, index + 1) }, (_, i) => {
    const step = before.steps[i] ?? {};
    return i === index ? withOutcome(step, outcome) : step;
  });
  const isFinished = outcome.type === "solved" && outcome.isLast;
  const record = { started: now, ...(isFinished && { finished: now }), ...before, steps };
  useProgress.setState({ records: { ...records, [id]: record } });
  saveLog();
}

export function clearProgress(): void {
  useProgress.setState({ done: [], place: null, ...EMPTY_LOG });
  for (const key of [DONE_KEY, POSITION_KEY, LOG_KEY]) save(key, null);
}
