/** In presentation mode, sizes the terminal to its last output, leaving the rest of the page to the cluster. */
import type { Terminal } from "@xterm/xterm";
import { useUi } from "../store/ui-store";

/** The minimum fits a command that wraps; output above the maximum scrolls. */
const LEAST = 4;
const MOST = 8;
/** Higher, since a presenter with only a clicker cannot scroll. */
const MOST_DEMONSTRATED = 12;
/** Output may arrive in many chunks. */
const PAUSE_MS = 120;

/** @returns a function to call at the start of a command or of a lesson's demonstration */
export function followAnswer(terminal: Terminal): (isDemonstrated?: boolean) => void {
  let most = MOST;
  let begun = terminal.registerMarker(0);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const measure = (): void => {
    timer = undefined;
    const { baseY, cursorY } = terminal.buffer.active;
    const high = terminal.element?.querySelector<HTMLElement>(".xterm-rows > div")?.offsetHeight ?? 0;
    if (high === 0) return;
    // The command, its output and the next prompt.
    const rows = baseY + cursorY - Math.max(0, begun.line) + 1;
    const answerHeight = high * Math.max(LEAST, Math.min(most, rows));
    if (answerHeight !== useUi.getState().answerHeight) useUi.setState({ answerHeight });
  };
  terminal.onWriteParsed(() => (timer ??= setTimeout(measure, PAUSE_MS)));
  return (isDemonstrated = false) => {
    most = isDemonstrated ? MOST_DEMONSTRATED : MOST;
    begun.dispose();
    begun = terminal.registerMarker(0);
  };
}
