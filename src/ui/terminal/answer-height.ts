/** For an audience the terminal is as high as its last answer needs: the rest of the page is for the cluster. */
import type { Terminal } from "@xterm/xterm";
import { useUi } from "../store/ui-store";

/** Rows: with fewer nothing can be typed that is longer than a line; what has more can be scrolled. */
const LEAST = 4;
const MOST = 8;
/** Who has only a clicker cannot scroll through what a lesson types. */
const MOST_DEMONSTRATED = 12;
/** An answer may come in many pieces (ms). */
const PAUSE_MS = 120;

/** @returns to be called when a line begins, or the lines of a lesson */
export function followAnswer(terminal: Terminal): (isDemonstrated?: boolean) => void {
  let most = MOST;
  let begun = terminal.registerMarker(0);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const measure = (): void => {
    timer = undefined;
    const { baseY, cursorY } = terminal.buffer.active;
    const high = terminal.element?.querySelector<HTMLElement>(".xterm-rows > div")?.offsetHeight ?? 0;
    if (high === 0) return;
    // The line itself, its answer, and the next line.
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
