/** Aliases with quotes, variables, pipes or other aliases, which are parsed as a command line. */
import type { Task } from "../../kernel/task";
import type { SimpleCommand } from "../../shell/script";
import { devicesOf } from "../filesystem/devices";
import { expandWords } from "./expand";
import type { Interpreter } from "./interpreter";
import { quotedForShell } from "./printing";
import { redirect } from "./streams";
import { expandText } from "./values";

/** Returns the alias name if the command starts with an alias that needs parsing. */
export function lineAlias({ state: { aliases } }: Interpreter, { words }: SimpleCommand): string | undefined {
  const [part, ...others] = words[0] ?? [];
  if (part?.kind !== "text" || part.quoted || others.length > 0) return undefined;
  const expansion = aliases.get(part.text);
  if (expansion === undefined) return undefined;
  const [first = ""] = expansion.trim().split(" ");
  const isLine = /[^\w @%+=:,./-]|^\w+=/.test(expansion) || (first !== part.text && aliases.has(first));
  return isLine ? part.text : undefined;
}

export function* runAlias(shell: Interpreter, name: string, command: SimpleCommand): Task<number> {
  const { state } = shell;
  const words = yield* expandWords(command.words.slice(1), shell.surroundings());
  const envPrefix: string[] = [];
  for (const { name: variable, value } of command.assignments)
    envPrefix.push(`${variable}=${quotedForShell(yield* expandText(value, shell.surroundings()))}`);
  const streams = yield* redirect(command.redirects, shell.streams, shell.surroundings(), devicesOf(shell));
  if ("errorKind" in streams) return shell.reportError(streams.errorKind, streams.what, streams.why);
  const expansion = state.aliases.get(name) ?? "";
  // Prevent recursive expansion of the alias.
  state.aliases.delete(name);
  try {
    return yield* shell
      .with(streams)
      .nested([...envPrefix, expansion, ...words.map(quotedForShell)].join(" "));
  } finally {
    state.aliases.set(name, expansion);
  }
}
