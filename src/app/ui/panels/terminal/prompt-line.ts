/** Builds the escape sequences that draw the prompt line, wrapped to the terminal's width. */

const ESC = "\u001B[";

export interface DrawnLine {
  /** Cursor row relative to the line's first row. */
  readonly row: number;
}

/** Replaces control characters, so a pasted newline cannot move the cursor. */
const visible = (text: string): string =>
  Array.from(text, (c) =>
    c === "\n" || c === "\t" ? " " : c < " " || (c >= "\u007F" && c < "\u00A0") ? "?" : c,
  ).join("");

/** Zero-width and double-width characters, as in xterm's `UnicodeV6`. */
const ZERO_WIDTH = /[\p{Mn}\p{Me}\u1160-\u11FF]|(?!\u00AD)\p{Cf}/u;
const WIDE = /[\u1100-\u115F\u2329\u232A\u2E80-\u303E\u3040-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF]/;
const WIDE_FORMS = /[\uFE10-\uFE19\uFE30-\uFE6F\uFF00-\uFF60\uFFE0-\uFFE6\u{20000}-\u{3FFFD}]/u;

/** Width of a character in cells. */
function cellsOf(c: string): number {
  if (c < "\u0300") return 1;
  if (ZERO_WIDTH.test(c)) return 0;
  return WIDE.test(c) || WIDE_FORMS.test(c) ? 2 : 1;
}

/** Cell offset, from the start of the first row, just past a text that begins at `start`. */
function endCell(start: number, text: string, width: number): number {
  let at = start;
  for (const c of text) {
    const cells = cellsOf(c);
    // A wide character wraps whole, leaving the row's last cell empty.
    if (cells === 2 && at % width === width - 1) at++;
    at += cells;
  }
  return at;
}

/**
 * Returns the output that replaces the line drawn `before`. `prompt` may contain colours; `promptLength` is its
 * width in cells.
 */
export function redraw(
  before: DrawnLine,
  prompt: string,
  promptLength: number,
  text: string,
  cursor: number,
  width: number,
): { readonly write: string; readonly drawn: DrawnLine } {
  const up = before.row > 0 ? `${ESC}${before.row}A` : "";
  const shown = visible(text);
  const cells = endCell(promptLength, shown, width);
  const at = endCell(promptLength, visible(text.slice(0, cursor)), width);
  // The cursor does not wrap when the last row is exactly full, so wrap it explicitly.
  const spill = cells > 0 && cells % width === 0 ? "\r\n" : "";
  const endRow = Math.floor(cells / width);
  const row = Math.floor(at / width);
  const column = at % width;
  const back = endRow > row ? `${ESC}${endRow - row}A` : "";
  const across = column > 0 ? `${ESC}${column}C` : "";
  return {
    write: `${up}\r${ESC}J${prompt}${shown}${spill}\r${back}${across}`,
    drawn: { row },
  };
}
