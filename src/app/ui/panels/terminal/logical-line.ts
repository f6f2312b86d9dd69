import type { Terminal } from "@xterm/xterm";

/** The text and row range of the logical line that contains `row`, with wrapped rows joined. */
export function lineAt(
  terminal: Terminal,
  row: number,
): { readonly text: string; readonly from: number; readonly to: number } {
  const buffer = terminal.buffer.active;
  let from = row;
  while (from > 0 && buffer.getLine(from)?.isWrapped === true) from--;
  let to = from;
  let text = buffer.getLine(from)?.translateToString() ?? "";
  while (buffer.getLine(to + 1)?.isWrapped === true) text += buffer.getLine(++to)?.translateToString() ?? "";
  return { text: text.trimEnd(), from, to };
}
