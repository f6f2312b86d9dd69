/** Terminal input from elsewhere on the page, buffered until the terminal has loaded. */
import { useUi } from "./ui-store";

let typed = "";
let lines: readonly string[] = [];
/** Accepts lines for the prompt. @returns whether they wait for a running command */
type Taker = (lines: readonly string[]) => boolean;
let take: Taker | undefined;

export function keepTyped(text: string): void {
  typed += text.replaceAll("\n", "\r");
}

let write: ((text: string) => void) | undefined;

/** Opens the terminal and writes text at the prompt, without pressing Enter. */
export function writeAtPrompt(text: string): void {
  const line = text.trim();
  useUi.setState({ dock: "kubectl" });
  if (write === undefined) keepTyped(line);
  else write(line.replaceAll("\n", "\r"));
}

/** Registers the terminal. */
export const onWritten = (taker: (text: string) => void): void => void (write = taker);

/** Returns and clears the buffered text. */
export function takeTyped(): string {
  const text = typed;
  typed = "";
  return text;
}

/** Enters lines at the prompt. @returns whether they wait for a running command */
export function enterLines(given: readonly string[]): boolean {
  if (take !== undefined) return take(given);
  lines = [...lines, ...given];
  return false;
}

/** Registers the terminal and flushes the buffered lines. */
export function onLines(taker: Taker): void {
  take = taker;
  if (lines.length > 0) taker(lines);
  lines = [];
}
