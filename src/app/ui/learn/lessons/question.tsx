/** A step's quiz question, which blocks the run until it is answered, and its collapsed form. */
import { useState, type ReactNode } from "react";
import { isBreakQuestion, type Question } from "../../../lessons/format/lesson";
import { Button } from "../../core/components/button";
import { Votes } from "../../core/components/votes";
import { useBoard } from "../../core/session/board";
import { useUi } from "../../core/settings/ui-store";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { predict } from "./player";
import type { PlayerState } from "./player-state";
import { LessonText } from "./lesson-text";
import { lessonMessages } from "./messages";

export function QuestionForm({ question }: { readonly question: Question }): ReactNode {
  const [chosen, setChosen] = useState<number | null>(null);
  const { tally, devices } = useBoard();
  const { guess, breakIt } = lessonMessages();
  const breaks = isBreakQuestion(question);
  // With a class voting, the teacher need not pick an answer.
  const isReady = chosen !== null || (breaks && devices > 0);
  const flags = useWorkFlags(["shows-question"]);
  return (
    <form
      // The answers wait for whatever would move them: the step's YAML, and on a phone the stage.
      className="peer-aria-busy:hidden max-sm:in-data-[ready=false]:hidden"
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady) predict(chosen);
      }}
    >
      <fieldset ref={flags} className="lesson-question">
        <legend>
          <LessonText text={question.text} />
        </legend>
        {question.answers.map(({ text }, i) => (
          <label key={text} data-chosen={chosen === i}>
            <input type="radio" name="answer" checked={chosen === i} onChange={() => setChosen(i)} />
            <span>
              <LessonText text={text} />
              {tally && <Votes counts={tally} of={i} />}
            </span>
          </label>
        ))}
      </fieldset>
      <Button type="submit" tone="primary" disabled={!isReady}>
        {breaks ? breakIt : guess}
      </Button>
    </form>
  );
}

/**
 * An answer means little without its question. A presenter's column has space for the question only if it was
 * skipped, and until the correct answer is revealed.
 */
function useShowsQuestion({ question, state }: GuessProps): boolean {
  const present = useUi((ui) => ui.present);
  return (
    !present ||
    (state.answer === null && (state.phase !== "why" || !question.answers.some(({ right }) => right)))
  );
}

/** The question and the chosen answer. Adds the correct answer in the explanation phase. */
function Summary(guess: GuessProps): ReactNode {
  const { question, state } = guess;
  const showsQuestion = useShowsQuestion(guess);
  const { right, wrong, broke, answered } = lessonMessages();
  const isSeen = state.phase === "why" && !isBreakQuestion(question);
  const chosen = question.answers[state.answer ?? -1];
  const happened = question.answers.find((answer) => answer.right);
  return (
    <summary data-seen={isSeen}>
      {showsQuestion && <LessonText text={question.text} isInControl />}
      {chosen && (
        <span className={showsQuestion ? "block" : undefined} data-right={isSeen ? chosen.right : undefined}>
          {isBreakQuestion(question) ? broke : isSeen && chosen.right ? right : wrong}{" "}
          <LessonText text={chosen.text} />
        </span>
      )}
      {isSeen && happened && happened !== chosen && (
        <span data-right>
          {answered} <LessonText text={happened.text} />
        </span>
      )}
    </summary>
  );
}

interface GuessProps {
  readonly question: Question;
  readonly state: PlayerState;
}

interface FoldedProps extends GuessProps {
  /** The step's introduction, if it is collapsed together with the question. */
  readonly above: string;
}

/** The question, collapsed to make space for the task. Expands to show the answers and the class's votes. */
export function AnsweredQuestion({ question, state, above }: FoldedProps): ReactNode {
  const tally = useBoard((board) => board.tally);
  // Expand if the votes are revealed after mounting, until the user acts.
  const [wasShown] = useState(tally !== null);
  const isQuestionShown = useShowsQuestion({ question, state });
  const showsVotes = tally !== null && !wasShown && !state.acted;
  return (
    <details className="lesson-answered" open={showsVotes}>
      <Summary question={question} state={state} />
      {above !== "" && !showsVotes && <LessonText text={above} />}
      {!isQuestionShown && <LessonText text={question.text} />}
      <ul className="lesson-answers">
        {question.answers.map(({ text, right }, i) => (
          <li
            key={text}
            data-chosen={i === state.answer}
            data-right={state.phase === "why" ? right : undefined}
          >
            <LessonText text={text} />
            {tally && <Votes counts={tally} of={i} />}
          </li>
        ))}
      </ul>
    </details>
  );
}
