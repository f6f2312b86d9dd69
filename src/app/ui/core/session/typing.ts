/** Terminal input from elsewhere on the page, buffered until the terminal has loaded. */
import { setDock } from "../navigation/navigation";

let typed = "";
let lines: readonly string[] = [];
/** Accepts lines for the prompt. @returns whether they wait for a running command */
type LinesHandler = (lines: readonly string[]) => boolean;
let handleLines: LinesHandler | undefined;

export function bufferTyped(text: string): void {
  typed += text.replaceAll("\n", "\r");
}

/** A command for the prompt. It is not run while it contains one of the `placeholders`. */
export interface PromptCommand {
  readonly text: string;
  readonly placeholders: readonly string[];
  /** Asks the user to replace a placeholder. */
  readonly notice: (placeholder: string) => string;
}

let write: ((command: PromptCommand) => void) | undefined;
let unwritten: PromptCommand | undefined;

/** Opens the terminal and writes a command at the prompt, without pressing Enter. */
export function writeAtPrompt(command: PromptCommand): void {
  setDock("kubectl");
  if (write) write(command);
  else unwritten = command;
}

/** Registers the terminal and flushes the buffered command. */
export function onWritten(handler: (command: PromptCommand) => void): void {
  write = handler;
  if (unwritten) handler(unwritten);
}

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
