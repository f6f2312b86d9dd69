/** Items of the Learn menu: one for each course of the catalog. */
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { MenuItem } from "../components/menu";
import { openLayer } from "../store/navigation";
import { ALL_LESSONS, courseGroups, courseTitle, lessonsOf } from "./catalog";
import { lessonMessages } from "./messages";
import { showLessonList } from "./player";
import { selectCourse } from "./player-state";

function showCourse(course: string): void {
  showLessonList();
  selectCourse(course);
  openLayer({ name: "lesson" });
}

function CourseItem({ course, title }: { readonly course: string; readonly title: string }): ReactNode {
  return (
    <MenuItem onSelect={() => showCourse(course)}>
      <span>{title}</span>
      <span className="text-dim">{text.top.lessonCount(lessonsOf(course).length)}</span>
    </MenuItem>
  );
}

export function CourseItems(): ReactNode {
  return (
    <>
      {courseGroups().map(({ label, names }) => (
        <div key={label} role="group" aria-label={label}>
          <div className="px-2.5 pt-2 pb-0.5 text-xs font-semibold text-dim" aria-hidden>
            {label}
          </div>
          {names.map((name) => (
            <CourseItem key={name} course={name} title={courseTitle(name)} />
          ))}
        </div>
      ))}
      <CourseItem course={ALL_LESSONS} title={lessonMessages().all} />
    </>
  );
}
