/** Programs that run another one: at a lower priority, in a session of its own, or one at a time. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { MS, SECOND } from "../../kernel/time";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options, type OptionRules } from "./options";

/** Nothing here has priorities, sessions or buffers: the command runs as ever. */
const passing = (rules: OptionRules): ShellProgram =>
  function* pass(io) {
    const given = options(io.args, { ...rules, strict: true });
    if (given.problem !== undefined) return unsupported(io, given.problem, 125);
    if (given.rest.length > 0) return yield* io.run(given.rest);
    return io.name === "nice" ? (io.out("0\n"), 0) : reportToolError(io, "missing operand", 125);
  };

/** Who holds the lock of a file, by the files of a system. Who has ended holds none. */
const locks = new WeakMap<object, Map<string, ShellIo>>();
const POLL = 100 * MS;

/** `flock -n /tmp/lock COMMAND` */
function* flock(io: ShellIo): Task<number> {
  const given = options(io.args, {
    flags: "nxe",
    values: "w",
    strict: true,
    long: { nonblock: "n", timeout: "w" },
  });
  const [name = "", ...command] = given.rest;
  // A descriptor's file is unknown, so treat its lock as free.
  if (given.problem === undefined && command.length === 0 && /^\d+$/.test(name)) return 0;
  if (given.problem !== undefined || command.length === 0)
    return unsupported(
      io,
      given.problem ?? "this one locks a file while a command runs: flock FILE COMMAND",
      64,
    );
  const path = resolvePath(io.cwd, name);
  const { files, process } = io;
  if (!files.isFile(path) && !files.isFolder(path)) files.write(path, "");
  const held = locks.get(files) ?? new Map<string, ShellIo>();
  locks.set(files, held);
  const end = process.now + (given.has("n") ? 0 : Number(given.value("w") ?? Infinity) * SECOND);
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
