/** A step's question: to be answered, beside the task, and with its result. */
import { useState, type ReactNode } from "react";
import { isBreakQuestion, type Question } from "../../../lessons/format/lesson";
import { UNITS } from "../../../lessons/units/units";
import { intoView } from "../../core/hooks/into-view";
import { useBoard } from "../../core/session/board";
import { useUi } from "../../core/settings/ui-store";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { AnswerChoices, MarkedAnswers, type ShownAnswer } from "../panel/answers";
import { PanelFoot } from "../panel/panel";
import { MainButton, Section } from "../panel/parts";
import { predict } from "./player";
import type { PlayerState } from "./player-state";
import { LessonText } from "./lesson-text";
import { lessonMessages } from "./messages";

const answersOf = ({ answers }: Question): readonly ShownAnswer[] =>
  answers.map(({ text, right }, index) => ({ index, content: <LessonText text={text} />, isRight: right }));

export function QuestionForm({ question }: { readonly question: Question }): ReactNode {
  const [chosen, setChosen] = useState<number | null>(null);
  const { tally, devices } = useBoard();
  const { guess, breakIt } = lessonMessages();
  const breaks = isBreakQuestion(question);
  // With a class voting, the teacher need not pick an answer.
  const isReady = chosen !== null || (breaks && devices > 0);
  const flags = useWorkFlags(["shows-question"]);
  const confirm = (): void => predict(chosen);
  return (
    <>
      <AnswerChoices
        ref={flags}
        // The answers wait for whatever would move them: the step's YAML, and on a phone the stage.
        className="peer-aria-busy:hidden max-sm:in-data-[ready=false]:hidden"
        question={<LessonText text={question.text} />}
        answers={answersOf(question)}
        chosen={chosen}
        tally={tally}
        onChoose={setChosen}
        onConfirm={confirm}
      />
      <PanelFoot>
        <MainButton data-action="guess" disabled={!isReady} onClick={confirm}>
          {breaks ? breakIt : guess}
        </MainButton>
      </PanelFoot>
    </>
  );
}

interface GuessProps {
  readonly question: Question;
  readonly state: PlayerState;
}

/** The question and the chosen answer. Until the user acts, a class's votes replace them. */
export function Guess({ question, state }: GuessProps): ReactNode {
  const tally = useBoard((board) => board.tally);
  const { yourGuess, yourChoice, yourQuestion } = lessonMessages();
  const chosen = question.answers[state.answer ?? -1];
  const text = <LessonText text={question.text} />;
  if (tally !== null && !state.acted)
    return (
      <AnswerChoices
        ref={intoView}
        disabled
        question={text}
        answers={answersOf(question)}
        chosen={state.answer}
        tally={tally}
      />
    );
  return (
    <Section
      className="lesson-answered"
      label={!chosen ? yourQuestion : isBreakQuestion(question) ? yourChoice : yourGuess}
    >
      <div>
        {text}
        {chosen && (
          <div className="font-semibold">
            <LessonText text={chosen.text} />
          </div>
        )}
      </div>
    </Section>
  );
}

/** The guess, marked as right or wrong. */
export function GuessResult({ question, state }: GuessProps): ReactNode {
  const tally = useBoard((board) => board.tally);
  const present = useUi((ui) => ui.present);
  const [wasTallyShown] = useState(tally !== null);
  const { playing, answer } = state;
  if (isBreakQuestion(question)) return <Guess question={question} state={state} />;
  const isWrong = question.answers[answer ?? -1]?.right === false;
  const isReviewed =
    playing?.source === undefined && UNITS.some(({ lessons }) => lessons.includes(playing?.id ?? ""));
  // A projector has no space for votes that the class has already seen.
  const showsVotes = tally !== null && !(present && wasTallyShown);
  return (
    <div className="lesson-answered grid gap-[0.4em]">
      <MarkedAnswers
        question={<LessonText text={question.text} />}
        answers={answersOf(question)}
        chosen={answer}
        tally={showsVotes ? tally : null}
      />
      {isWrong && isReviewed && !present && <small>{lessonMessages().returns}</small>}
    </div>
  );
}
