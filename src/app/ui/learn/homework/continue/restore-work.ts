/** Restores a student's lessons, labs, incidents, name and homework from their result file or saved course. */
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { own } from "../../../../../shared/data/own";
import { mergeLesson } from "../../../../lessons/results/merge-work";
import { unsolvedSteps } from "../../../../lessons/results/record";
import { idsOf } from "../../../../lessons/results/report";
import type { ResultLesson } from "../../../../lessons/results/result-file";
import type { HandedInLab, HandedInResult } from "../../../../lessons/results/students";
import { restoreLab, type RestoredLab } from "../../../core/labs/restore-lab";
import type { Conflicts } from "../../../core/labs/restore-folder";
import { syncProgress, useProgress } from "../../../core/progress/progress-store";
import { findLesson, HOMEWORK } from "../../lessons/lesson-registry";
import { assignmentFromUrl, isAssignable } from "../../lessons/lesson-url";
import {
  adoptStudentId,
  markLessonsDone,
  saveAssignment,
  saveLessonPosition,
  saveRecord,
  saveStudentName,
} from "../../lessons/progress";
import type { RestoredCourse } from "../../saved-course/restore-course";
import { restoreIncidents, type IncidentReport, type Outcome } from "./restore-incidents";

export interface LabReport {
  readonly lab: HandedInLab;
  readonly outcome: RestoredLab | Error;
}

export interface RestoredWork {
  readonly lessons: readonly { readonly id: string; readonly outcome: Outcome }[];
  readonly labs: readonly LabReport[];
  readonly incidents: readonly IncidentReport[];
  /** "none": the result is of one lab, which is handed in from its own page. */
  readonly assignment: "restored" | "replaced" | "kept" | "none";
  readonly course?: RestoredCourse;
}

function restoreLesson(saved: ResultLesson): Outcome {
  const { id } = saved;
  const { records, done } = useProgress.getState();
  const local = own(records, id) ?? { steps: [] };
  const merged = mergeLesson(local, saved);
  const isChanged = !deepEqual(merged, local);
  const becomesDone = saved.done && !done.includes(id);
  if (isChanged) saveRecord(id, merged, findLesson(id)?.lesson.steps.length);
  if (becomesDone) markLessonsDone(id);
  const hadMore = !deepEqual(merged.steps, saved.steps) || (done.includes(id) && !saved.done);
  if (isChanged || becomesDone) return hadMore ? "merged" : "restored";
  return hadMore ? "kept" : "unchanged";
}

/** A position in the browser stays, unless the result has solved its step. */
function restorePosition(lessons: readonly ResultLesson[]): void {
  const { records, done, place } = useProgress.getState();
  if (
    place &&
    (place.source !== undefined || !lessons.find(({ id }) => id === place.id)?.steps[place.step]?.solved)
  )
    return;
  const entry = findLesson(
    lessons.find(({ id, steps }) => steps.length > 0 && !done.includes(id) && findLesson(id))?.id,
  );
  if (!entry) return;
  const [step = 0] = unsolvedSteps(own(records, entry.id), entry.lesson.steps.length);
  saveLessonPosition({ id: entry.id, title: entry.lesson.title, step }, HOMEWORK);
}

function restoreAssignment(result: HandedInResult): RestoredWork["assignment"] {
  const items = idsOf(result);
  const { assignment } = useProgress.getState();
  if (!items.some(isAssignable) && !result.incidents?.length) return "none";
  if (items.every((item) => assignment.includes(item))) return "kept";
  // The teacher has corrected the homework since.
  if (assignmentFromUrl()?.ids.some((item) => items.includes(item))) return "kept";
  if (items.length === 1 && result.labs && (assignment.length > 0 || !result.homework)) return "none";
  saveAssignment(items);
  return assignment.length > 0 ? "replaced" : "restored";
}

/** Never rejects, so that one lab does not affect the others. */
export async function restoreHandedIn(
  lab: HandedInLab,
  time: string,
  conflicts: Conflicts,
): Promise<LabReport> {
  try {
    return { lab, outcome: await restoreLab({ ...lab, files: await lab.readFiles() }, time, conflicts) };
  } catch (error) {
    return { lab, outcome: error instanceof Error ? error : new Error(String(error)) };
  }
}

async function restoreCourseOf({ course, lessons }: HandedInResult): Promise<RestoredCourse | undefined> {
  return course && (await import("../../saved-course/restore-course")).restoreCourse(course, lessons);
}

export async function restoreWork(result: HandedInResult): Promise<RestoredWork> {
  await syncProgress();
  const course = await restoreCourseOf(result);
  const labs = await Promise.all(
    (result.labs ?? []).map((lab) => restoreHandedIn(lab, result.saved, course ? "both" : "keep")),
  );
  if (result.name !== "") saveStudentName(result.name);
  if (result.id !== undefined) adoptStudentId(result.id);
  if (course) return { lessons: [], labs, incidents: [], assignment: "kept", course };
  const incidents = await restoreIncidents(result.incidents ?? [], result.saved);
  const lessons = result.lessons.map((lesson) => ({ id: lesson.id, outcome: restoreLesson(lesson) }));
  const assignment = restoreAssignment(result);
  restorePosition(result.lessons);
  return { lessons, labs, incidents, assignment };
}
