/** Injects random partial failures into machines. */
import type { FaultCommand, FaultName } from "../../../shared/contracts/faults";
import { FAULT_NAMES, FAULT_TARGETS, VERY_SLOW_DISK } from "../../../shared/contracts/faults";
import type { Cluster } from "../../../cluster/cluster";
import { FAULT_DEFINITIONS } from "../../../cluster/faults/plan-fault";
import { injectedLeaks } from "../../../cluster/faults/planner";
import type { Host } from "../../../machine/kernel/host";
import type { Rng } from "../../../machine/kernel/rng";
import { machinesOf } from "./actions";

/** Process freezes get extra weight, because processes are the most numerous targets. */
const FAULTS: readonly FaultName[] = [...FAULT_NAMES, "process-frozen", "process-frozen"];

function targetOf(fault: FaultName, host: Host, cluster: Cluster, rng: Rng): string {
  switch (FAULT_TARGETS[fault]) {
    case "process":
      return `${host.name}/${rng.pick(["kubelet", "containerd", ...host.processes.keys()])}`;
    case "machine":
      return host.name;
    case "master":
      return rng.pick(machinesOf(cluster).filter(({ kind }) => kind === "master")).name;
    case "zone":
      return cluster.machines.zoneOf(host.name);
    case "nothing":
      return "";
  }
}

/** Returns the commands that revert all faults, whether injected or spontaneous. */
export function waysBack({ history, kernel }: Cluster): FaultCommand[] {
  const made = history.entries.flatMap(({ command }) => (command.type === "fault" ? command : []));
  const all = new Map([...made, ...kernel.faults.active].map((one) => [`${one.fault} ${one.target}`, one]));
  return [...all.values()].map(({ fault, target }) => ({ type: "fault", fault, target, on: false }));
}

/** Injects or reverts a random fault. Rejected commands are ignored. */
export function injectFault(cluster: Cluster, rng: Rng): void {
  const host = rng.pick(machinesOf(cluster));
  const back = waysBack(cluster);
  if (back.length > 0 && rng.below(3) === 0) cluster.apply(rng.pick(back));
  else if (rng.below(FAULTS.length) === 0)
    cluster.apply({ type: "slow-disk", host: host.name, factor: VERY_SLOW_DISK });
  else {
    const fault = rng.pick(FAULTS);
    const { sampleSeconds } = FAULT_DEFINITIONS[fault];
    const skew = sampleSeconds && { seconds: rng.pick(sampleSeconds) };
    cluster.apply({ type: "fault", fault, target: targetOf(fault, host, cluster, rng), on: true, ...skew });
  }
}

/** Starts a leak in a random pod. A pod without a running container rejects it. */
export function leakRandomly(cluster: Cluster, rng: Rng): void {
  const pods = [...cluster.recorded.pods.values()];
  if (pods.length === 0) return;
  const { namespace, name } = rng.pick(pods).metadata;
  cluster.apply({ type: "leak-memory", namespace, pod: name });
}

/** Restarts the processes that still leak. */
export function endLeaks(cluster: Cluster): void {
  for (const { alive, host, name } of injectedLeaks.get(cluster.kernel)?.keys() ?? [])
    if (alive) cluster.apply({ type: "crash-process", host: host.name, process: name });
}
