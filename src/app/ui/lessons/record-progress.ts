/** Records the learner's guesses, uses of "Show me" and solved steps in the built-in lessons. */
import { isBreakQuestion } from "../../lessons/format/lesson";
import { currentStepOf, usePlayer, type PlayerState } from "./player-state";
import { recordStep, type StepOutcome } from "./progress";

/** The outcomes between two states of the same visit to a step. */
function outcomesOf(state: PlayerState, before: PlayerState): StepOutcome[] {
  const { playing, step, phase, answer, showing } = state;
  const outcomes: StepOutcome[] = [];
  const question = currentStepOf(state)?.question;
  const chosen = question && !isBreakQuestion(question) ? question.answers[answer ?? -1] : undefined;
  if (before.phase === "predict" && answer !== null && chosen)
    outcomes.push({ type: "guessed", choice: answer, right: chosen.right });
  if (showing && !before.showing) outcomes.push({ type: "shown" });
  if (phase === "why" && before.phase === "work")
    outcomes.push({ type: "solved", isLast: step + 1 === playing?.lesson.steps.length });
  return outcomes;
}

usePlayer.subscribe((state, before) => {
  const { playing, questionId, step } = state;
  if (playing === null || playing.source !== undefined) return;
  if (playing === before.playing && questionId === before.questionId)
    for (const outcome of outcomesOf(state, before)) recordStep(playing.id, step, outcome);
});
