/** Statically determines whether a pipeline's result can affect the rest of its script. */
import type { Command, Pipeline, Script } from "./script";
import { commandsOf, literal, wordsOf } from "./walk";

const NO_EFFECT: ReadonlySet<string> = new Set(["true", ":", "echo", "printf", "sleep"]);
const CHANGES_SHELL: ReadonlySet<string> = new Set(
  ". break cd continue eval exec exit export local read return set source wait".split(" "),
);

const nameOf = (command: Command): string =>
  (command.kind === "simple" && literal(command.words[0] ?? [])) || "";

const storesResult = (command: Command): boolean =>
  (command.kind === "simple" && command.words.length === 0) ||
  command.redirects.some((one) => "target" in one && literal(one.target) !== "/dev/null") ||
  wordsOf(command).some((word) => word.some(({ kind }) => kind === "command"));

const readsStatus = (command: Command): boolean =>
  (["exit", "return"].includes(nameOf(command)) && wordsOf(command).length === 1) ||
  wordsOf(command).some((word) =>
    word.some((part) => part.kind === "variable" && ["?", "PIPESTATUS"].includes(part.name)),
  );

/** True if the pipeline's output goes into a variable, a file or another command. */
export const capturesOutput = ({ commands }: Pipeline): boolean =>
  commands.length > 1 || commands.some(storesResult);

/** Whether the script behaves the same for any exit code of `script[index]`, as in `a || true` or `a; b`. */
export function ignoresResult(
  script: Script,
  index: number,
  functions: ReadonlyMap<string, unknown>,
): boolean {
  const next = script.findIndex(({ joint }, i) => i > index && joint === "always");
  const end = next < 0 ? script.length : next;
  const [pipeline, ...handlers] = script.slice(index, end);
  if (pipeline === undefined || pipeline.background) return false;
  const hasEffect = (command: Command): boolean =>
    storesResult(command) || CHANGES_SHELL.has(nameOf(command)) || functions.has(nameOf(command));
  if ([...commandsOf([pipeline, ...handlers])].some(hasEffect)) return false;
  if ([...commandsOf(handlers)].some((one) => one.kind === "simple" && !NO_EFFECT.has(nameOf(one))))
    return false;
  if (handlers.at(-1)?.joint === "or") return true;
  return next >= 0 && ![...commandsOf(script.slice(end, end + 1))].some(readsStatus);
}
