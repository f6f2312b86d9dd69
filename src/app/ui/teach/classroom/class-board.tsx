/** The current step of the teacher's lesson: question, task and explanation. */
import { Check, ChevronDown } from "lucide-react";
import { useState } from "react";
import type { ReactNode } from "react";
import type { Board, BoardQuestion } from "../../../class/board";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { markdownToText } from "../../core/components/markdown-to-text";
import { Votes } from "../../core/components/votes";
import { revealAndKeepInView, keepInView } from "../../core/hooks/into-view";
import { isSameCluster, useCluster } from "../../core/scene/cluster-store";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { chooseAnswer, useStudent } from "./student";
import { classroomMessages } from "./messages";
import "../../learn/lessons/styles/lesson.css";
import "../../learn/lessons/styles/votes.css";

function Answers({
  question,
  open,
}: {
  readonly question: BoardQuestion;
  readonly open: boolean;
}): ReactNode {
  const chosen = useStudent(({ answer }) => (answer?.question === question.id ? answer.choice : null));
  const counts = useStudent(({ tally }) => (tally?.question === question.id ? tally.counts : null));
  const mayChoose = open && counts === null;
  const { choose: hint, change, chosen: yours, closed, right } = classroomMessages();
  return (
    <fieldset className="lesson-question" disabled={!mayChoose} data-question={question.id}>
      <legend>
        <Markdown text={question.text} />
      </legend>
      {question.answers.map((answer, i) => (
        <label key={i} data-chosen={chosen === i} data-right={question.right === i}>
          <input
            type="radio"
            name={question.id}
            checked={chosen === i}
            onChange={() => chooseAnswer(question.id, i)}
          />
          <span>
            <Markdown text={answer} />
            {counts !== null && <Votes counts={counts} of={i} />}
            {!mayChoose && chosen === i && <small>{yours}</small>}
          </span>
          {question.right === i && <Check size={17} aria-label={right} />}
          {/* Spacer that keeps all vote bars on the same scale. */}
          {question.right !== null && question.right !== i && <span className="w-[17px] flex-none" />}
        </label>
      ))}
      {mayChoose && <small>{chosen === null ? hint : change}</small>}
      {!open && chosen === null && counts === null && <small>{closed}</small>}
    </fieldset>
  );
}

/** Announces changes to screen readers. */
function Announcement({ board }: { readonly board: Board }): ReactNode {
  const shown = useStudent(({ tally }) => tally !== null && tally.question === board.question?.id);
  const { questionNews, answeredNews, task, why, right } = classroomMessages();
  const { phase, question } = board;
  const solution = board.isSlide
    ? `${right}: ${question?.answers[question.right ?? -1]}`
    : `${why}: ${board.why}`;
  const news =
    phase === "why"
      ? solution
      : phase === "work"
        ? board.task && `${task}: ${board.task}`
        : shown
          ? answeredNews
          : question
            ? `${questionNews} ${question.text}`
            : "";
  return (
    <p className="sr-only" role="status">
      {markdownToText(news)}
    </p>
  );
}

function Steps({ board: { step, steps } }: { readonly board: Board }): ReactNode {
  return (
    <div className="class-steps" role="img" aria-label={classroomMessages().place(step + 1, steps)}>
      {Array.from({ length: steps }, (_, i) => (
        <i key={i} data-state={i < step ? "done" : i === step ? "now" : "later"} />
      ))}
    </div>
  );
}

interface BoardProps {
  readonly board: Board;
  /** The goal progress of a student who works alone. */
  readonly goals?: ReactNode;
  /** There is no stage yet. */
  readonly alone?: boolean;
}

function BoardContent({ board, goals }: BoardProps): ReactNode {
  const { prepare, about, task, taskHint, why, otherCluster } = classroomMessages();
  const follows = useStudent((state) => !state.alone);
  const config = useStudent((state) => state.config);
  // The step's goals mean nothing in a cluster of another layout.
  const isElsewhere = useCluster((own) => !follows && config !== null && !isSameCluster(own.config, config));
  const { phase, question } = board;
  if (phase === "prepare") return <p>{prepare}</p>;
  return (
    <>
      {isElsewhere && (
        <p role="status" data-other-cluster className="font-semibold">
          {otherCluster}
        </p>
      )}
      {/* On a phone this scrolls separately, so that the answers stay within reach. */}
      <div className="class-see" tabIndex={0} role="group" aria-label={about}>
        {board.title !== "" && board.steps > 1 && <h3>{board.title}</h3>}
        <Markdown text={board.see} />
      </div>
      {question && <Answers question={question} open={phase === "predict"} />}
      {board.task !== "" && (
        <div ref={question ? revealAndKeepInView : keepInView}>
          <h3>{task}</h3>
          {follows && phase === "work" && <small className="mb-2 block">{taskHint}</small>}
          <Markdown text={board.task} />
          {!isElsewhere && goals}
        </div>
      )}
      {board.why !== "" && (
        <div className="lesson-why" ref={revealAndKeepInView}>
          <h3>{why}</h3>
          <Markdown text={board.why} />
        </div>
      )}
    </>
  );
}

export function ClassBoard({ board, goals, alone = false }: BoardProps): ReactNode {
  const moment = `${board.question?.id} ${board.phase}`;
  const [override, setOverride] = useState({ moment: "", hidden: false });
  // On small screens the board collapses during the work phase, to show the stage.
  const hidden = override.moment === moment ? override.hidden : board.phase === "work" && !alone;
  const { lesson, hide, unhide } = classroomMessages();
  const hasContent = board.phase !== "prepare";
  // On the header, so that the layout is final when the content below it scrolls into view.
  const flags = useWorkFlags([
    `in-${board.phase}-phase`,
    hidden && "board-collapsed",
    hasContent && Boolean(board.question) && "shows-question",
    hasContent && board.why !== "" && "shows-explanation",
  ]);
  return (
    <aside className="lesson class-board" aria-label={lesson} data-phase={board.phase} data-hidden={hidden}>
      <header ref={flags}>
        <h2>{board.lesson}</h2>
        <Button
          icon
          tone="plain"
          label={hidden ? unhide : hide}
          aria-expanded={!hidden}
          onClick={() => setOverride({ moment, hidden: !hidden })}
        >
          <ChevronDown size={17} />
        </Button>
      </header>
      {board.steps > 1 && <Steps board={board} />}
      <Announcement board={board} />
      <BoardContent board={board} goals={goals} />
    </aside>
  );
}
