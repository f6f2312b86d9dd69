/** A progress line for terminals. Logs and pipes get none. */
import process from "node:process";

/** @returns a function that shows a text in place of the last one; "" clears the line */
export function progressLine(
  stream: Pick<typeof process.stderr, "isTTY" | "columns" | "write"> = process.stderr,
): (text: string) => void {
  let shown = "";
  return (text) => {
    // A line that wraps cannot be written over.
    const line = text.slice(0, (stream.columns || 80) - 1);
    if (!stream.isTTY || line === shown) return;
    stream.write(`\r${" ".repeat(shown.length)}\r${line}`);
    shown = line;
  };
}
