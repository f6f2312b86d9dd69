/** Link to the lesson that demonstrates a glossary term. */
import type { ReactNode } from "react";
import type { Word } from "../../../i18n/en/glossary";
import { text } from "../../../i18n/text";
import { followsClass } from "../session/classes";
import { lessonByTerm } from "./lesson-by-term";
import { pageLocation } from "../navigation/page-source";

interface Props {
  readonly word: Word;
  readonly name: string;
}

/** Opens a new tab, since a lesson would replace the current cluster. */
export function LessonLink({ word, name }: Props): ReactNode {
  const lesson = lessonByTerm[word];
  const isPlayed = new URLSearchParams(pageLocation().search).get("lesson") === lesson;
  if (lesson === undefined || isPlayed || followsClass()) return null;
  return (
    <a
      href={`?lesson=${lesson}&lang=${document.documentElement.lang}`}
      className="text-mut underline underline-offset-[0.2em]"
      target="_blank"
      rel="noreferrer"
      aria-label={`${text.help.wordLesson}: ${name}`}
    >
      {text.help.wordLesson}
    </a>
  );
}
