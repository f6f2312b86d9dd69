/** Lists actions and command lines in full. Timeline marks abbreviate them, and omit most reads. */
import { hideSecretsInCommandLine } from "../../../../../shared/secrets/in-command-line";
import type { HistoryEntry, MarkView } from "../../../../worker/protocol/protocol";
import { userActionText } from "../../../../i18n/views";

const MAX_LENGTH = 200;

export interface TypedLine {
  readonly at: number;
  readonly text: string;
}

interface Input extends TypedLine {
  readonly isCommand?: boolean | undefined;
}

function shown({ at, text: typed }: TypedLine): TypedLine {
  const text = hideSecretsInCommandLine(typed);
  return { at, text: text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text };
}

const inputsOf = (id: string, entries: readonly HistoryEntry[]): readonly Input[] =>
  entries.flatMap(({ at, command }) =>
    command.type === "shell-input" && command.id === id && command.input.kind === "text"
      ? { ...command.input, at }
      : [],
  );

/** Input that a command leaves unread runs next at the outer prompt, where it has its own entries. */
function withoutUnread(inputs: readonly Input[], later: readonly HistoryEntry[]): readonly Input[] {
  const next = later.flatMap(({ command }) =>
    command.type === "shell" && !command.hidden ? command.line : [],
  );
  const first = inputs.findIndex((_, from) =>
    inputs.slice(from).every(({ text, isCommand }, i) => isCommand === undefined && text === next[i]),
  );
  return first < 0 ? inputs : inputs.slice(0, first);
}

/** A command line, and the commands for a shell inside it, as in `ssh` or `kubectl exec -it`. */
export function shellLinesOf(entry: HistoryEntry, entries: readonly HistoryEntry[]): readonly TypedLine[] {
  const { at, command } = entry;
  if (command.type !== "shell" || command.hidden) return [];
  const later = entries.slice(entries.indexOf(entry) + 1);
  const inputs = inputsOf(command.id, later).filter(({ text }) => text.trim() !== "");
  // All lines for `ssh` may have been typed ahead.
  const hasShell = command.line.startsWith("ssh ") || inputs.some(({ isCommand }) => isCommand);
  const inner = hasShell ? withoutUnread(inputs, later).filter(({ isCommand }) => isCommand !== false) : [];
  return command.line.trim() === "" ? [] : [{ at, text: command.line }, ...inner].map(shown);
}

/** The actions of `marks`, and the command lines among `entries` of the history, in order. */
export function linesOf(
  marks: readonly MarkView[],
  history: readonly HistoryEntry[],
  entries: readonly number[] = [],
): readonly TypedLine[] {
  const included = new Set(entries);
  const actions = new Map(marks.map(({ done, deed: action }) => [done, action]));
  return history.flatMap((entry, index) => {
    const action = actions.get(index);
    if (action && entry.command.type !== "shell") return { at: entry.at, text: userActionText(action) };
    return action || included.has(index) ? shellLinesOf(entry, history) : [];
  });
}
