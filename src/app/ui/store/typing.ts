/** Terminal input from elsewhere on the page, buffered until the terminal has loaded. */
import { setDock } from "./navigation";

let typed = "";
let lines: readonly string[] = [];
/** Accepts lines for the prompt. @returns whether they wait for a running command */
type LinesHandler = (lines: readonly string[]) => boolean;
let handleLines: LinesHandler | undefined;

export function bufferTyped(text: string): void {
  typed += text.replaceAll("\n", "\r");
}

let write: ((text: string) => void) | undefined;

/** Opens the terminal and writes text at the prompt, without pressing Enter. */
export function writeAtPrompt(text: string): void {
  const line = text.trim();
  setDock("kubectl");
  if (write === undefined) bufferTyped(line);
  else write(line.replaceAll("\n", "\r"));
}

/** Registers the terminal. */
export const onWritten = (handler: (text: string) => void): void => void (write = handler);

/** Returns and clears the buffered text. */
export function takeTyped(): string {
  const text = typed;
  typed = "";
  return text;
}

/** Enters lines at the prompt. @returns whether they wait for a running command */
export function enterLines(input: readonly string[]): boolean {
  if (handleLines !== undefined) return handleLines(input);
  lines = [...lines, ...input];
  return false;
}

/** Registers the terminal and flushes the buffered lines. */
export function onLines(handler: LinesHandler): void {
  handleLines = handler;
  if (lines.length > 0) handler(lines);
  lines = [];
}
