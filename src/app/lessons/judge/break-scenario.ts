/** Converts an answer to a `break` question into a scenario that runs separately from the stage. */
import type { ScenarioStep, Scenario } from "../../../engine/scenarios/experiment";
import { scenarioShellCommand } from "../../../engine/scenarios/questions";
import { commandOf, type Move } from "../format/move";
import { SECOND, withNames, type Names } from "./check-evaluator";

/** Shows the healthy state before the fault. */
const LEAD_IN = 30 * SECOND;

/** @param text a plain description of the moves */
export function breakScenario(moves: readonly Move[], id: string, text: string, names: Names): Scenario {
  const steps: ScenarioStep[] = [];
  let after = LEAD_IN;
  for (const move of moves) {
    if (move.kind === "wait") after += move.seconds * SECOND;
    else if (move.kind === "typed")
      steps.push({ after, command: scenarioShellCommand(withNames(move.line, names)) });
    const command = move.kind === "done" ? commandOf(withNames(move.text, names)) : undefined;
    if (command !== undefined) steps.push({ after, command });
  }
  return { id, what: { key: "told", text }, steps };
}
