import { Terminal } from "@xterm/xterm";
import { expect, it } from "vitest";
import { redraw } from "./prompt-line";

const COLUMNS = 10;

/** The row and column of xterm's cursor after these writes. */
async function cursorAfter(...writes: readonly string[]): Promise<readonly [number, number]> {
  const terminal = new Terminal({ cols: COLUMNS, rows: 10, allowProposedApi: true });
  await new Promise<void>((done) => terminal.write(writes.join(""), done));
  const { cursorX, cursorY } = terminal.buffer.active;
  return [cursorY, cursorX];
}

it.each([
  ["ascii", 2, [0, 4]],
  ["日本語", 3, [0, 8]],
  ["日本語", 1, [0, 4]],
  ["a日本語です", 2, [0, 5]],
  ["a日本語です", 6, [1, 4]],
  ["日本語で", 4, [1, 0]],
  ["한글ｱＡ", 4, [0, 9]],
  ["🚀x", 3, [0, 4]],
  ["e\u0301x", 3, [0, 4]],
])("positions xterm's cursor correctly in %s at index %i", async (text, cursor, place) => {
  const first = redraw({ row: 0 }, "$ ", 2, text, cursor, COLUMNS);
  expect(await cursorAfter(first.write)).toEqual(place);
  // A redraw replaces all rows of the previous line.
  const second = redraw(first.drawn, "$ ", 2, "x", 1, COLUMNS);
  expect(await cursorAfter(first.write, second.write)).toEqual([0, 3]);
});
