/** Command palette items that find lessons by title or subject. */
import { Command } from "cmdk";
import type { ReactNode } from "react";
import { attempt } from "../actions/requests";
import { closeLayer, openLayer } from "../store/navigation";
import { openLesson } from "./player";
import { allLessons, searchText } from "./catalog";
import { lessonMessages } from "./messages";

export function LessonSearch(): ReactNode {
  return allLessons().map((shelved) => {
    const { id, lang, lesson } = shelved;
    return (
      <Command.Item
        key={id}
        value={`${searchText(shelved)} ${lessonMessages().title}`}
        className="menu-item"
        onSelect={() => {
          closeLayer("palette");
          openLayer({ name: "lesson" });
          attempt(lesson.title, openLesson(shelved));
        }}
      >
        {lessonMessages().title}:{" "}
        <span lang={lang}>
          {lesson.title} <small>· {lesson.subject}</small>
        </span>
      </Command.Item>
    );
  });
}
