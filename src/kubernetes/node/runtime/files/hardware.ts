import type { Host } from "../../../../machine/kernel/host";

/** The `/proc` files for a machine's memory and CPUs, by path. Containers see the same content. */
export function hardwareOf(host: Host): Readonly<Record<string, string>> {
  const free = [...host.processes.values()].reduce(
    (rest, { memoryBytes }) => rest - memoryBytes,
    host.memoryBytes,
  );
  const kib = (name: string, bytes: number): string =>
    `${name}:${String(Math.floor(bytes / 1024)).padStart(23 - name.length)} kB\n`;
  const memory = { MemTotal: host.memoryBytes, MemFree: free, MemAvailable: free, SwapTotal: 0, SwapFree: 0 };
  const processors = Array.from(
    { length: Math.ceil(host.cpuMilli / 1000) },
    (_, n) => `processor\t: ${n}\n\n`,
  );
  const amounts = Object.entries(memory).map(([name, bytes]) => kib(name, bytes));
  return {
    "/proc/meminfo": amounts.join(""),
    "/proc/cpuinfo": processors.join(""),
    "/proc/swaps": "Filename\tType\tSize\tUsed\tPriority\n",
  };
}
