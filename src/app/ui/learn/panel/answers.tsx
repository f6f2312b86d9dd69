/** A question's answers: to choose from, and marked as right or wrong. */
import { clsx } from "clsx";
import { Check, X } from "lucide-react";
import { useId, type ComponentProps, type ReactNode } from "react";
import { Votes } from "../../core/components/votes";
import { lessonMessages } from "../lessons/messages";

export interface ShownAnswer {
  /** Its position in the lesson's file, from 0, in whatever order the answers are shown. */
  readonly index: number;
  readonly content: ReactNode;
  readonly isRight?: boolean;
}

interface AnswersProps {
  readonly question: ReactNode;
  readonly answers: readonly ShownAnswer[];
  /** The `index` of the chosen answer. */
  readonly chosen: number | null;
  /** A class's votes, by `index`. */
  readonly tally?: readonly number[] | null;
}

const LIST = "grid min-w-0 grid-cols-1 gap-[0.4em] present:gap-[0.3em]";
const QUESTION = "text-larger/[1.3] font-semibold phone:text-[1em] present:text-larger";
const ROW =
  "relative flex gap-[0.6em] rounded-em-md border px-[0.7em] py-[0.4em] low:py-1 present:py-[0.25em]";

interface ChoicesProps extends AnswersProps, ComponentProps<"fieldset"> {
  readonly onChoose?: (index: number) => void;
  /** Called for Enter on the chosen answer. */
  readonly onConfirm?: () => void;
}

export function AnswerChoices(props: ChoicesProps): ReactNode {
  const { question, answers, chosen, tally, onChoose, onConfirm, className, ...rest } = props;
  const name = useId();
  return (
    <fieldset className={clsx("lesson-question", LIST, className)} {...rest}>
      <legend className={clsx(QUESTION, "mb-[0.45em]")}>{question}</legend>
      {answers.map(({ index, content }) => (
        <label
          key={index}
          className={clsx(
            ROW,
            "items-baseline bg-card2 max-sm:py-[0.6em] has-enabled:cursor-pointer has-enabled:hover:border-ink",
            chosen === index ? "border-ink ring-1 ring-ink" : "border-transparent",
          )}
          data-answer={rest.disabled ? undefined : index}
          data-chosen={chosen === index}
        >
          <input
            type="radio"
            name={name}
            className="flex-none accent-ink"
            checked={chosen === index}
            onChange={() => onChoose?.(index)}
            onKeyDown={(event) => {
              if (event.key !== "Enter") return;
              event.preventDefault();
              if (chosen !== index) onChoose?.(index);
              else if (!event.repeat) onConfirm?.();
            }}
          />
          <span className="min-w-0 flex-1">{content}</span>
          {tally && <Votes counts={tally} of={index} />}
        </label>
      ))}
    </fieldset>
  );
}

function MarkedAnswer(
  props: Pick<AnswersProps, "chosen" | "tally"> & { readonly answer: ShownAnswer },
): ReactNode {
  const { answer, chosen, tally } = props;
  const { index, content, isRight = false } = answer;
  const { marks } = lessonMessages();
  const guess = index === chosen ? (isRight ? "right" : "wrong") : undefined;
  const mark = guess ?? (isRight ? "correct" : undefined);
  const Icon = isRight ? Check : X;
  return (
    <li
      className={clsx(
        ROW,
        "border-transparent",
        isRight
          ? "bg-ready/18 [--mark:var(--ready-text)]"
          : guess
            ? "bg-bad/12 [--mark:var(--bad-text)]"
            : "bg-card2",
      )}
      data-guess={guess}
      data-right={isRight}
    >
      <Icon size="1em" className={clsx("h-lh flex-none text-(--mark)", !mark && "invisible")} aria-hidden />
      <span className="flex min-w-0 flex-1 flex-wrap items-baseline justify-between gap-x-2">
        <span className="min-w-0">{content}</span>
        {mark && <b className="ml-auto text-smaller font-semibold text-(--mark)">{marks[mark]}</b>}
      </span>
      {tally && <Votes counts={tally} of={index} />}
    </li>
  );
}

/** The guess and the right answer. With a class's votes, every answer. */
export function MarkedAnswers({ question, answers, chosen, tally = null }: AnswersProps): ReactNode {
  const shown = answers.filter(
    ({ index, isRight }) => tally !== null || isRight === true || index === chosen,
  );
  return (
    <div className={LIST}>
      <div className={QUESTION}>{question}</div>
      <ul className={LIST}>
        {shown.map((answer) => (
          <MarkedAnswer key={answer.index} answer={answer} chosen={chosen} tally={tally} />
        ))}
      </ul>
    </div>
  );
}
