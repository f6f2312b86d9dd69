/** Recovers full command lines, which timeline marks abbreviate. */
import type { HistoryEntry, MarkView } from "../../worker/protocol/protocol";
import { userActionText } from "../../i18n/views";

const MAX_LENGTH = 200;

export interface TypedLine {
  readonly at: number;
  readonly text: string;
}

/** An action's full text. For `ssh`, also the lines typed on the remote machine. */
export function linesOf(
  { at, deed: action, done }: MarkView,
  entries: readonly HistoryEntry[],
): readonly TypedLine[] {
  const own = entries[done]?.command;
  if (own?.type !== "shell") return [{ at, text: userActionText(action) }];
  const lines = [{ at, text: own.line.length > MAX_LENGTH ? `${own.line.slice(0, MAX_LENGTH)}…` : own.line }];
  if (!own.line.startsWith("ssh ")) return lines;
  for (const { at: when, command } of entries) {
    const input = command.type === "shell-input" && command.id === own.id ? command.input : undefined;
    // A single word may be a password.
    if (input?.kind === "text" && input.text.trim().includes(" ")) lines.push({ at: when, text: input.text });
  }
  return lines;
}
