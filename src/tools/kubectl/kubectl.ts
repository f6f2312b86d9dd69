/** The entry point of the simulated kubectl. */
import type { Task } from "../../machine/kernel/task";
import { MS, type Micros } from "../../machine/kernel/time";
import type { ProgramIo, WorkstationProgram } from "../../machine/userland/io";
import { fail, Failure, failureText, usageFailure } from "./cli/failure";
import { helpText } from "./cli/help";
import { commandPath, findCommand, parseCommandLine, requireFlags, type Parsed } from "./cli/parse";
import { goQuote } from "./cli/quote";
import { ROOT } from "./commands/table";
import { complete } from "./complete/complete";
import { withPreferences } from "./config/preferences";
import { Context } from "./context";

/**
 * Simulated startup time. Scripts rely on this delay for controllers to observe the previous command's changes. On the
 * workstation, network latency adds a similar delay.
 */
const START: Micros = 50 * MS;

/** The reported length of an argument, which may be a whole manifest. */
const MAX_ARG = 200;

export const kubectl: WorkstationProgram = function* (io: ProgramIo): Task<number> {
  if (io.process.host.kind !== "workstation") yield START;
  try {
    return yield* execute(io);
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    io.err(failureText(e));
    return e.code === 1 ? (findCommand(ROOT, io.args).path.at(-1)?.failureCode ?? 1) : e.code;
  }
};

function* execute(io: ProgramIo): Task<number> {
  const [first] = io.args;
  if (first === "__complete" || first === "__completeNoDesc") return yield* complete(ROOT, io);
  if (first === "help") {
    io.onKubectlEvent?.({ type: "start", command: first, args: [], isHelp: true });
    return help(io, io.args.slice(1));
  }
  const parsed = parseAndReport(io);
  const { command, path, flags } = parsed;
  if (flags.bool("help") || path.length === 1) {
    io.out(helpText(path));
    return 0;
  }
  if (command.run === undefined) return group(io, parsed);
  requireFlags(parsed);
  if (flags.has("record") && flags.changed("record"))
    io.err("Flag --record has been deprecated, --record will be removed in the future\n");
  const context = new Context(yield* withInputFile(io), parsed);
  const code = yield* command.run(context);
  if (flags.bool("warnings-as-errors") && context.warnings > 0) throw tooManyWarnings(context.warnings);
  return code;
}

/** Reports the start of the command, even if its arguments are invalid. */
function parseAndReport(io: ProgramIo): Parsed {
  let parsed: Parsed | undefined;
  try {
    return (parsed = parseCommandLine(ROOT, withPreferences(ROOT, io)));
  } finally {
    io.onKubectlEvent?.({
      type: "start",
      command: commandPath((parsed ?? findCommand(ROOT, io.args)).path.slice(1)),
      args: parsed ? [...parsed.args, ...parsed.flags.asArguments].map((arg) => arg.slice(0, MAX_ARG)) : [],
      isHelp: parsed?.flags.bool("help") ?? false,
    });
  }
}

const INPUT = "/dev/stdin";

/** Buffers stdin if an argument refers to it as a file. Arguments after `--` are ignored. */
function* withInputFile(io: ProgramIo): Task<ProgramIo> {
  const end = io.args.indexOf("--");
  const own = end < 0 ? io.args : io.args.slice(0, end);
  if (!own.some((arg) => arg.endsWith(INPUT))) return io;
  const text = yield* io.input.rest();
  const { files } = io;
  const withInput: typeof files = {
    read: (path) => (path === INPUT ? text : files.read(path)),
    content: (path) => (path === INPUT ? text : files.content(path)),
    put: (path, content) => files.put(path, content),
    write: (path, written) => files.write(path, written),
    remove: (path) => files.remove(path),
    list: (path) => files.list(path),
  };
  return { ...io, files: withInput };
}

function tooManyWarnings(count: number): Failure {
  return fail(`${count} warning${count === 1 ? "" : "s"} received`);
}

/** Handles a command group that is invoked without a valid subcommand. */
function group(io: ProgramIo, { command, path, args }: Parsed): number {
  const [unknown] = args;
  if (unknown !== undefined)
    throw usageFailure(commandPath(path), `unknown command ${goQuote(args.join(" "))}`);
  if (command.helpToStderr === true) io.err(helpText(path));
  else io.out(helpText(path));
  return command.helpIsSuccess === true ? 0 : 1;
}

function help(io: ProgramIo, words: readonly string[]): number {
  const { path, rest } = findCommand(ROOT, words);
  if (path.length === 1 && rest.length > 0) {
    io.err(`Unknown help topic [${rest.map((w) => `\`${w}\``).join(" ")}]\n`);
    io.err(helpText(path));
    return 0;
  }
  io.out(helpText(path));
  return 0;
}
