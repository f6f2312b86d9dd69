/** Items of the Learn menu: one for each course of the catalog. */
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { own } from "../../shared/data/own";
import { MenuItem } from "../components/menu";
import { openLayer } from "../store/navigation";
import { ALL_LESSONS, courses, lessonsOf } from "./catalog";
import { lessonMessages } from "./messages";
import { showLessonList } from "./player";
import { selectCourse } from "./player-state";

function showCourse(course: string): void {
  showLessonList();
  selectCourse(course);
  openLayer({ name: "lesson" });
}

export function CourseItems(): ReactNode {
  const { all, courseNames } = lessonMessages();
  return [...courses(), ALL_LESSONS].map((course) => (
    <MenuItem key={course} onSelect={() => showCourse(course)}>
      <span className="first-letter:uppercase">
        {course === ALL_LESSONS ? all : (own(courseNames, course) ?? course)}
      </span>
      <span className="text-dim">{text.top.lessonCount(lessonsOf(course).length)}</span>
    </MenuItem>
  ));
}
