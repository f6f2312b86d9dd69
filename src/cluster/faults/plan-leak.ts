/** Injects a memory leak into containers. Limits, the node's OOM killer and the kubelet's evictions end it. */
import { LEAK_MIB_PER_SECOND, type LeakCommand } from "../../shared/contracts/faults";
import { err, ok } from "../../shared/result";
import type { Process } from "../../machine/kernel/process";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { podObserverOf } from "../../kubernetes/node/runtime/cri/pod-observer";
import { leakMemory, type MemoryContext } from "../../kubernetes/node/runtime/programs/usage";
import { containersOn, type ContainerShim } from "../../kubernetes/node/runtime/shims";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";
import { injectedLeaks } from "./planner";

const BYTES_PER_SECOND = LEAK_MIB_PER_SECOND * 1024 * 1024;

/** When the process exceeds its limit or fills its node, if nothing else changes. */
function expectedEnd({ host, memoryBytes, now }: Process, { container, sandbox }: MemoryContext): Micros {
  const used = [...host.processes.values()].reduce((sum, process) => sum + process.memoryBytes, 0);
  const limit = container.resources.memoryLimit || sandbox.resources?.memoryLimit || Infinity;
  const available = Math.min(limit - memoryBytes, host.memoryBytes - used);
  return now + (Math.floor(available / BYTES_PER_SECOND) + 1) * SECOND;
}

function startLeak(process: Process, shim: ContainerShim, leaks: Map<Process, Micros>): void {
  const context: MemoryContext = {
    host: process.host,
    sandbox: shim.sandbox.config,
    // A resize replaces the config.
    get container() {
      return shim.config;
    },
    commandLine: process.commandLine?.() ?? process.name,
  };
  leaks.set(process, expectedEnd(process, context));
  podObserverOf(process)?.record(context.sandbox.podUid, shim.config.name, { kind: "leak" });
  process.spawn("leak", leakMemory(process, context, BYTES_PER_SECOND));
}

export function planLeak(cluster: Cluster, { namespace, pod, container }: LeakCommand): Plan {
  const processes = cluster.containerProcesses(namespace, pod, container);
  if (processes.length === 0) return err(`${namespace}/${pod} has no running container`);
  const leaks = new Map([...(injectedLeaks.get(cluster.kernel) ?? [])].filter(([{ alive }]) => alive));
  const targets = processes.filter((process) => !leaks.has(process));
  if (targets.length === 0) return err(`${namespace}/${pod} already leaks memory`);
  return ok(() => {
    injectedLeaks.set(cluster.kernel, leaks);
    for (const process of targets)
      for (const shim of containersOn(process.host))
        if (shim.process === process) startLeak(process, shim, leaks);
  });
}
