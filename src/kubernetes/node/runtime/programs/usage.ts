/** CPU and memory usage of a container's program. */
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND } from "../../../../machine/kernel/time";
import type { ContainerContext } from "../container-context";
import { containersOn } from "../shims";

/** A container's effective CPU limit in millicores. */
export function cpuOf({ container, sandbox, host }: ContainerContext): number {
  const limits = [container.resources.cpuLimit, sandbox.resources?.cpuLimit ?? 0].filter(
    (limit) => limit > 0,
  );
  return Math.min(host.cpuMilli, ...limits);
}

/** The CPU granted for a demand. A throttled container gets slightly less than its limit. */
export function shareOf(context: ContainerContext, wanted: number): number {
  const limit = cpuOf(context);
  return wanted > limit ? Math.floor(limit * 0.98) : wanted;
}

export type MemoryContext = Pick<ContainerContext, "host" | "sandbox" | "container" | "commandLine">;

/** Sets memory usage, and OOM-kills the process above the container, pod or host limit. */
export function takeMemory(process: Process, context: MemoryContext, bytes: number): void {
  process.memoryBytes = bytes;
  const limit = context.container.resources.memoryLimit;
  const overLimit = limit > 0 && bytes > limit;
  if (overLimit || podIsFull(context) || (limit === 0 && bytes > 64 * 1024 * 1024 && hostIsFull(process))) {
    const [name, size] = [context.commandLine.replace(/^\S*\/|:? .*/gs, ""), `${Math.ceil(bytes / 1024)}kB`];
    const text =
      `${overLimit || podIsFull(context) ? "Memory cgroup out" : "Out"} of memory: ` +
      `Killed process ${process.pid} (${name}) total-vm:${size}, anon-rss:${size}, file-rss:0kB`;
    process.host.journal.add({ at: process.now, unit: "kernel", pid: 0, text });
    process.exit(137, "OOMKilled");
  }
}

/** Adjusts memory usage by a signed amount. */
export function takeMore(process: Process, context: ContainerContext, bytes: number): void {
  if (process.alive) takeMemory(process, context, Math.max(0, process.memoryBytes + bytes));
}

export function* leakMemory(process: Process, context: MemoryContext, bytesPerSecond: number): Task {
  for (;;) {
    yield 1 * SECOND;
    takeMemory(process, context, process.memoryBytes + bytesPerSecond);
  }
}

function podIsFull({ sandbox, host }: MemoryContext): boolean {
  const limit = sandbox.resources?.memoryLimit ?? 0;
  if (limit === 0) return false;
  let total = 0;
  for (const { sandbox: of, process } of containersOn(host)) {
    if (of.config === sandbox) total += process?.memoryBytes ?? 0;
  }
  return total > limit;
}

function hostIsFull(process: Process): boolean {
  let total = 0;
  for (const p of process.host.processes.values()) total += p.memoryBytes;
  return total > process.host.memoryBytes;
}
