/** The answers to a slide's question, with the class's votes, and the verdict on the viewer's own choice. */
import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { answerLetter, type DisplayedQuestion } from "../../../../shared/contracts/slides";
import { deckMessages } from "../../../i18n/deck";
import { slideMessages } from "../../../i18n/slide";
import { withCodeSpans } from "../../core/components/code-spans";

export interface Voting {
  /** The index of the viewer's own answer. */
  readonly chosen?: number | null | undefined;
  /** Makes the answers selectable while the question is asked. */
  readonly onChoose?: ((index: number) => void) | undefined;
  /** The class's votes per answer, once they are revealed. */
  readonly votes?: readonly number[] | null | undefined;
}

interface AnswersProps extends Voting {
  readonly question: DisplayedQuestion;
}

function Answer(props: AnswersProps & { readonly index: number }): ReactNode {
  const { question, index, chosen, onChoose, votes } = props;
  const words = deckMessages().slide;
  const count = votes?.[index];
  const isChosen = index === chosen;
  const isRight = question.state === "answered" && index === question.right;
  const isWrong = question.state === "answered" && isChosen && !isRight;
  const label = (
    <>
      <b>{answerLetter(index)}</b> <span>{withCodeSpans(question.answers[index] ?? "")}</span>{" "}
    </>
  );
  return (
    <li
      data-slide-answer={index}
      data-chosen={isChosen || undefined}
      data-right={isRight || undefined}
      data-wrong={isWrong || undefined}
    >
      {isRight && <Check size="1.1em" strokeWidth={3} role="img" aria-label={words.right} />}
      {isWrong && <X size="1.1em" strokeWidth={3} aria-hidden />}
      {onChoose && question.state === "asked" ? (
        <button type="button" aria-pressed={isChosen} onClick={() => onChoose(index)}>
          {label}
        </button>
      ) : (
        label
      )}
      {count !== undefined && <small data-votes={count}>{words.votes(count)}</small>}
    </li>
  );
}

function Verdict({ question: { state, right }, chosen = null }: AnswersProps): ReactNode {
  if (chosen === null || state === "asked") return null;
  const words = slideMessages();
  const letter = answerLetter(chosen);
  if (state === "playing" || right === null) return <p data-slide-verdict="open">{words.chosen(letter)}</p>;
  return chosen === right ? (
    <p data-slide-verdict="correct">{words.correct(letter)}</p>
  ) : (
    <p data-slide-verdict="wrong">{words.wrong(letter, answerLetter(right))}</p>
  );
}

export function SlideAnswers(props: AnswersProps): ReactNode {
  const { state, answers } = props.question;
  return (
    <>
      <Verdict {...props} />
      {state !== "playing" && (
        <ol className="slide-answers">
          {answers.map((_, index) => (
            <Answer key={index} {...props} index={index} />
          ))}
        </ol>
      )}
    </>
  );
}
