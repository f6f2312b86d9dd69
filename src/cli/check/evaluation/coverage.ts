/** Decides whether a run could have reproduced a baseline entry. */
import { scenariosFor, type QuestionScene, type Question } from "../../../engine/scenarios/questions";
import type { ScenarioKind, Violation } from "./findings";

const QUESTION_OF: Readonly<Record<Exclude<ScenarioKind, "apply">, Question>> = {
  lose: "lose worker",
  "lose-zone": "lose zone",
  "lose-pod": "lose-pod workload",
  drain: "drain worker",
  restart: "restart workload",
};

/**
 * An entry names no machine, so every scenario of its kind that can affect its workload must have run.
 * @param ran ids of the scenarios that ran
 * @param skipped workloads that did not start, and that no scenario evaluated
 */
export function coveredEntries(
  baseline: readonly Violation[],
  scene: QuestionScene,
  ran: readonly string[],
  skipped: readonly string[],
): readonly Violation[] {
  return baseline.filter(({ workload, future }) => {
    if (future === "apply") return true;
    const all = scenariosFor(QUESTION_OF[future], scene);
    const relevant = all.filter(({ what }) => !("workload" in what) || what.workload === workload);
    return (
      !skipped.includes(workload) &&
      all.some(({ id }) => ran.includes(id)) &&
      relevant.every(({ id }) => ran.includes(id))
    );
  });
}
