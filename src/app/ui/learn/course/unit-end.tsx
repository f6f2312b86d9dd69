/** The end of a unit: what is understood, what is still open, and the way to the next unit. */
import { clsx } from "clsx";
import { CircleCheck } from "lucide-react";
import type { ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import { learningMessages } from "../../../i18n/learning";
import { withExamples } from "../../../lessons/judge/placeholder-examples";
import { courseOfUnit, partAfter, type Unit } from "../../../lessons/units/units";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { markdownToText } from "../../core/components/markdown-to-text";
import { useProgress } from "../../core/progress/progress-store";
import { lessonsOf } from "../lessons/lesson-registry";
import { StorageWarning } from "../lessons/storage-warning";
import { openPart, titleOfPart } from "../units/open-part";
import { BackToUnits, PageButton, PageFrame, showUnits, takeFocus } from "../units/page-frame";
import { partStates } from "./part-states";
import { keyOfQuestion, questionsOf, type LessonQuestion } from "../lessons/questions";
import { StepLink } from "./step-link";
import { textsOfUnit } from "../units/unit-texts";

type Questions = readonly LessonQuestion[];

const only = (state: LessonQuestion["state"], all: Questions): Questions =>
  all.filter((one) => one.state === state);

const HEADING = "text-lg font-semibold";
const ROW = "flex flex-wrap items-baseline justify-between gap-x-4 border-b border-line py-1.5";
const BAR_COLORS = { understood: "bg-ready", missed: "bg-bad", unanswered: "bg-line" };

function Score({
  questions,
  isComplete,
}: {
  readonly questions: Questions;
  readonly isComplete: boolean;
}): ReactNode {
  const words = courseMessages().review;
  const understood = only("understood", questions);
  const missed = only("missed", questions);
  const unanswered = only("unanswered", questions);
  const notes = [
    missed.length > 0 && words.stillOpen(missed.length),
    unanswered.length > 0 && words.unanswered(unanswered.length),
    missed.length === 0 && (unanswered.length > 0 ? words.purpose : words.nothingMissed),
  ];
  return (
    <div ref={takeFocus} tabIndex={-1} className="grid gap-2 rounded-lg bg-zone p-4 outline-none">
      {isComplete && (
        <p className="flex items-center gap-2 text-xl/tight font-bold text-good">
          <CircleCheck size={26} className="flex-none" aria-hidden /> {words.complete}
        </p>
      )}
      <h3 className="text-xl/tight font-semibold">{words.score(understood.length, questions.length)}</h3>
      <div className="flex h-2 gap-0.5 forced-color-adjust-none" aria-hidden>
        {[...understood, ...missed, ...unanswered].map((one) => (
          <span key={keyOfQuestion(one)} className={clsx("flex-1 rounded-xs", BAR_COLORS[one.state])} />
        ))}
      </div>
      <p>{notes.filter(Boolean).join(" ")}</p>
    </div>
  );
}

interface ListProps {
  readonly unit: Unit;
  readonly questions: Questions;
}

const OpenQuestions = ({ unit, questions }: ListProps): ReactNode =>
  questions.length > 0 && (
    <section>
      <h3 className={HEADING}>{courseMessages().review.missed}</h3>
      <ul>
        {questions.map((one) => (
          <li key={keyOfQuestion(one)} className={ROW} lang={one.entry.lang}>
            {markdownToText(withExamples(one.question.text, one.entry.lesson, one.step))}
            <small className="ml-auto text-sm text-mut">
              <StepLink unit={unit} to={one} />
            </small>
          </li>
        ))}
      </ul>
    </section>
  );

function ByLesson({ byLesson }: { readonly byLesson: readonly Questions[] }): ReactNode {
  return (
    <section>
      <h3 className={HEADING}>{courseMessages().review.byLesson}</h3>
      <ul>
        {byLesson.map((questions, i) => {
          const count = only("understood", questions).length;
          const isWhole = count === questions.length;
          return (
            <li key={i} className={ROW}>
              {questions[0]?.entry.lesson.title}
              <span className={clsx("flex items-baseline gap-1.5", isWhole ? "text-good" : "text-mut")}>
                {isWhole && <CircleCheck size={15} className="self-center" aria-hidden />}
                {learningMessages().countOf(count, questions.length)}
              </span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

export function UnitEnd({ unit, onRetry }: { readonly unit: Unit; readonly onRetry: () => void }): ReactNode {
  const words = courseMessages();
  const progress = useProgress();
  const byLesson = lessonsOf(courseOfUnit(unit))
    .map((entry) => questionsOf(entry, progress))
    .filter((questions) => questions.length > 0);
  const missed = only("missed", byLesson.flat());
  const unfinished = partStates(progress).filter(
    (one) => one.unit === unit && one.kind !== "review" && !one.isDone,
  );
  // The article introduces the other parts, so a learner who skipped it continues with those.
  const pending = unfinished.find(({ kind }) => kind !== "article") ?? unfinished[0];
  const after = partAfter({ unit, kind: "review" });
  const foot = (
    <div className="flex flex-wrap justify-end gap-2 max-sm:*:flex-1">
      {missed.length > 0 && (
        <PageButton tone="primary" data-action="ask-again" onClick={ignoreDoubleClick(onRetry)}>
          {words.review.retry}
        </PageButton>
      )}
      {pending && (
        <PageButton
          tone={missed.length > 0 ? "plain" : "primary"}
          data-action="unfinished-part"
          onClick={ignoreDoubleClick(() => openPart(pending))}
        >
          {titleOfPart(pending)}
        </PageButton>
      )}
      <PageButton
        tone={missed.length > 0 || pending ? "normal" : "primary"}
        data-action="next-part"
        onClick={ignoreDoubleClick(() => (after ? openPart(after) : showUnits()))}
      >
        {after ? words.review.nextUnit(after.unit.number, textsOfUnit(after.unit).title) : words.back}
      </PageButton>
    </div>
  );
  return (
    <PageFrame
      title={titleOfPart({ unit, kind: "review" })}
      back={<BackToUnits />}
      foot={foot}
      isNarrow
      data-review={unit.id}
    >
      <StorageWarning />
      <Score questions={byLesson.flat()} isComplete={missed.length + unfinished.length === 0} />
      {unfinished.length > 0 && (
        <section className="flex flex-wrap items-center gap-2">
          <h3 className={clsx(HEADING, "w-full")}>{words.review.unfinished}</h3>
          {unfinished.map((part) => (
            <Button key={part.kind} title={titleOfPart(part)} onClick={() => openPart(part)}>
              {words.kinds[part.kind]}
            </Button>
          ))}
        </section>
      )}
      <OpenQuestions unit={unit} questions={missed} />
      <ByLesson byLesson={byLesson} />
    </PageFrame>
  );
}
