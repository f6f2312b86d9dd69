import type { Task } from "../kernel/task";
import type { ShellIo } from "./shell-io";

/** Keeps one processor busy for as long as some work goes on, or as much of one as a limit leaves. */
export function* keepBusy({ process, place }: ShellIo, work: Task<number>): Task<number> {
  const milli = Math.max(0, Math.min(1000, (place.system.mostCpu?.() ?? Infinity) - process.cpuMilli));
  process.cpuMilli += milli;
  try {
    return yield* work;
  } finally {
    process.cpuMilli -= milli;
  }
}
