/** System status tools: df, free, top. */
import { isBelow, resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { loadOf } from "../process/busy";
import { inColumns } from "../text/columns";
import { DISK_BYTES, diskSpaceOf } from "../../kernel/disk-space";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { unsupported } from "./inputs";
import { interfaceTools } from "./interfaces";
import { options } from "./options";
import { processTools } from "./processes";
import { ss } from "./sockets";

const KIB = 1024;
const UNITS = ["K", "M", "G", "T"];

/** Formats KiB as a human-readable size, such as `1.5G`. */
function human(kib: number): string {
  let [size, unit] = [kib, 0];
  while (size >= KIB && unit < UNITS.length - 1) [size, unit] = [size / KIB, unit + 1];
  return `${size < 10 && size > 0 && !Number.isInteger(size) ? size.toFixed(1) : Math.round(size)}${UNITS[unit]}`;
}

/** Returns the total size of a directory tree in KiB. */
function usedBelow(io: ShellIo, path: string): number {
  let bytes = 0;
  const open = [path === "/" ? "" : path];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop())
    for (const name of io.files.list(folder === "" ? "/" : folder) ?? []) {
      const inner = `${folder}/${name.replace(/\/$/, "")}`;
      if (name.endsWith("/")) {
        if (!/^\/(?:proc|sys)$/.test(inner)) open.push(inner);
      } else bytes += io.files.stat(inner)?.size ?? 0;
    }
  return Math.ceil(bytes / KIB);
}

function* df(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "hkTamP",
    values: "t",
    long: { "human-readable": "h", "print-type": "T" },
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const mounts = (io.files.read("/proc/mounts") ?? "/dev/vda1 / ext4 rw 0 0\n")
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([, , type]) => type !== undefined && type !== "proc" && type !== "sysfs");
  const wanted = opts.rest.map((name) => resolvePath(io.cwd, name));
  const holder = (path: string): string | undefined =>
    mounts
      .map(([, mount = ""]) => mount)
      .filter((mount) => isBelow(path, mount))
      .toSorted((a, b) => b.length - a.length)[0];
  const size = (kib: number): string => (opts.has("h") && kib > 0 ? human(kib) : String(kib));
  const rows = mounts
    .filter(([, mount = ""]) => wanted.length === 0 || wanted.some((path) => holder(path) === mount))
    .map(([device = "", mount = "", type = ""]) => {
      const { host } = io.process;
      const capacity = io.files.capacityAt?.(mount) ?? (type === "tmpfs" ? host.memoryBytes : DISK_BYTES);
      const all = Math.floor(capacity / KIB);
      const isMachines = device === "/dev/vda1" || device === "overlay";
      const used = isMachines ? all - diskSpaceOf.get()(host).available() / KIB : usedBelow(io, mount);
      return [
        device,
        ...(opts.has("T") ? [type] : []),
        size(all),
        size(used),
        size(all - used),
        `${Math.ceil((100 * used) / all)}%`,
        mount,
      ];
    });
  const units = opts.has("h") ? ["Size", "Used", "Avail"] : ["1K-blocks", "Used", "Available"];
  const head = ["Filesystem", ...(opts.has("T") ? ["Type"] : []), ...units, "Use%", "Mounted on"];
  io.out(inColumns([head, ...rows], 1, new Set([0, head.length - 1, ...(opts.has("T") ? [1] : [])])));
  return 0;
}

/** The machine's memory in KiB, even from inside a container. */
function memory({ process: { host } }: ShellIo): { readonly total: number; readonly used: number } {
  const used = [...host.processes.values()].reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  return { total: Math.floor(host.memoryBytes / KIB), used: Math.floor(used / KIB) };
}

function* free(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "hmgkbtw", long: { human: "h", mebi: "m", gibi: "g" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const { total, used } = memory(io);
  const by = opts.has("g") ? KIB * KIB : opts.has("m") ? KIB : opts.has("b") ? 1 / KIB : 1;
  const shown = (kib: number): string =>
    opts.has("h")
      ? `${human(kib)}${kib === 0 ? "" : "i"}`.replace("0Ki", "0B")
      : String(Math.floor(kib / by));
  const line = (title: string, numbers: readonly number[]): string =>
    `${title.padEnd(8)}${numbers.map((kib) => shown(kib).padStart(12)).join("")}\n`;
  const titles = ["total", "used", "free", "shared", "buff/cache", "available"].map((text) =>
    text.padStart(12),
  );
  io.out(`${" ".repeat(8)}${titles.join("")}\n`);
  io.out(line("Mem:", [total, used, total - used, 0, 0, total - used]) + line("Swap:", [0, 0, 0]));
  return 0;
}

function topHead(io: ShellIo): string {
  const { host } = io.process;
  const { processes, dialect } = io.place.system;
  const { total, used } = memory(io);
  const busy = [...host.processes.values()].reduce((sum, { cpuMilli }) => sum + cpuMilli, 0);
  const cpu = Math.min(100, (100 * busy) / host.cpuMilli);
  const [working, idle] = [cpu.toFixed(1), (100 - cpu).toFixed(1)];
  const mib = (kib: number): string => (kib / KIB).toFixed(1);
  return dialect.busybox
    ? `Mem: ${used}K used, ${total - used}K free\nCPU: ${working}% usr ${idle}% idle\n`
    : `Tasks: ${String(processes.length).padStart(3)} total\n%Cpu(s): ${working} us, ${idle} id\n` +
        `MiB Mem : ${mib(total)} total, ${mib(total - used)} free, ${mib(used)} used\n\n`;
}

function topRows(io: ShellIo): string {
  const { host } = io.process;
  const { processes, user, dialect } = io.place.system;
  // 100% is one CPU in procps, and all CPUs in BusyBox.
  const whole = dialect.busybox ? host.cpuMilli : 1000;
  const rows = processes
    .map((child) => [child, loadOf(child, io)] as const)
    .toSorted(([, a], [, b]) => b - a)
    .map(([{ pid, command, process, user: name = user.name || String(user.uid) }, load]) => [
      String(pid),
      name,
      ((100 * load) / whole).toFixed(1),
      ((100 * (process?.memoryBytes ?? 0)) / host.memoryBytes).toFixed(1),
      command,
    ]);
  return inColumns([["PID", "USER", "%CPU", "%MEM", "COMMAND"], ...rows], 1, new Set([1, 4]));
}

/** Prints the process list periodically, or once with `-b -n 1`. */
function* top(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "bHci", values: "ndpu" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const pause = Number(opts.value("d") ?? 3);
  for (let turn = 0; turn < Number(opts.value("n") ?? Infinity); turn++) {
    if (turn > 0) yield Math.max(SECOND / 10, Math.round(pause * SECOND) || 0);
    if (!opts.has("b") && io.isTerminal) io.out("\u001B[H\u001B[2J");
    io.out(topHead(io) + topRows(io));
  }
  return 0;
}

export const statusTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ...processTools,
  ["df", df],
  ["free", free],
  ["top", top],
  ...interfaceTools,
  ["ss", ss],
  ["netstat", ss],
]);
