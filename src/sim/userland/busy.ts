import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { Micros } from "../kernel/time";
import type { System } from "./system";

/** Lets time pass in which somebody works. */
export type Labour = (time: Micros) => Task;

/** What a program takes of its machine. */
export interface Means {
  readonly labour: Labour;
  /** Takes more memory, or gives some back; the kernel may end it for that. Undefined: nobody counts. */
  readonly hold: ((bytes: number) => void) | undefined;
}

export const meansOf = (process: Process, system: System): Means => ({
  labour: labourOf(process, system),
  hold: system.hold,
});

/** Work keeps one processor busy, or as much of one as a limit leaves. */
export const labourOf = (process: Process, system: Pick<System, "mostCpu">): Labour =>
  function* labour(time): Task {
    if (time <= 0) return;
    const milli = Math.max(0, Math.min(1000, (system.mostCpu?.() ?? Infinity) - process.cpuMilli));
    process.cpuMilli += milli;
    try {
      yield time;
    } finally {
      process.cpuMilli = Math.max(0, process.cpuMilli - milli);
    }
  };
