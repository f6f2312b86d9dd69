/** Shows a scenario for each answer to "What do you break?" in place of the stage. */
import { isBreakQuestion } from "../../lessons/format/lesson";
import { breakScenario } from "../../lessons/judge/broken";
import { withNames } from "../../lessons/judge/judge";
import { askToBreak } from "../actions/what-if";
import { plainWords } from "../components/plain-words";
import { stepNow, usePlayer } from "./player-state";

/** @returns false if the step has no such question */
export function showBroken(): boolean {
  const state = usePlayer.getState();
  const { names, asked, answer } = state;
  const question = stepNow(state)?.question;
  if (question === undefined || !isBreakQuestion(question)) return false;
  askToBreak(
    { question: asked, own: answer === null ? undefined : String(answer) },
    question.answers.map(({ text, moves = [] }, i) =>
      breakScenario(moves, String(i), plainWords(withNames(text, names)), names),
    ),
    () => {
      const now = usePlayer.getState();
      return now.playing !== null && now.asked === asked && !now.showing;
    },
  );
  return true;
}
