import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";
import type { Micros } from "../../kernel/time";
import type { ShellIo } from "../shell/shell-io";
import type { Child } from "./signals";
import type { System } from "../system";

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

/** Work that is under way, and the number of the program that does it. */
interface Load {
  readonly milli: number;
  readonly pid: () => number;
}

const loads = new WeakMap<Process, Set<Load>>();

/** The millicores that one of a system's programs takes now. A main one has all that no other there has. */
export function loadOf({ pid, process }: Child, io: ShellIo): number {
  const sum = (counts: (one: number) => boolean): number =>
    [...(loads.get(process ?? io.process) ?? [])].reduce(
      (all, one) => all + (counts(one.pid()) ? one.milli : 0),
      0,
    );
  if (process === undefined) return sum((one) => one === pid);
  const isPart = (one: number): boolean =>
    io.place.system.processes.some((other) => other.pid === one && other.process === undefined);
  return Math.max(0, process.cpuMilli - sum(isPart));
}

/** Work keeps one processor busy, or as much of one as a limit leaves. */
export const labourOf = (process: Process, system: Pick<System, "mostCpu">, pid = () => 0): Labour =>
  function* labour(time): Task {
    if (time <= 0) return;
    const milli = Math.max(0, Math.min(1000, (system.mostCpu?.() ?? Infinity) - process.cpuMilli));
    process.cpuMilli += milli;
    const load = { milli, pid };
    loads.set(process, (loads.get(process) ?? new Set()).add(load));
    try {
      yield time;
    } finally {
      loads.get(process)?.delete(load);
      process.cpuMilli = Math.max(0, process.cpuMilli - milli);
    }
  };
