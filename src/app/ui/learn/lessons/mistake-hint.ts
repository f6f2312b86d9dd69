/** The text of the hint for a learner's mistake, and the label of the button that corrects it. */
import type { LearnerMistake } from "../../../lessons/judge/mistakes";
import { formatNameHint } from "../../../i18n/name-hint";
import { userActionText } from "../../../i18n/views";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { currentStepOf, type PlayerState } from "./player-state";
import { lessonMessages } from "./messages";

function mistakeText(mistake: LearnerMistake, state: PlayerState): string {
  const { image, other, name, unplanned, action, podActions, direction, stray, failed } =
    lessonMessages().mistakes;
  switch (mistake.key) {
    case "foreseen":
      return mistake.text;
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

export function hintOf(
  mistake: LearnerMistake,
  state: PlayerState,
): { readonly text: string; readonly button: string | undefined } {
  const { undo, again, mistakes } = lessonMessages();
  const label = mistake.cause ? undo : again;
  // The other hints have their own advice.
  const advice = mistake.cause || mistake.key === "direction" ? ` ${mistakes.recover(label)}` : "";
  return { text: mistakeText(mistake, state) + advice, button: mistake.key === "failed" ? undefined : label };
}
