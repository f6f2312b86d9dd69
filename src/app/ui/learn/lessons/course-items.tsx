/** Items of the Learn menu: the lists of lessons, each with the number of finished ones. */
import type { ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { MenuItem } from "../../core/components/menu";
import { openLayer } from "../../core/navigation/navigation";
import { ALL_LESSONS, courseTitle, HOMEWORK, lessonsOf } from "./catalog";
import { lessonMessages } from "./messages";
import { showLessonList } from "./player";
import { selectCourse } from "./player-state";
import { useProgress } from "./progress";
import { INCIDENTS } from "./topics";

function showCourse(course: string): void {
  showLessonList();
  selectCourse(course);
  openLayer({ name: "lesson" });
}

function CourseItem({ course, title }: { readonly course: string; readonly title: string }): ReactNode {
  const done = useProgress((progress) => progress.done);
  const lessons = lessonsOf(course);
  const finished = lessons.filter(({ id }) => done.includes(id)).length;
  const { countOf, lessonsDone } = learningMessages();
  return (
    <MenuItem onSelect={() => showCourse(course)}>
      <span>{title}</span>
      <span
        className={finished === lessons.length ? "text-good" : "text-dim"}
        title={lessonsDone(finished, lessons.length)}
      >
        {countOf(finished, lessons.length)}
      </span>
    </MenuItem>
  );
}

export function CourseItems(): ReactNode {
  return (
    <>
      {lessonsOf(HOMEWORK).length > 0 && <CourseItem course={HOMEWORK} title={text.top.myHomework} />}
      <CourseItem course={ALL_LESSONS} title={lessonMessages().all} />
      <CourseItem course={INCIDENTS} title={courseTitle(INCIDENTS)} />
    </>
  );
}
