/** Shows a scenario for each answer to "What do you break?" in place of the stage. */
import { isBreakQuestion } from "../../../lessons/format/lesson";
import { breakScenario } from "../../../lessons/judge/break-scenario";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { runBreakScenarios } from "../../core/actions/what-if";
import { markdownToText } from "../../core/components/markdown-to-text";
import { currentStepOf, usePlayer } from "./player-state";

/** @returns false if the step has no such question */
export function showFaultPollResults(): boolean {
  const state = usePlayer.getState();
  const { names, questionId, answer } = state;
  const question = currentStepOf(state)?.question;
  if (question === undefined || !isBreakQuestion(question)) return false;
  runBreakScenarios(
    { question: questionId, own: answer === null ? undefined : String(answer) },
    question.answers.map(({ text, moves = [] }, i) =>
      breakScenario(moves, String(i), markdownToText(withNames(text, names)), names),
    ),
    () => {
      const now = usePlayer.getState();
      return now.playing !== null && now.questionId === questionId && !now.showing;
    },
  );
  return true;
}
