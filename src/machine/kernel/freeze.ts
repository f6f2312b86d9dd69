/** Freezes and resumes processes and machines. A process runs when neither it nor its machine is frozen. */
import { Freezer } from "./freezer";
import type { Host } from "./host";
import type { Process } from "./process";

/** Processes that received SIGSTOP. */
const stopped = new WeakSet<Process>();
/** CPU usage to restore on resume. */
const cpuBeforeFreeze = new WeakMap<Process, number>();

function syncFrozenState(process: Process): void {
  const { kernel, freezer, frozen } = process;
  if (stopped.has(process) || process.host.frozen) {
    if (!frozen) cpuBeforeFreeze.set(process, process.cpuMilli);
    process.cpuMilli = 0;
    process.freezer ??= new Freezer(kernel);
    process.freezer.freeze(process.activeThreads, process.connections);
    process.freezer.onEnd = () => kernel.faults.note("process-frozen", process.id, false);
  } else if (frozen) {
    process.cpuMilli += cpuBeforeFreeze.get(process) ?? 0;
    freezer?.thaw(() => (process.freezer = undefined));
  }
  for (const connection of process.connections) connection.pathChanged();
  process.changed();
}

/** Sends SIGSTOP or SIGCONT to a process. If `isFault` is true, the freeze is recorded as a cluster fault. */
export function freezeProcess(process: Process, on: boolean, isFault = true): void {
  if (!process.alive || stopped.has(process) === on) return;
  if (on) stopped.add(process);
  else stopped.delete(process);
  if (isFault) process.kernel.faults.note("process-frozen", process.id, on);
  syncFrozenState(process);
}

/** Freezes or resumes a host, including its network, like pausing a virtual machine. */
export function freezeHost(host: Host, on: boolean): void {
  if (!host.powered || host.frozen === on) return;
  const { kernel, name, freezer } = host;
  kernel.faults.note("machine-frozen", name, on);
  host.freezer = on ? new Freezer(kernel) : undefined;
  if (host.freezer) host.freezer.onEnd = () => kernel.faults.note("machine-frozen", name, false);
  for (const process of host.processes.values()) syncFrozenState(process);
  freezer?.thaw();
  kernel.network.hostChanged(host);
}
