/** Items of the Learn menu: the lists of lessons, each with the number of finished ones. */
import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { labIdsIn } from "../../../../shared/contracts/assignment";
import { isLabDone } from "../../../lessons/results/lab-record";
import { labRecordOf, useLabProgress } from "../../core/labs/lab-progress";
import { MenuItem } from "../../core/components/menu";
import { openLayer } from "../../core/navigation/navigation";
import { ALL_LESSONS, courseTitle, HOMEWORK, lessonsOf } from "./catalog";
import { lessonMessages } from "./messages";
import { showLessonList } from "./player";
import { selectCourse } from "./player-state";
import { useProgress } from "./progress";
import { INCIDENTS } from "./topics";

export function showCourse(course: string): void {
  showLessonList();
  selectCourse(course);
  openLayer({ name: "lesson" });
}

const labsOf = (course: string): readonly string[] =>
  course === HOMEWORK ? labIdsIn(useProgress.getState().assignment) : [];

function CourseItem({ course, title }: { readonly course: string; readonly title: string }): ReactNode {
  const done = useProgress((progress) => progress.done);
  const lessons = lessonsOf(course);
  const finished = lessons.filter(({ id }) => done.includes(id)).length;
  const labs = labsOf(course);
  const passed = useLabProgress((state) => labs.filter((id) => isLabDone(labRecordOf(id, state))).length);
  const [sum, all] = [finished + passed, lessons.length + labs.length];
  const { countOf, lessonsDone, labsDone } = learningMessages();
  const hint = [
    lessons.length > 0 && lessonsDone(finished, lessons.length),
    labs.length > 0 && labsDone(passed, labs.length),
  ];
  return (
    <MenuItem onSelect={() => showCourse(course)}>
      <span>{title}</span>
      <span className={sum === all ? "text-good" : "text-dim"} title={hint.filter(Boolean).join(" · ")}>
        {countOf(sum, all)}
      </span>
    </MenuItem>
  );
}

export function CourseItems(): ReactNode {
  return (
    <>
      {lessonsOf(HOMEWORK).length + labsOf(HOMEWORK).length > 0 && (
        <CourseItem course={HOMEWORK} title={text.top.myHomework} />
      )}
      <CourseItem course={ALL_LESSONS} title={lessonMessages().all} />
      <CourseItem course={INCIDENTS} title={courseTitle(INCIDENTS)} />
    </>
  );
}
