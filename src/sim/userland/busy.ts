import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { Micros } from "../kernel/time";
import type { System } from "./system";

/** Lets time pass in which somebody works. */
export type Labour = (time: Micros) => Task;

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
