/** Opens the terminal while a lesson demonstrates commands, and closes it afterwards unless the user has used it. */
import type { Step } from "../../lessons/format/lesson";
import { demonstrate } from "../store/demonstration";
import { setDock, useUi } from "../store/ui-store";

/** Matches a code block or an inline kubectl command. */
const COMMAND = /^(?: {4}|\t|```)|`kubectl /m;

/**
 * In presenter mode, opens unless an inside view or diagram needs the height. Otherwise opens only if the step's
 * text contains a command.
 */
export function openTerminalFor({ moves, see, task, hint, inside, view }: Step): void {
  if (!moves.some(({ kind }) => kind === "typed")) return;
  demonstrate({ t: "begin" });
  const { present, dock } = useUi.getState();
  if (
    dock !== "kubectl" &&
    (present ? !inside && !view : [see, task, hint].some((text) => COMMAND.test(text)))
  )
    useUi.setState({ dock: "kubectl", demonstrating: true });
}

export function closeDemoTerminal(): void {
  if (useUi.getState().demonstrating) setDock(null);
}

useUi.subscribe(({ dock, demonstrating }) => {
  if (demonstrating && dock !== "kubectl") useUi.setState({ demonstrating: false });
});
