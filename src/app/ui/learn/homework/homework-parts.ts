/** Sorts the items of a homework by unit and kind, with the student's progress in each. */
import { incidentItemsIn, labIdsIn, lessonIdsIn } from "../../../../shared/contracts/assignment";
import { own } from "../../../../shared/data/own";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { incidentMessages } from "../../../i18n/incidents";
import { learningMessages } from "../../../i18n/learning";
import { isSolved, type IncidentRecord } from "../../../lessons/results/incident-record";
import { isLabDone, passedCount } from "../../../lessons/results/lab-record";
import { unsolvedSteps } from "../../../lessons/results/record";
import { assignedRecordOf } from "../../core/incidents/incident-progress";
import { openIncident } from "../../core/incidents/open-incident";
import { labRecordOf } from "../../core/labs/lab-progress";
import type { LoadedLab } from "../../core/labs/lab-source";
import { labTitle } from "../../core/labs/lab-title";
import { openLab } from "../../core/labs/open-lab";
import { requestLesson } from "../../core/navigation/lesson-request";
import type { Progress } from "../../core/progress/progress-store";
import { findLesson, HOMEWORK } from "../lessons/lesson-registry";
import { lessonMessages } from "../lessons/messages";
import { numbersOf } from "../units/assigned-incidents";

/** A lesson, a lab, or one incident of a homework. */
export interface Task {
  readonly kind: "lessons" | "lab" | "incidents";
  /** The item of the assignment. */
  readonly item: string;
  /** The lesson's id, the lab's key or the incident's number. */
  readonly id: string;
  readonly title: string;
  readonly status: string;
  readonly isBegun: boolean;
  readonly isDone: boolean;
  readonly open: () => void;
}

type Labs = ReadonlyMap<string, LoadedLab | null>;

function lessonTasks(item: string, { done, records }: Progress): readonly Task[] {
  const lesson = findLesson(item)?.lesson;
  if (!lesson) return [];
  const record = own(records, item);
  const isDone = done.includes(item);
  const words = lessonMessages();
  const solved = (count: number): string =>
    learningMessages().stepsSolved(count - unsolvedSteps(record, count).length, count);
  const status = isDone ? words.done : record ? solved(lesson.steps.length) : words.minutes(lesson.minutes);
  const open = (): void => requestLesson({ course: HOMEWORK, lesson: item });
  return [
    {
      kind: "lessons",
      item,
      id: item,
      title: lesson.title,
      status,
      isBegun: isDone || !!record,
      isDone,
      open,
    },
  ];
}

function labTask(item: string, id: string, progress: Progress, labs: Labs): Task {
  const lab = labs.get(id)?.lab;
  const record = labRecordOf(id, progress);
  const status = record
    ? learningMessages().tasksPassed(passedCount(record.tasks), record.taskCount)
    : lab && lessonMessages().minutes(lab.minutes);
  return {
    kind: "lab",
    item,
    id,
    title: labTitle(id, lab?.title),
    status: status ?? "",
    isBegun: record !== undefined,
    isDone: isLabDone(record),
    open: () => openLab(id),
  };
}

function incidentStatus(record: IncidentRecord | undefined): string {
  const { states } = homeworkIncidentMessages().student;
  if (record === undefined) return states.open;
  if (record.passed) return record.gaveUp ? states.passedAfterSolution : states.passed;
  return record.gaveUp ? states.gaveUp : states.begun;
}

/** A title never names the fault, which is the cause. */
const incidentTasks = (item: string, progress: Progress): readonly Task[] =>
  incidentItemsIn([item]).flatMap((one) =>
    numbersOf(one, progress).map((number): Task => {
      const record = assignedRecordOf(one, number, progress);
      const { named, levels } = incidentMessages();
      return {
        kind: "incidents",
        item,
        id: String(number),
        title: named(number),
        status: [one.level && levels[one.level], incidentStatus(record)].filter(Boolean).join(" · "),
        isBegun: record !== undefined,
        isDone: record !== undefined && isSolved(record),
        open: () => openIncident(number, one.catalog),
      };
    }),
  );

/** In the teacher's order. Incidents are absent until their numbers are drawn. */
export const tasksOf = (items: readonly string[], progress: Progress, labs: Labs): readonly Task[] =>
  items.flatMap((item) => [
    ...lessonIdsIn([item]).flatMap((id) => lessonTasks(id, progress)),
    ...labIdsIn([item]).map((id) => labTask(item, id, progress, labs)),
    ...incidentTasks(item, progress),
  ]);

/** The lesson in which the student stopped, or else the first unfinished task. */
export function nextTask(tasks: readonly Task[], progress: Progress): Task | undefined {
  // A repair after giving up does not count, so such an incident has no work left.
  const hasGivenUp = ({ item, id }: Task): boolean =>
    incidentItemsIn([item]).some((one) => assignedRecordOf(one, Number(id), progress)?.gaveUp);
  const open = tasks.filter((task) => !task.isDone && !hasGivenUp(task));
  return open.find(({ item }) => item === progress.place?.id) ?? open[0];
}
