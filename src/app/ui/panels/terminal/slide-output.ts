/** On a presented slide, widens the terminal for wide output, and shows long output from its start. */
import type { Terminal } from "@xterm/xterm";
import { create } from "zustand";
import { isLayerOpen, useNavigation } from "../../core/navigation/navigation";
import { outputWidthMeasured, useUi } from "../../core/settings/ui-store";
import { withHangingIndent } from "./hanging-indent";
import { lineAt } from "./logical-line";

/** Output may arrive in many chunks. */
const MEASURE_DELAY_MS = 60;
/** Only the start of a long output decides its width. */
const MAX_MEASURED_ROWS = 300;

/** The number of rows below the visible ones, on a slide. */
export const useRowsBelow = create<number>()(() => 0);

const isOnSlide = (): boolean => useUi.getState().present && isLayerOpen("moment");

/** The length of the longest line from the row `start` to the one before the cursor's. */
function longestOutput(terminal: Terminal, start: number): number {
  const { baseY, cursorY } = terminal.buffer.active;
  const end = Math.min(lineAt(terminal, baseY + cursorY).from, start + MAX_MEASURED_ROWS);
  let longest = 0;
  for (let row = start; row < end;) {
    const { text, to } = lineAt(terminal, row);
    longest = Math.max(longest, text.length);
    row = to + 1;
  }
  return longest;
}

/** On a slide, breaks the indented lines that even the wide terminal would wrap. */
export function outputForSlide(terminal: Terminal, output: string): string {
  if (!isOnSlide()) return output;
  const screen = terminal.element?.querySelector(".xterm-screen");
  const dock = screen?.closest(".dock");
  const row = dock?.parentElement;
  if (!screen?.clientWidth || !dock || !row) return output;
  const spare = isLayerOpen("inspector") ? 0 : row.clientWidth - dock.getBoundingClientRect().width;
  return withHangingIndent(output, Math.floor(terminal.cols * (1 + spare / screen.clientWidth)) - 1);
}

/** @returns a function to call at the start of a command */
export function trackSlideOutput(terminal: Terminal, isRunning: () => boolean): () => void {
  let firstRow: ReturnType<Terminal["registerMarker"]> | undefined;
  let narrowColumns = terminal.cols;
  /** Until the user types, the last output decides the width and the scroll position. */
  let isUntouched = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const countRowsBelow = (): void => {
    const { baseY, viewportY } = terminal.buffer.active;
    useRowsBelow.setState(isOnSlide() ? baseY - viewportY : 0, true);
  };
  const measure = (): void => {
    timer = undefined;
    if (firstRow && isUntouched && isOnSlide()) {
      const start = Math.max(0, firstRow.line);
      const longest = longestOutput(terminal, start);
      const isWide = longest > narrowColumns;
      // A command that has printed nothing yet keeps the width, which avoids flicker between two wide outputs.
      const isPending = isRunning() && longest === 0;
      if (!isPending && isWide !== useUi.getState().isOutputWide) outputWidthMeasured(isWide);
      // The command stays above its output. A watch shows its newest lines.
      if (!isRunning()) terminal.scrollToLine(lineAt(terminal, Math.max(0, start - 1)).from);
    }
    countRowsBelow();
  };
  const measureSoon = (): void => void (timer ??= setTimeout(measure, MEASURE_DELAY_MS));
  terminal.onWriteParsed(measureSoon);
  terminal.onResize(measureSoon);
  terminal.onData(() => (isUntouched &&= isRunning()));
  terminal.onScroll(countRowsBelow);
  // The terminal opens beside the picture again.
  useNavigation.subscribe(() => {
    if (isLayerOpen("dock")) return;
    isUntouched = false;
    if (useUi.getState().isOutputWide) outputWidthMeasured(false);
  });
  return () => {
    if (!useUi.getState().isOutputWide) narrowColumns = terminal.cols;
    firstRow?.dispose();
    firstRow = terminal.registerMarker(0);
    isUntouched = true;
  };
}
