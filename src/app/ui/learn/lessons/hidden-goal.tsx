/** Placeholder for a goal that would reveal the answer. A learner who is stuck can click it. */
import type { ReactNode } from "react";
import { lessonMessages } from "./messages";

interface HiddenGoalProps {
  readonly index: number;
  readonly onReveal: () => void;
}

export function HiddenGoal({ index, onReveal }: HiddenGoalProps): ReactNode {
  const { hiddenGoal, reveal, revealGoals } = lessonMessages();
  return (
    <button
      type="button"
      className="cursor-pointer text-left text-mut"
      title={revealGoals}
      onClick={({ currentTarget }) => {
        // The button is about to unmount, which would drop the keyboard focus.
        currentTarget.closest("ul")?.focus();
        onReveal();
      }}
    >
      {hiddenGoal(index + 1)} <span className="underline">{reveal}</span>
    </button>
  );
}
