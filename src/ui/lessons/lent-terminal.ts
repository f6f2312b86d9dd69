/** The terminal opens for the commands that a lesson shows, and closes again unless somebody has used it. */
import type { Step } from "../../lessons/format/lesson";
import { demonstrate } from "../store/demonstration";
import { useUi } from "../store/ui-store";

/** A block of code, or a command in a sentence. */
const COMMAND = /^(?: {4}|\t|```)|`kubectl /m;

/**
 * An audience sees each command, unless a component or a diagram needs the height. One reader keeps the whole stage
 * where the step asks for no typing.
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

export function closeLentTerminal(): void {
  if (useUi.getState().demonstrating) useUi.setState({ dock: null });
}

useUi.subscribe(({ dock, demonstrating }) => {
  if (demonstrating && dock !== "kubectl") useUi.setState({ demonstrating: false });
});
