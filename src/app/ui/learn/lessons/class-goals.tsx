/** Shows a student who works alone which goals of the class's lesson their own cluster meets. */
import { useEffect, useState, type ReactNode } from "react";
import type { Goals } from "../../../class/board";
import { readCondition } from "../../../lessons/format/condition";
import { EMPTY_STEP } from "../../../lessons/format/lesson";
import { ProblemCollector } from "../../../lessons/format/problem";
import { Markdown } from "../../core/components/markdown";
import { useCluster } from "../../core/scene/cluster-store";
import { onSceneRecorded } from "../../core/scene/displayed-scene";
import { isGoalHidden } from "./goal-visibility";
import { Goals as GoalList, type ShownGoal } from "../panel/goals";
import { sceneNow } from "../../core/moves/moves";
import { StepWatch } from "./step-watch";
import { lessonMessages } from "./messages";

/** Watches the goals from the current state on. Undefined if this build cannot parse a condition. */
function watchOf({ checks, names, waits }: Goals): StepWatch | undefined {
  const conditions = checks.flatMap(({ text, condition, isFaulty }) => {
    const read = readCondition(condition, 0, new ProblemCollector());
    return read ? [{ text, condition: { ...read, ...(isFaulty && { isFaulty }) } }] : [];
  });
  if (conditions.length < checks.length) return undefined;
  const step = {
    ...EMPTY_STEP,
    checks: conditions,
    moves: waits ? [] : [{ kind: "wait", seconds: 0 } as const],
  };
  return new StepWatch(step, names, sceneNow(), useCluster.getState().clock.done);
}

interface GoalsProps {
  readonly goals: Goals;
  /** True while the answer to the step's question has not been shown. */
  readonly hidesResults?: boolean;
  readonly onGoalsMet: (met: { readonly at: string; readonly goals: readonly boolean[] }) => void;
}

export function ClassGoals({ goals, hidesResults = false, onGoalsMet }: GoalsProps): ReactNode {
  const [met, setMet] = useState<readonly boolean[]>(() => goals.checks.map(() => false));
  // The component is keyed by step, so one watch per mount is enough.
  const [watch] = useState(() => watchOf(goals));
  const { at } = goals;
  useEffect(() => {
    if (watch === undefined) return undefined;
    let last = "";
    return onSceneRecorded((scene) => {
      watch.observe(scene);
      // Goals do not count before the student has acted.
      const now = watch.verdicts.map((verdict) => verdict.met && watch.since !== undefined);
      if (last === (last = String(now))) return;
      setMet(now);
      onGoalsMet({ at, goals: now });
    });
  }, [watch, at, onGoalsMet]);
  const isHidden = (index: number): boolean => {
    const condition = watch?.step.checks[index]?.condition;
    if (!hidesResults || condition === undefined || met.every(Boolean)) return false;
    return isGoalHidden(
      condition,
      { met: met[index] === true, lost: false },
      watch?.conditionContext(watch.begin),
    );
  };
  const shown = goals.checks.map(({ text }, i): ShownGoal => ({
    state: met[i] ? "met" : "missing",
    content: <Markdown text={text} />,
    isHidden: isHidden(i),
  }));
  return (
    <>
      <h3 className="my-1">{lessonMessages().checks}</h3>
      <GoalList goals={shown} />
    </>
  );
}
