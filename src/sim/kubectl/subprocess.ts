/** Runs external programs for the few commands that need one. */
import type { Task } from "../kernel/task";
import type { ProgramIo } from "../userland/io";

/** What a command line writes; nothing where no shell has started this program. */
export function* outputOf(
  io: ProgramIo & { output?(line: string): Task<string> },
  line: string,
): Task<string> {
  return io.output === undefined ? "" : yield* io.output(line);
}
