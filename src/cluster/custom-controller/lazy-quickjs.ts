import { Lazy } from "../../shared/lazy";
import type { Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import type { Micros } from "../../machine/kernel/time";

export type WasmImports = Record<string, Record<string, (...args: number[]) => number>>;

/** Instantiates the WebAssembly module of quickjs-wasi synchronously, and returns its exports. */
export const instantiateQuickJs = new Lazy<(imports: WasmImports) => unknown>("the JavaScript sandbox");

/** Throws if this source cannot run yet. Only the browser's worker provides it. */
export const sandboxCheck = new Lazy<(source: string, now: Micros) => void>("the check of users' code");

/** Lets the host stop the run before `source` starts. Always takes 1 µs, so a stop leaves no trace in the run. */
export function* awaitSandbox(process: Process, source: string): Task {
  const { kernel } = process;
  kernel.advanceChecks.push(() => {
    if (process.alive) sandboxCheck.ifLoaded?.(source, kernel.now);
  });
  yield 1;
}
