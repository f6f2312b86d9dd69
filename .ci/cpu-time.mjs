// @ts-check
/** Measures the CPU time of a child process and its descendants. Node has no API for it, so this needs Linux. */
import { existsSync, readdirSync, readFileSync } from "node:fs";

/** USER_HZ, the unit of /proc. */
const TICKS_PER_SECOND = 100;
const SAMPLE_MS = 1000;

/** @param {string} pid @returns {{ parent: string, own: number, children: number } | undefined} */
function statOf(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    // The second field is the program's name, which may contain spaces. The numbers are those of proc_pid_stat(5).
    const fields = ["", "", "", ...stat.slice(stat.lastIndexOf(")") + 2).split(" ")];
    const sumFrom = (/** @type {number} */ at) => Number(fields[at]) + Number(fields[at + 1]);
    return { parent: fields[4] ?? "", own: sumFrom(14), children: sumFrom(16) };
  } catch {
    return undefined;
  }
}

let reapedTicks = 0;

/**
 * The kernel's total for a child omits the descendants that nobody waited for, such as Chromium's renderers. Samples
 * omit short processes. The larger figure is therefore the closer one.
 * @param {import("node:child_process").ChildProcess} child @returns {() => number | undefined} seconds, after its exit
 */
export function measureCpu(child) {
  if (!existsSync("/proc/self/stat")) return () => undefined;
  const sampled = new Map([[String(child.pid), 0]]);
  const timer = setInterval(() => {
    for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
      const stat = statOf(pid);
      if (stat && (sampled.has(pid) || sampled.has(stat.parent))) sampled.set(pid, stat.own);
    }
  }, SAMPLE_MS).unref();
  let reaped = 0;
  child.on("exit", () => {
    clearInterval(timer);
    reaped = (statOf("self")?.children ?? 0) - reapedTicks;
    reapedTicks += reaped;
  });
  return () =>
    Math.max(
      reaped,
      [...sampled.values()].reduce((sum, ticks) => sum + ticks),
    ) / TICKS_PER_SECOND;
}
