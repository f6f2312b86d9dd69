/** A unit's review: asks its missed questions one at a time, and then shows the unit's end. */
import { clsx } from "clsx";
import { useState, type ReactNode } from "react";
import { courseMessages } from "../../../i18n/course";
import { proseWithExamples, withExamples } from "../../../lessons/judge/placeholder-examples";
import type { Unit } from "../../../lessons/units/units";
import { ignoreDoubleClick } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { useProgress } from "../../core/progress/progress-store";
import { lessonMessages } from "../lessons/messages";
import { recordStep } from "../lessons/progress";
import { StorageWarning } from "../lessons/storage-warning";
import { AnswerChoices, MarkedAnswers } from "../panel/answers";
import { Section } from "../panel/parts";
import { titleOfPart } from "../units/open-part";
import { BackToUnits, PageButton, PageFrame, takeFocus } from "../units/page-frame";
import { anotherOrder, keyOfQuestion, reviewOf, type LessonQuestion } from "../lessons/questions";
import { StepLink } from "./step-link";
import { UnitEnd } from "./unit-end";

const MARKDOWN = clsx(
  "[&_:is(code,pre)]:font-(family-name:--mono) [&_:is(code,pre)]:text-smaller [&_code]:wrap-anywhere",
  "[&_pre]:overflow-auto [&_pre]:rounded-md [&_pre]:bg-card2 [&_pre]:p-2 [&_strong]:font-semibold",
);
const PARAGRAPHS = "grid grid-cols-1 gap-2";

/** A text of the question's lesson. There is no cluster to name its pods and nodes. */
const textOf = ({ entry, step }: LessonQuestion, text: string): ReactNode => (
  <Markdown text={withExamples(text, entry.lesson, step)} />
);

const proseOf = ({ entry }: LessonQuestion, step: number, text: string): ReactNode => (
  <Markdown text={proseWithExamples(text, entry.lesson, step)} />
);

/** The step's title and introduction, and the step before it, on which the question may build. */
function Context({ current }: { readonly current: LessonQuestion }): ReactNode {
  const { steps } = current.entry.lesson;
  const { title = "", see = "" } = steps[current.step] ?? {};
  const before = steps[current.step - 1];
  return (
    <>
      {before && (
        <details className="text-mut" open={see === ""}>
          <summary className="cursor-pointer py-0.5 text-smaller">{courseMessages().review.before}</summary>
          <div className={`${PARAGRAPHS} border-l-2 border-line pl-3`}>
            {proseOf(current, current.step - 1, `${before.see}\n\n${before.why}`)}
          </div>
        </details>
      )}
      {title !== "" && <h4 className="-mb-2 font-semibold low:-mb-1">{title}</h4>}
      {see !== "" && <div className={PARAGRAPHS}>{proseOf(current, current.step, see)}</div>}
    </>
  );
}

/** Also scrolls it into view. */
const showResult = (element: HTMLElement | null): void => element?.focus();

interface QuestionProps {
  readonly unit: Unit;
  readonly current: LessonQuestion;
  /** Such as "Question 2 of 7". */
  readonly position: string;
  readonly isLast: boolean;
  readonly onNext: () => void;
  readonly onEnd: () => void;
}

function ReviewQuestion({ unit, current, position, isLast, onNext, onEnd }: QuestionProps): ReactNode {
  const words = courseMessages().review;
  const { entry, step, question } = current;
  const [order] = useState(() => anotherOrder(question.answers.length));
  const [chosen, setChosen] = useState<number | null>(null);
  const [isMarked, setMarked] = useState(false);
  const choices = question.answers
    .map(({ text, right }, index) => ({ index, content: textOf(current, text), isRight: right }))
    .toSorted((a, b) => order.indexOf(a.index) - order.indexOf(b.index));
  const right = question.answers[chosen ?? -1]?.right;
  const confirm = (): void => {
    if (right === undefined) return;
    recordStep(entry.id, step, { type: "reviewed", right });
    setMarked(true);
  };
  const prompt = textOf(current, question.text);
  const foot = (
    <div className="flex items-center justify-between gap-2">
      <PageButton tone="plain" className="-ml-4" data-action="end-review" onClick={onEnd}>
        {words.stop}
      </PageButton>
      <PageButton
        tone="primary"
        disabled={chosen === null}
        data-action={isMarked ? "next-question" : "guess"}
        onClick={ignoreDoubleClick(isMarked ? onNext : confirm)}
      >
        {isMarked ? (isLast ? words.toSummary : words.next) : lessonMessages().guess}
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
      <div className={`grid grid-cols-1 gap-3 text-lg low:gap-2 low:text-md ${MARKDOWN}`} lang={entry.lang}>
        <div className="flex flex-wrap items-baseline justify-between gap-x-4 text-smaller">
          <h3 ref={takeFocus} tabIndex={-1} className="font-semibold text-mut outline-none">
            {position}
          </h3>
          <StepLink unit={unit} to={current} />
        </div>
        <Context current={current} />
        {isMarked ? (
          <div ref={showResult} tabIndex={-1} className="grid grid-cols-1 gap-3 outline-none">
            <MarkedAnswers question={prompt} answers={choices} chosen={chosen} />
            {!right && <p className="text-smaller text-mut">{words.staysOpen}</p>}
            <Section label={lessonMessages().why}>
              {proseOf(current, step, entry.lesson.steps[step]?.why ?? "")}
            </Section>
          </div>
        ) : (
          <AnswerChoices
            question={prompt}
            answers={choices}
            chosen={chosen}
            onChoose={setChosen}
            onConfirm={confirm}
          />
        )}
      </div>
    </PageFrame>
  );
}

export function Review({ unit }: { readonly unit: Unit }): ReactNode {
  const missedNow = (): readonly LessonQuestion[] => reviewOf(unit, useProgress.getState());
  const [{ questions, at }, setRound] = useState(() => ({ questions: missedNow(), at: 0 }));
  const current = questions[at];
  if (!current) return <UnitEnd unit={unit} onRetry={() => setRound({ questions: missedNow(), at: 0 })} />;
  const next = (): void => {
    // Another tab may have answered some of the remaining ones.
    const missed = new Set(missedNow().map(keyOfQuestion));
    setRound({
      questions: questions.filter((one, i) => i <= at || missed.has(keyOfQuestion(one))),
      at: at + 1,
    });
  };
  return (
    <ReviewQuestion
      key={keyOfQuestion(current)}
      unit={unit}
      current={current}
      position={courseMessages().review.position(at + 1, questions.length)}
      isLast={at + 1 === questions.length}
      onNext={next}
      onEnd={() => setRound({ questions: [], at: 0 })}
    />
  );
}
