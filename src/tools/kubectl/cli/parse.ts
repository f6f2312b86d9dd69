/** Parses a command line as cobra and pflag do: resolves the command, then its flags and arguments. */
import { normalize, scanFlags } from "../../../shared/programs/pflag";
import type { Command, Flag } from "./command";
import { Failure, fail, usageFailure } from "./failure";
import { FlagValues } from "./flags";
import { goQuote } from "./quote";
import { suggestionsText } from "./suggest";

/** `--help` is a valid flag, not a usage error. */
export const HELP: Flag = { name: "help", short: "h", type: "bool", help: "Shows help for the command." };

export interface Parsed {
  /** The command chain from the root to the invoked subcommand. */
  readonly path: readonly Command[];
  readonly command: Command;
  readonly flags: FlagValues;
  readonly args: readonly string[];
  /** The number of arguments before `--`, or undefined if there is no `--`. */
  readonly argsBeforeDash: number | undefined;
}

/** `--record` stores the command line in an annotation on the object. */
const RECORD: Flag = {
  name: "record",
  type: "bool",
  help: "Record the command in an annotation.",
  hidden: true,
};

/** Returns the full command name, such as `kubectl config view`. */
export function commandPath(path: readonly Command[]): string {
  return path.map((c) => c.name).join(" ");
}

/** Returns a command's local flags and the inherited persistent flags that they do not shadow. */
export function flagsOf(path: readonly Command[]): readonly Flag[] {
  const own = path.at(-1)?.flags ?? [];
  const hidden = new Set(own.map((flag) => flag.name));
  const above = path.flatMap((c) => c.persistentFlags ?? []).filter((flag) => !hidden.has(flag.name));
  return [...own, ...above, ...(path.at(-1)?.records === true ? [RECORD] : []), HELP];
}

export function subcommand(command: Command, name: string): Command | undefined {
  return command.commands?.find((c) => c.name === name || (c.aliases ?? []).includes(name));
}

/** Resolves the subcommand and returns it with the remaining arguments (cobra Command.Find). */
export function findCommand(root: Command, args: readonly string[]): { path: Command[]; rest: string[] } {
  const path = [root];
  let rest = [...args];
  for (;;) {
    const command = path.at(-1) as Command;
    const word = words(rest, flagsOf(path))[0];
    const next = word === undefined ? undefined : subcommand(command, word);
    if (next === undefined) return { path, rest };
    rest = withoutFirst(rest, word as string, flagsOf(path));
    path.push(next);
  }
}

/** Whether the flag consumes the next argument as its value. */
function takesNext(word: string, flags: readonly Flag[]): boolean {
  if (word.includes("=") || !word.startsWith("-") || word === "-") return false;
  if (!word.startsWith("--") && word.length !== 2) return false;
  const name = word.startsWith("--") ? normalize(word.slice(2)) : word.slice(1);
  const flag = flags.find((f) => (word.startsWith("--") ? f.name === name : f.short === name));
  return flag === undefined || bareValue(flag) === undefined;
}

function words(args: readonly string[], flags: readonly Flag[]): string[] {
  const found: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] as string;
    if (word === "--") break;
    if (takesNext(word, flags)) {
      if (args.length - i - 1 <= 1) break;
      i++;
    } else if (word !== "" && !word.startsWith("-")) found.push(word);
  }
  return found;
}

function withoutFirst(args: readonly string[], word: string, flags: readonly Flag[]): string[] {
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string;
    if (arg === "--") break;
    if (takesNext(arg, flags)) i++;
    else if (arg === word) return args.toSpliced(i, 1);
  }
  return [...args];
}

/** Parses a full command line. @throws Failure with cobra's error message */
export function parseCommandLine(root: Command, args: readonly string[]): Parsed {
  const { path, rest } = findCommand(root, args);
  if (path.length === 1) {
    const unknown = words(rest, flagsOf(path))[0];
    if (unknown !== undefined) throw unknownCommand(root, unknown, args[0] as string);
  }
  return parseFlags(path, rest);
}

/** Parses a command's flags and arguments. @throws Failure with pflag's error message */
export function parseFlags(path: readonly Command[], rest: readonly string[]): Parsed {
  const command = path.at(-1) as Command;
  const flags = new FlagValues(flagsOf(path));
  try {
    const found = scanFlags(rest, {
      known: flags.known,
      stopsAtFirstArgument: command.stopsAtFirstArgument === true,
      bareValue,
      set: (flag, text) => flags.set(flag, text),
      refuse(problem) {
        throw fail(problem);
      },
    });
    return { path, command, flags, ...found };
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    if (command.failureCode !== undefined) throw usageFailure(commandPath(path), e.message);
    throw fail(`${e.message}\nSee '${commandPath(path)} --help' for usage.`);
  }
}

function unknownCommand(root: Command, name: string, first: string): Failure {
  if (first.startsWith("-")) {
    const message = `Error: flags cannot be placed before plugin name: ${first}`;
    return new Failure({ type: "bare", message });
  }
  return fail(`unknown command ${goQuote(name)} for ${goQuote(root.name)}${suggestionsText(root, name)}`);
}

/** Returns the flag's implicit value, or undefined if it requires a value. */
function bareValue(flag: Flag): string | undefined {
  return flag.bare ?? (flag.type === "bool" ? "true" : undefined);
}

/** @throws Failure if a required flag is missing */
export function requireFlags(parsed: Parsed): void {
  const missing = parsed.flags.known.filter((f) => f.required === true && !parsed.flags.changed(f.name));
  if (missing.length === 0) return;
  throw fail(`required flag(s) ${missing.map((f) => `"${f.name}"`).join(", ")} not set`);
}
