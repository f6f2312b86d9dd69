/** `lsof -i :6443`: shows the processes that listen on local ports. */
import { baseName } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";

const PORTS = 65_535;

export function* lsof(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "nPta", optional: "i", values: "spc" });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  if (!opts.has("i")) {
    io.err("lsof: Kubarium lists only sockets, not open files\n");
    if (opts.rest.length > 0) return 1;
  }
  const addressFilter = opts.value("i") || opts.rest[0] || "";
  const [, first = "1", last = first] = /:(\d+)(?:-(\d+))?$/.exec(addressFilter) ?? [
    undefined,
    "1",
    String(PORTS),
  ];
  const { host } = io.process;
  const { address, user, machine, processes } = io.place.system;
  const rows: string[] = [];
  const pids = new Set<number>();
  for (let port = Number(first); port <= Math.min(Number(last), PORTS); port++) {
    const { process, ips = [address] } = host.listener(address, port) ?? {};
    if (process === undefined) continue;
    const line = process.commandLine?.() || process.name;
    // A container sees only the processes in its PID namespace.
    const pid = machine === undefined ? process.pid : processes.find((one) => one.command === line)?.pid;
    if (pid === undefined) continue;
    if ((opts.value("p") ?? String(pid)) !== String(pid)) continue;
    const command = baseName(line.split(/:? /)[0] ?? "").slice(0, 9);
    if (!command.startsWith(opts.value("c") ?? "")) continue;
    pids.add(pid);
    const who = `${command.padEnd(9)} ${String(pid).padStart(7)} ${user.name.padStart(4)}`;
    for (const ip of new Set(ips)) rows.push(`${who}  IPv4  TCP ${ip}:${port} (LISTEN)\n`);
  }
  if (opts.has("t")) for (const pid of pids) io.out(`${pid}\n`);
  else if (rows.length > 0) io.out(`${"COMMAND".padEnd(9)}     PID USER  TYPE NODE NAME\n${rows.join("")}`);
  return rows.length > 0 ? 0 : 1;
}
