/** The current step of the teacher's lesson: question, task and explanation. */
import { ChevronDown } from "lucide-react";
import { useState } from "react";
import type { ReactNode } from "react";
import type { Board, BoardQuestion } from "../../../class/board";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { markdownToText } from "../../core/components/markdown-to-text";
import { revealAndKeepInView, keepInView } from "../../core/hooks/into-view";
import { isSameCluster, useCluster } from "../../core/scene/cluster-store";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { AnswerChoices, MarkedAnswers } from "../../learn/panel/answers";
import { Section } from "../../learn/panel/parts";
import { chooseAnswer, useStudent } from "./student";
import { classroomMessages } from "./messages";
import "../../learn/panel/panel.css";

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
  const { choose: hint, change, closed } = classroomMessages();
  const text = <Markdown text={question.text} />;
  const answers = question.answers.map((answer, index) => ({
    index,
    content: <Markdown text={answer} />,
    isRight: question.right === index,
  }));
  if (question.right !== null)
    return <MarkedAnswers question={text} answers={answers} chosen={chosen} tally={counts} />;
  return (
    <>
      <AnswerChoices
        disabled={!mayChoose}
        question={text}
        answers={answers}
        chosen={chosen}
        tally={counts}
        onChoose={(index) => chooseAnswer(question.id, index)}
      />
      {mayChoose && <small>{chosen === null ? hint : change}</small>}
      {!open && chosen === null && counts === null && <small>{closed}</small>}
    </>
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
        <Section label={why} ref={revealAndKeepInView}>
          <div>
            <Markdown text={board.why} />
          </div>
        </Section>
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
    <aside
      className="lesson lesson-body class-board"
      aria-label={lesson}
      data-phase={board.phase}
      data-hidden={hidden}
    >
      <header ref={flags} className="flex min-h-7 items-center justify-between">
        <h2 className="text-larger/tight font-semibold">{board.lesson}</h2>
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
