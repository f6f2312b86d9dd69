/** Notices for the learner: recognized mistakes, failed moves, and work that was moved to another branch. */
import type { ReactNode } from "react";
import type { LearnerMistake } from "../../lessons/judge/mistakes";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { Markdown } from "../components/markdown";
import { revealAndKeepInView } from "../hooks/into-view";
import { formatNameHint } from "../../i18n/name-hint";
import { userActionText } from "../../i18n/views";
import { withNames } from "../../lessons/judge/check-evaluator";
import { LESSON_WAIT_TIMEOUT, SECOND, type MoveFailure } from "../moves/moves";
import { recoverFrom, restoreLearnerBranch } from "./player";
import { currentStepOf, type PlayerState } from "./player-state";
import { LessonText } from "./lesson-text";
import { formatConditionValue } from "./value";
import { lessonMessages } from "./messages";

function failureText(failure: MoveFailure): string {
  switch (failure.kind) {
    case "failed":
      return `${failure.move}\n${failure.said.trim()}`;
    case "vain": {
      const { condition, now } = failure;
      return lessonMessages().vain(
        condition.text,
        LESSON_WAIT_TIMEOUT / SECOND / 60,
        formatConditionValue(now, condition.left),
      );
    }
    case "nameless":
      return lessonMessages().nameless(failure.name);
  }
}

function mistakeText(
  mistake: Exclude<LearnerMistake, { readonly key: "foreseen" }>,
  state: PlayerState,
): string {
  const { image, other, name, unplanned, action, podActions, direction, stray, failed } =
    lessonMessages().mistakes;
  switch (mistake.key) {
    case "lost":
    case "overdue": {
      const goal = currentStepOf(state)?.checks[mistake.goal]?.text ?? "";
      return lessonMessages().mistakes[mistake.key](withNames(goal, state.names));
    }
    case "failed":
      return failed;
    case "stray":
      return stray(userActionText(mistake.cause.deed));
    case "image":
      return image(mistake);
    case "other":
      return other(mistake);
    case "action":
      return action({ is: podActions[mistake.is], wanted: podActions[mistake.wanted] });
    case "direction":
      return direction(mistake.name, mistake.is, mistake.wanted);
    case "name":
      return name(mistake);
    case "unplanned":
      return unplanned(mistake.starts, mistake.component, mistake.host);
    default:
      return formatNameHint(mistake);
  }
}

/** Explains a mistake, with the button that corrects it. */
function MistakeHint({
  mistake,
  state,
}: {
  readonly mistake: LearnerMistake;
  readonly state: PlayerState;
}): ReactNode {
  const { undo, again, mistakes } = lessonMessages();
  const label = mistake.cause ? undo : again;
  // The other hints have their own advice.
  const advice = mistake.cause || mistake.key === "direction" ? ` ${mistakes.recover(label)}` : "";
  return (
    <div
      className="lesson-hint grid scroll-mb-6 justify-items-start gap-2"
      data-mistake={mistake.key}
      ref={revealAndKeepInView}
    >
      {mistake.key === "foreseen" ? (
        <LessonText text={mistake.text} />
      ) : (
        <Markdown text={mistakeText(mistake, state) + advice} />
      )}
      {mistake.key !== "failed" && (
        <Button onClick={() => attempt(label, recoverFrom(mistake))}>{label}</Button>
      )}
    </div>
  );
}

export function Notes({ state }: { readonly state: PlayerState }): ReactNode {
  const { failures, aside, phase, mistake } = state;
  const { faulty, putAside, takeUp: back } = lessonMessages();
  return (
    <>
      <div role="status">
        {mistake !== null && phase === "work" && !state.astray && (
          <MistakeHint key={mistake.key} mistake={mistake} state={state} />
        )}
      </div>
      {failures.length > 0 && phase !== "why" && (
        <div className="lesson-hint" role="alert">
          <p>{faulty}</p>
          {failures.map((failure, i) => (
            <pre key={i}>{failureText(failure)}</pre>
          ))}
        </div>
      )}
      {aside !== null && (
        <div className="lesson-hint" role="status">
          <p>{putAside}</p>
          <Button onClick={() => attempt(back, restoreLearnerBranch())}>{back}</Button>
        </div>
      )}
    </>
  );
}
