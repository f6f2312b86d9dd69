/** The `Static` policy: reserves memory for Guaranteed pods on the single NUMA node, recorded in a state file. */
import { FNV_START, mixText } from "../../../shared/encoding/hash";
import { readJson } from "../../../shared/data/read-json";
import { at, isRecord, recordsIn, textIn } from "../../../shared/data/record";
import { formatBytes, quantityProblem, value } from "../../api/notation/quantity";
import { qosClass } from "../../api/objects/qos";
import type { Container, Pod } from "../../api/types";
import type { Host } from "../../../machine/kernel/host";
import { commandFailed, MEMORY_STATE, type FatalLogEntry } from "./extras";
import type { KubeletOptions } from "./options";
import { NOTHING_RESERVED } from "./reserved";

/** Memory blocks by pod UID and container. */
type Entries = Readonly<Record<string, unknown>>;

const recordOf = (input: unknown): Entries => (isRecord(input) ? input : {});

function stateOn({ disk }: Host): {
  readonly policy: string;
  readonly kept: number;
  readonly entries: Entries;
} {
  const content = disk.read(MEMORY_STATE);
  const state = typeof content === "string" ? readJson(content) : { policyName: "None" };
  return {
    policy: textIn(state, "policyName"),
    kept: Number(at(state, "machineState.0.memoryMap.memory.systemReserved") ?? 0),
    entries: recordOf(at(state, "entries")),
  };
}

function keep(host: Host, policyName: string, systemReserved: number, entries: Entries): void {
  const blocks = Object.values(entries).flatMap((pod) => Object.values(recordOf(pod)).flatMap(recordsIn));
  const reserved = blocks.reduce((sum, { size }) => sum + Number(size), 0);
  const allocatable = host.memoryBytes - systemReserved;
  const memory = {
    total: host.memoryBytes,
    systemReserved,
    allocatable,
    reserved,
    free: allocatable - reserved,
  };
  const node = { numberOfAssignments: blocks.length, memoryMap: { memory }, cells: [0] };
  const machineState = policyName === "None" ? {} : { 0: node };
  const state = { policyName, machineState, ...(blocks.length > 0 && { entries }) };
  host.disk.write(
    MEMORY_STATE,
    JSON.stringify({ ...state, checksum: mixText(FNV_START, JSON.stringify(state)) >>> 0 }),
  );
}

/** Sums `reservedMemory`, or returns an error. The sum must equal the node's total memory reservation. */
function reservedMemory({ written, reserved = NOTHING_RESERVED }: KubeletOptions): number | string {
  let sum = 0;
  for (const { numaNode = 0, limits } of recordsIn(written?.["reservedMemory"])) {
    if (numaNode !== 0)
      return (
        `the reserved memory configuration references a NUMA node ${Number(numaNode)} ` +
        "that does not exist on this machine"
      );
    const quantity = at(limits, "memory") ?? 0;
    const amount = typeof quantity === "number" ? String(quantity) : textIn(limits, "memory");
    const problem = quantityProblem(amount);
    if (problem !== undefined) return problem;
    sum += value(amount);
  }
  const due = reserved.memoryBytes + reserved.freeMemory;
  if (sum === due) return sum > 0 ? sum : "[memorymanager] you should specify the system reserved memory";
  return (
    `the total amount "${formatBytes(sum)}" of type "memory" is not equal to the value "${formatBytes(due)}" ` +
    "determined by Node Allocatable feature"
  );
}

/** Runs at kubelet startup. Returns a fatal log entry on failure. */
export function startMemoryManager(host: Host, options: KubeletOptions): FatalLogEntry | undefined {
  const policy = textIn(options.written, "memoryManagerPolicy") || "None";
  const kept =
    policy === "Static" ? reservedMemory(options) : policy === "None" ? 0 : `unknown policy: "${policy}"`;
  if (typeof kept === "string") return commandFailed(`failed to run Kubelet: ${kept}`);
  if (host.disk.read(MEMORY_STATE) === undefined) keep(host, policy, kept, {});
  const state = stateOn(host);
  if (state.policy === policy && state.kept === kept) return undefined;
  const why =
    state.policy === policy
      ? "[memorymanager] the expected machine state is different from the real one"
      : `could not restore state from checkpoint: [memorymanager] configured policy "${policy}" differs from state ` +
        `checkpoint policy "${state.policy}", please drain this node and delete the memory manager checkpoint file ` +
        `"${MEMORY_STATE}" before restarting Kubelet`;
  return ["kubelet.go:1643", "Failed to start ContainerManager", `start memory manager error: ${why}`];
}

/** Assigns memory before a container is created. It is released when the sandbox stops. */
export function takeMemory(host: Host, pod: Pod, { name, resources }: Container): void {
  const { policy, kept, entries } = stateOn(host);
  const isApp = pod.spec.containers.some((one) => one.name === name);
  if (policy !== "Static" || !isApp || qosClass(pod.spec) !== "Guaranteed") return;
  const block = { numaAffinity: [0], type: "memory", size: value(resources?.requests?.["memory"] ?? "0") };
  const { uid } = pod.metadata;
  keep(host, policy, kept, { ...entries, [uid]: { ...recordOf(entries[uid]), [name]: [block] } });
}

export function freeMemory(host: Host, podUid: string): void {
  const { policy, kept, entries } = stateOn(host);
  const { [podUid]: own, ...others } = entries;
  if (own !== undefined) keep(host, policy, kept, others);
}
