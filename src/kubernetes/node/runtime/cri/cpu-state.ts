/** The CPU manager's state file: written by the kubelet, it assigns CPUs to containers. */
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, textIn } from "../../../../shared/data/record";
import type { Host } from "../../../../machine/kernel/host";

export const CPU_STATE = "/var/lib/kubelet/cpu_manager_state";

/** CPU sets by pod UID and container. */
export type CpuEntries = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Parses a CPU list such as `0,2-3`, ignoring CPUs that the host lacks. */
export const cpusIn = (host: Host, list: string): readonly number[] =>
  allCpus(host).filter((cpu) =>
    list.split(",").some((part) => {
      const [from = Number.NaN, to = from] = part.split("-").map((one) => Number.parseInt(one, 10));
      return cpu >= from && cpu <= to;
    }),
  );

export const allCpus = ({ cpuMilli }: Host): readonly number[] =>
  Array.from({ length: Math.ceil(cpuMilli / 1000) }, (_, i) => i);

export const cpuList = (cpus: readonly number[]): string =>
  cpus
    .map((cpu, i) => (cpus[i - 1] !== cpu - 1 ? `,${cpu}` : cpus[i + 1] === cpu + 1 ? "" : `-${cpu}`))
    .join("")
    .slice(1);

/** Parses the state file, if it exists. An untouched file has the policy `none`. */
export function cpuState({
  disk,
}: Host): { readonly policy: string; readonly shared: string; readonly entries: CpuEntries } | undefined {
  const content = disk.read(CPU_STATE);
  if (content === undefined) return undefined;
  const state = typeof content === "string" ? readJson(content) : undefined;
  const pods = Object.entries(at(state, "entries") ?? {}).map(
    ([uid, lists]: [string, unknown]) =>
      [
        uid,
        Object.fromEntries(
          Object.keys(isRecord(lists) ? lists : {}).map((name) => [name, textIn(lists, name)]),
        ),
      ] as const,
  );
  return {
    policy: textIn(state, "policyName") || "none",
    shared: textIn(state, "defaultCpuSet"),
    entries: Object.fromEntries(pods),
  };
}

/** A container's exclusive CPU set, or the shared pool. */
export function cpusOf(host: Host, podUid: string, container: string): string {
  const state = cpuState(host);
  return textIn(state?.entries[podUid], container) || state?.shared || cpuList(allCpus(host));
}
