/** Records the learner's lessons, position and homework in the store of their progress. */
import { own } from "../../../../shared/data/own";
import { hex8 } from "../../../../shared/encoding/hash";
import {
  unsolvedSteps,
  withSolvedBefore,
  type LessonRecord,
  type StepRecord,
} from "../../../lessons/results/record";
import { unitOfCourse } from "../../../lessons/units/units";
import { entryOf, type LessonPosition } from "../../core/progress/entries";
import { saveProgress, syncProgress, useProgress } from "../../core/progress/progress-store";
import { recordOpened } from "../units/course-progress";

export const markLessonsDone = (...ids: readonly string[]): void =>
  saveProgress(...ids.map((id) => entryOf("done", true, id)));

/** @param course the course that the position is in, if known */
export function saveLessonPosition(place: LessonPosition | null, course?: string): void {
  saveProgress(entryOf("place", place), ...(course === undefined ? [] : [entryOf("course", course)]));
  const unit = unitOfCourse(course ?? "");
  if (unit) recordOpened({ unit, kind: "lessons" });
}

export const saveAssignment = (items: readonly string[]): void => saveProgress(entryOf("assignment", items));

export const saveStudentName = (name: string): void => saveProgress(entryOf("name", name));

/** Does nothing if the browser has an id. */
export const adoptStudentId = (id: string): void => saveProgress(entryOf("student", id));

/** The id for the student's files, which the first of them creates. Also reads the other tabs' work. */
export async function ensureStudentId(): Promise<string> {
  const fresh = Array.from(crypto.getRandomValues(new Uint32Array(2)), hex8).join("");
  adoptStudentId(fresh);
  await syncProgress();
  return useProgress.getState().student ?? fresh;
}

/** Stores a built-in lesson's record. The lesson becomes done when all its `stepCount` steps are solved. */
export function saveRecord(id: string, record: LessonRecord, stepCount?: number): void {
  const isFinished = stepCount !== undefined && unsolvedSteps(record, stepCount).length === 0;
  const dated = { ...(isFinished && { finished: new Date().toISOString() }), ...record };
  saveProgress(entryOf("lesson", dated, id));
  if (isFinished) markLessonsDone(id);
}

/** Takes over another device's position. The steps before it count as solved. */
export function importPosition(position: LessonPosition, stepCount: number): void {
  const { records, place } = useProgress.getState();
  const { id } = position;
  const step = Math.min(position.step, stepCount - 1);
  if (step > 0) saveRecord(id, withSolvedBefore(own(records, id), step), stepCount);
  // A position that was saved on this device stays.
  if (place === null) saveLessonPosition({ ...position, step });
}

export type StepOutcome =
  | { readonly type: "guessed"; readonly choice: number; readonly right: boolean }
  | { readonly type: "reviewed"; readonly right: boolean }
  | { readonly type: "shown" }
  | { readonly type: "solved"; readonly stepCount: number };

function withOutcome(step: StepRecord, outcome: StepOutcome): StepRecord {
  if (outcome.type === "shown") return { ...step, shown: (step.shown ?? 0) + 1 };
  if (outcome.type === "solved") return { ...step, solved: true };
  if (outcome.type === "reviewed") return { ...step, known: outcome.right, reviews: (step.reviews ?? 0) + 1 };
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
  saveRecord(
    id,
    { started: now, ...before, steps },
    outcome.type === "solved" ? outcome.stepCount : undefined,
  );
}
