import process from "node:process";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** Wall time and this process's CPU time, including garbage collection. */
export interface Cost {
  readonly wallMs: number;
  readonly cpuMs: number;
}

export function measureCost(work: () => void): Cost {
  const cpu = process.cpuUsage();
  const began = performance.now();
  work();
  const wallMs = performance.now() - began;
  const { user, system } = process.cpuUsage(cpu);
  return { wallMs, cpuMs: (user + system) / 1000 };
}

/** Total CPU time of this process so far. */
export function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

let collect: (() => void) | undefined;

/** Heap usage after a full garbage collection. */
export function heapMb(): number {
  if (collect === undefined) {
    setFlagsFromString("--expose-gc");
    collect = runInNewContext("gc") as () => void;
  }
  collect();
  collect();
  return process.memoryUsage().heapUsed / 1024 / 1024;
}
