/** Runs external programs for the few commands that need one. */
import type { Task } from "../../machine/kernel/task";
import type { ProgramIo } from "../../machine/userland/io";

/** Runs a command line and returns its output, which is empty if kubectl was not started from a shell. */
export function* outputOf(
  io: ProgramIo & { output?(line: string): Task<string> },
  line: string,
): Task<string> {
  return io.output === undefined ? "" : yield* io.output(line);
}
