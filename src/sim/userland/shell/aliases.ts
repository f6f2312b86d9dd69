/** Aliases with quotes, variables, pipes or other aliases, which are parsed as a command line. */
import type { Task } from "../../kernel/task";
import type { SimpleCommand } from "../../shell/script";
import { devicesOf } from "../filesystem/devices";
import { expandWords } from "./expand";
import type { Interpreter } from "./interpreter";
import { quotedForShell } from "./printing";
import { redirect } from "./streams";
import { expandText } from "./values";

/** The name of such an alias, if a command begins with one. */
export function lineAlias({ state: { aliases } }: Interpreter, { words }: SimpleCommand): string | undefined {
  const [part, ...others] = words[0] ?? [];
  if (part?.kind !== "text" || part.quoted || others.length > 0) return undefined;
  const meant = aliases.get(part.text);
  if (meant === undefined) return undefined;
  const [first = ""] = meant.trim().split(" ");
  const isLine = /[^\w @%+=:,./-]|^\w+=/.test(meant) || (first !== part.text && aliases.has(first));
  return isLine ? part.text : undefined;
}

export function* runAlias(shell: Interpreter, name: string, command: SimpleCommand): Task<number> {
  const { state } = shell;
  const words = yield* expandWords(command.words.slice(1), shell.surroundings());
  const given: string[] = [];
  for (const { name: variable, value } of command.assignments)
    given.push(`${variable}=${quotedForShell(yield* expandText(value, shell.surroundings()))}`);
  const streams = yield* redirect(command.redirects, shell.streams, shell.surroundings(), devicesOf(shell));
  if ("trouble" in streams) return shell.reportError(streams.trouble, streams.what, streams.why);
  const meant = state.aliases.get(name) ?? "";
  // Within itself, its name is that of a program.
  state.aliases.delete(name);
  try {
    return yield* shell.with(streams).nested([...given, meant, ...words.map(quotedForShell)].join(" "));
  } finally {
    state.aliases.set(name, meant);
  }
}
