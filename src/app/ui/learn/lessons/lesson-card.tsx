import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { own } from "../../../../shared/data/own";
import { learningMessages } from "../../../i18n/learning";
import { unsolvedSteps, type LessonRecord } from "../../../lessons/results/record";
import { attempt } from "../../core/actions/requests";
import { Card } from "../../core/components/card";
import { useProgress } from "../../core/progress/progress-store";
import { lessonsOf, type LessonEntry } from "./lesson-registry";
import { lessonMessages } from "./messages";
import { openLesson } from "./player";

interface LessonCardProps {
  readonly description: ReactNode;
  /** The "completed" label, or false if the item is unfinished. */
  readonly done: string | false;
  readonly onOpen: () => void;
  readonly children: ReactNode;
}

/** A list item that opens a lesson or an exercise. */
export const LessonCard = ({ description, done, onOpen, children }: LessonCardProps): ReactNode => (
  <li>
    <Card
      as="button"
      type="button"
      className="grid w-full grid-cols-[1fr_auto] gap-x-2.5 px-3 py-1.5 text-left hover:border-line2"
      onClick={onOpen}
    >
      {children}
      <span className="col-span-full text-sm text-mut empty:hidden">{description}</span>
      {done && (
        <span className="inline-flex items-center gap-1 text-sm text-good">
          <Check size={13} aria-hidden /> {done}
        </span>
      )}
    </Card>
  </li>
);

const SolvedSteps = ({
  record,
  count,
}: {
  readonly record: LessonRecord;
  readonly count: number;
}): ReactNode => (
  <span className="order-last col-span-full text-sm text-mut">
    {learningMessages().stepsSolved(count - unsolvedSteps(record, count).length, count)}
  </span>
);

interface EntryProps {
  readonly entry: LessonEntry;
  /** The course under which the lesson is listed. */
  readonly course: string;
}

export function LessonEntry({ entry, course }: EntryProps): ReactNode {
  const { id, lesson, lang } = entry;
  const isDone = useProgress((state) => state.done.includes(id));
  const record = useProgress((state) => own(state.records, id));
  const position = lessonsOf(course).indexOf(entry) + 1;
  const { minutes, done, untranslated } = lessonMessages();
  return (
    <LessonCard
      description={<span lang={lang}>{lesson.subject}</span>}
      done={isDone && done}
      onOpen={() => attempt(lesson.title, openLesson(entry))}
    >
      <strong lang={lang}>
        {position}. {lesson.title}
      </strong>
      <small>{[minutes(lesson.minutes), lang && untranslated].filter(Boolean).join(" · ")}</small>
      {record && !isDone && <SolvedSteps record={record} count={lesson.steps.length} />}
    </LessonCard>
  );
}
