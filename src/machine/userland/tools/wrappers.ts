/** Command wrappers such as nice, setsid and flock. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { MS, SECOND } from "../../kernel/time";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options, type OptionRules } from "./options";

/** Runs the command unchanged, because priorities, sessions and buffering are not simulated. */
const passing = (rules: OptionRules): ShellProgram =>
  function* pass(io) {
    const opts = options(io.args, { ...rules, strict: true });
    if (opts.problem !== undefined) return unsupported(io, opts.problem, 125);
    if (opts.rest.length > 0) return yield* io.run(opts.rest);
    return io.name === "nice" ? (io.out("0\n"), 0) : reportToolError(io, "missing operand", 125);
  };

/** Lock holders by filesystem and path. A lock is released when its holder exits. */
const locks = new WeakMap<object, Map<string, ShellIo>>();
const POLL = 100 * MS;

/** `flock -n /tmp/lock COMMAND` */
function* flock(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "nxe",
    values: "w",
    strict: true,
    long: { nonblock: "n", timeout: "w" },
  });
  const [name = "", ...command] = opts.rest;
  // A descriptor's file is unknown, so treat its lock as free.
  if (opts.problem === undefined && command.length === 0 && /^\d+$/.test(name)) return 0;
  if (opts.problem !== undefined || command.length === 0)
    return unsupported(
      io,
      opts.problem ?? "this one locks a file while a command runs: flock FILE COMMAND",
      64,
    );
  const path = resolvePath(io.cwd, name);
  const { files, process } = io;
  if (!files.isFile(path) && !files.isFolder(path)) files.write(path, "");
  const held = locks.get(files) ?? new Map<string, ShellIo>();
  locks.set(files, held);
  const end = process.now + (opts.has("n") ? 0 : Number(opts.value("w") ?? Infinity) * SECOND);
  const isHeld = (by: ShellIo | undefined): boolean =>
    by?.process.alive === true && by.child?.done.settled === false;
  for (; isHeld(held.get(path)); yield POLL) if (!(process.now < end)) return 1;
  held.set(path, io);
  return yield* command[0] === "-c" ? io.runLine(command[1] ?? "") : io.run(command);
}

export const wrappers: ReadonlyMap<string, ShellProgram> = new Map([
  ["flock", flock],
  ["ionice", passing({ flags: "t", values: "cn" })],
  ["nice", passing({ flags: "", values: "n", number: "n", long: { adjustment: "n" } })],
  ["setsid", passing({ flags: "w", long: { wait: "w" } })],
  ["stdbuf", passing({ flags: "", values: "ioe" })],
]);
