/**
 * Detects a Start or Stop that a step does not ask for. Its effects outlast the component, so the lesson's
 * explanations would be false until the action is undone.
 */
import type { StartStopCommand } from "../../../shared/contracts/start-stop";
import type { MarkView } from "../../worker/protocol/protocol";
import type { Step } from "../format/lesson";
import { commandOf } from "../format/move";
import { withNames, type Names } from "./check-evaluator";

export interface UnplannedStartStop {
  readonly key: "unplanned";
  readonly starts: boolean;
  readonly component: string;
  /** Empty for kube-proxy, which starts and stops on all nodes at once. */
  readonly host: string;
  readonly cause: MarkView;
}

const plannedCommands = ({ moves }: Step, names: Names): readonly StartStopCommand[] =>
  moves.flatMap((move) => {
    const command = move.kind === "done" ? commandOf(withNames(move.text, names)) : undefined;
    return command?.type === "start-component" || command?.type === "stop-component" ? [command] : [];
  });

/** True if a step asks for a Start or Stop. Other lessons accept any Start or Stop, such as to fix an incident. */
export const usesStartStop = (steps: readonly Step[]): boolean =>
  steps.some((step) => plannedCommands(step, {}).length > 0);

export function findUnplannedStartStop(
  step: Step,
  names: Names,
  actions: readonly MarkView[],
): UnplannedStartStop | undefined {
  for (const cause of actions) {
    const action = cause.deed;
    if (action.key !== "start-component" && action.key !== "stop-component") continue;
    const { component } = action.values;
    const host = component === "kube-proxy" ? "" : action.values.host;
    const isPlanned = plannedCommands(step, names).some(
      (command) =>
        command.type === action.key &&
        command.component === component &&
        (host === "" || command.host === host),
    );
    if (!isPlanned)
      return { key: "unplanned", starts: action.key === "start-component", component, host, cause };
  }
  return undefined;
}
