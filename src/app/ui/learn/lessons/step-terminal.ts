/** Opens the terminal in steps that use it, and closes it in the others. */
import type { Step } from "../../../lessons/format/lesson";
import { demonstrate } from "../../core/session/demonstration";
import { clearKubectlNotes } from "../../core/session/kubectl-log";
import { getDockTab, getLayer, isLayerOpen, openLayer, setDock } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";

const MIN_WINDOW_WIDTH = 1000;
/** Below this width, the lesson, the terminal and the stage share one column. */
const PHONE_WIDTH = 640;

/** Matches a code block or an inline kubectl command. */
const COMMAND = /^(?: {4}|\t|```)|`kubectl /m;

const usesTerminal = ({ see, task, hint }: Step): boolean =>
  [see, task, hint].some((text) => COMMAND.test(text));

/** Opens the terminal without moving the focus. */
export function openTerminal(): void {
  if (getDockTab() !== "kubectl") openLayer({ name: "dock", tab: "kubectl", demonstrating: true });
}

/** On a projector or a narrow screen, the stage keeps its space until a command is typed. */
export function openTerminalForTask(step: Step | undefined): void {
  const { present } = useUi.getState();
  if (step === undefined || present || isLayerOpen("dock") || !(globalThis.innerWidth >= MIN_WINDOW_WIDTH))
    return;
  if (COMMAND.test(step.task) || (step.question === undefined && COMMAND.test(step.see))) openTerminal();
}

/** Closes the terminal, unless the learner has used it and the `next` step needs it too and has space for it. */
export function closeUnusedTerminal(next: Step | undefined): void {
  const hidesQuestion = next?.question !== undefined && globalThis.innerWidth < PHONE_WIDTH;
  if (next !== undefined && usesTerminal(next) && !hidesQuestion) closeDemoTerminal();
  else if (getDockTab() === "kubectl") setDock(null);
}

export function clearTerminal(): void {
  clearKubectlNotes();
  demonstrate({ t: "clear" });
}

/**
 * Opens the terminal for a demonstration. In projector mode, it stays closed if an inside view or diagram needs the
 * height. Otherwise it opens only if the step's text contains a command, and never below an inside view on a phone.
 */
export function openTerminalForDemo(step: Step): void {
  const { moves, inside, view } = step;
  if (!moves.some(({ kind }) => kind === "typed")) return;
  demonstrate({ t: "begin" });
  if (inside && globalThis.innerWidth < PHONE_WIDTH) return;
  if (useUi.getState().present ? !inside && !view : usesTerminal(step)) openTerminal();
}

export function closeDemoTerminal(): void {
  if (getLayer("dock")?.demonstrating) setDock(null);
}
