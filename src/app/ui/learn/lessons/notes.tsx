/** Notices for the learner: recognized mistakes, failed moves, and work that was moved to another branch. */
import type { ReactNode } from "react";
import type { LearnerMistake } from "../../../lessons/judge/mistakes";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { revealAndKeepInView } from "../../core/hooks/into-view";
import { LESSON_WAIT_TIMEOUT, SECOND, type MoveFailure } from "../../core/moves/moves";
import { Notice } from "../panel/parts";
import { recoverFrom, restoreLearnerBranch } from "./player";
import { type PlayerState } from "./player-state";
import { LessonText } from "./lesson-text";
import { formatConditionValue } from "./value";
import { lessonMessages } from "./messages";
import { hintOf } from "./mistake-hint";

function failureText(failure: MoveFailure): string {
  switch (failure.kind) {
    case "failed":
      return `${failure.move}\n${failure.said.trim()}`;
    case "vain": {
      const { condition, now, error } = failure;
      return lessonMessages().vain(
        condition.text,
        LESSON_WAIT_TIMEOUT / SECOND / 60,
        error ?? formatConditionValue(now, condition.left),
      );
    }
    case "nameless":
      return lessonMessages().nameless(failure.name);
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
  const { text, button } = hintOf(mistake, state);
  return (
    <Notice className="scroll-mt-20 phone:scroll-mt-14" data-mistake={mistake.key} ref={revealAndKeepInView}>
      {mistake.key === "foreseen" ? <LessonText text={text} /> : <Markdown text={text} />}
      {button && <Button onClick={() => attempt(button, recoverFrom(mistake))}>{button}</Button>}
    </Notice>
  );
}

/** Belongs directly below the task, whose command the top scroll margin keeps in view. */
export function MistakeNotice({ state }: { readonly state: PlayerState }): ReactNode {
  const { mistake, phase, astray } = state;
  return (
    <div role="status" className="contents">
      {mistake !== null && phase === "work" && !astray && (
        <MistakeHint key={mistake.key} mistake={mistake} state={state} />
      )}
    </div>
  );
}

export function Notes({ state }: { readonly state: PlayerState }): ReactNode {
  const { failures, aside, phase } = state;
  const { faulty, putAside, takeUp: back } = lessonMessages();
  return (
    <>
      {failures.length > 0 && phase !== "why" && (
        <Notice role="alert">
          <p>{faulty}</p>
          {failures.map((failure, i) => (
            <pre translate="no" key={i}>
              {failureText(failure)}
            </pre>
          ))}
        </Notice>
      )}
      {aside !== null && (
        <Notice role="status">
          <p>{putAside}</p>
          <Button onClick={() => attempt(back, restoreLearnerBranch())}>{back}</Button>
        </Notice>
      )}
    </>
  );
}
