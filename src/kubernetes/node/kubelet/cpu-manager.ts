/** The `static` policy: containers of Guaranteed pods that request whole CPUs get exclusive use of them. */
import { mixText, FNV_START } from "../../../shared/encoding/hash";
import { milliValue } from "../../api/notation/quantity";
import type { Container, Pod } from "../../api/types";
import { qosClass } from "../../api/objects/qos";
import type { Host } from "../../../machine/kernel/host";
import { allCpus, CPU_STATE, cpuList, cpusIn, cpuState, type CpuEntries } from "../runtime/cri/cpu-state";

/** Stores the reserved CPUs, which are never assigned exclusively. */
const RESERVED = "kubelet/reserved-cpus";

function keep(host: Host, policyName: string, entries: CpuEntries): void {
  const taken = cpusIn(host, Object.values(entries).flatMap(Object.values).join(","));
  const defaultCpuSet =
    policyName === "none" ? "" : cpuList(allCpus(host).filter((cpu) => !taken.includes(cpu)));
  const state = { policyName, defaultCpuSet, ...(taken.length > 0 && { entries }) };
  host.disk.write(
    CPU_STATE,
    JSON.stringify({ ...state, checksum: mixText(FNV_START, JSON.stringify(state)) >>> 0 }),
  );
}

/** Runs at kubelet startup. Returns an error message on failure. */
export function startCpuManager(host: Host, policy: string, reserved: readonly number[]): string | undefined {
  if (policy !== "none" && policy !== "static") return `failed to run Kubelet: unknown policy: "${policy}"`;
  if (policy === "static" && reserved.length === 0)
    return "failed to run Kubelet: [cpumanager] unable to determine reserved CPU resources for static policy";
  const state = cpuState(host);
  if (state !== undefined && state.policy !== policy)
    return (
      `start cpu manager error: could not restore state from checkpoint: configured policy "${policy}" differs ` +
      `from state checkpoint policy "${state.policy}", please drain this node and delete the CPU manager ` +
      `checkpoint file "${CPU_STATE}" before restarting Kubelet`
    );
  if (policy === "static") host.disk.write(RESERVED, cpuList(reserved));
  if (state === undefined && host.disk.read(RESERVED) !== undefined) keep(host, policy, {});
  return undefined;
}

/** Assigns CPUs before a container is created. They are released when the sandbox stops. */
export function takeCpus(host: Host, pod: Pod, { name, resources }: Container): void {
  const state = cpuState(host);
  if (state?.policy !== "static" || qosClass(pod.spec) !== "Guaranteed") return;
  const { uid } = pod.metadata;
  const wanted = milliValue(resources?.requests?.["cpu"] ?? "0") / 1000;
  const reserved = cpusIn(host, String(host.disk.read(RESERVED)));
  const free = cpusIn(host, state.shared).filter((cpu) => !reserved.includes(cpu));
  const isApp = pod.spec.containers.some((one) => one.name === name);
  const own = state.entries[uid] ?? {};
  if (!isApp || Object.hasOwn(own, name) || !Number.isInteger(wanted) || wanted === 0 || wanted > free.length)
    return;
  keep(host, state.policy, { ...state.entries, [uid]: { ...own, [name]: cpuList(free.slice(0, wanted)) } });
}

export function freeCpus(host: Host, podUid: string): void {
  const state = cpuState(host);
  if (state?.entries[podUid] === undefined) return;
  const { [podUid]: _, ...others } = state.entries;
  keep(host, state.policy, others);
}
