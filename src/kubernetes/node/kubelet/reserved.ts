/** Resources withheld from pods: system-reserved, kube-reserved and the eviction threshold. */
import { isRecord, textsIn } from "../../../shared/data/record";
import { milliValue, quantityProblem, value } from "../../api/notation/quantity";
import type { Disk } from "../../../machine/kernel/disk";
import type { Host } from "../../../machine/kernel/host";
import { EVICTION_MEMORY } from "./defaults";

export interface Reserved {
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
  /** The `memory.available` eviction threshold. */
  readonly freeMemory: number;
}

export const NOTHING_RESERVED: Reserved = {
  cpuMilli: 0,
  memoryBytes: 0,
  diskBytes: 0,
  freeMemory: EVICTION_MEMORY,
};

type Settings = Readonly<Record<string, unknown>>;

const count = (text: string): number | undefined => (/^\d+$/.test(text) ? Number(text) : undefined);
const items = (list: string): readonly string[] => list.split(",");
const pairs =
  (between: string) =>
  (list: string): unknown =>
    Object.fromEntries(items(list).map((pair) => pair.split(between)));

const gates = (list: string): unknown =>
  Object.fromEntries(items(list).map((pair) => [pair.split("=")[0], pair.endsWith("=true")]));
/** `0:memory=1Gi;1:memory=2Gi` */
const byNode = (list: string): unknown =>
  list
    .split(";")
    .map((one) => ({ numaNode: Number.parseInt(one, 10), limits: pairs("=")(one.replace(/^\d+:/, "")) }));

/** Maps each flag to its configuration field and parser. */
const FLAGS = new Map<string, readonly [field: string, read: (text: string) => unknown]>([
  ["kube-reserved", ["kubeReserved", pairs("=")]],
  ["system-reserved", ["systemReserved", pairs("=")]],
  ["eviction-hard", ["evictionHard", pairs("<")]],
  ["rotate-certificates", ["rotateCertificates", (text) => text !== "false"]],
  ["max-pods", ["maxPods", count]],
  ["port", ["port", count]],
  ["config-dir", ["configDir", String]],
  ["reserved-cpus", ["reservedSystemCPUs", String]],
  ["cpu-manager-policy", ["cpuManagerPolicy", String]],
  ["memory-manager-policy", ["memoryManagerPolicy", String]],
  ["reserved-memory", ["reservedMemory", byNode]],
  ["feature-gates", ["featureGates", gates]],
  ["allowed-unsafe-sysctls", ["allowedUnsafeSysctls", items]],
  ["seccomp-default", ["seccompDefault", (text) => text !== "false"]],
  ["cluster-dns", ["clusterDNS", items]],
  ["cluster-domain", ["clusterDomain", String]],
  ["manifest-url", ["staticPodURL", String]],
  ["pod-manifest-path", ["staticPodPath", String]],
]);

export const DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf";

/** Reads the files that hold kubelet flags: the unit's drop-ins and their environment files. */
export const flagFiles = (disk: Disk): readonly unknown[] =>
  [
    DROP_IN,
    ...disk.list("/etc/systemd/system/kubelet.service.d/"),
    "/var/lib/kubelet/kubeadm-flags.env",
    "/etc/default/kubelet",
  ].map((path) => disk.read(path));

/** The flags in the files that a user has edited, by name. The last value wins. */
export function editedFlags(disk: Disk): ReadonlyMap<string, string> {
  const text = textsIn(flagFiles(disk))
    .join("\n")
    .replaceAll(/^\s*#.*/gm, "");
  const found = text.matchAll(/(?<![\w-])(?:--|-(?=v\b))([^\s"'=]+)(?:[= ]["']?(?!--|-v|[$\\])([^\s"']+))?/g);
  return new Map(Array.from(found, ([, name = "", raw = ""]) => [name.replaceAll("_", "-"), raw]));
}

/** Converts user-edited flags to configuration fields. */
export function flagged(disk: Disk): Settings {
  const found: Record<string, unknown> = {};
  for (const [name, text] of editedFlags(disk)) {
    const [field, read] = FLAGS.get(name) ?? [];
    if (field !== undefined) found[field] = read?.(text);
  }
  return found;
}

export function reservedBy(settings: Settings, { memoryBytes }: Host): Reserved {
  const { kubeReserved, systemReserved, evictionHard } = settings;
  const sum = (name: string, read: (text: string) => number): number =>
    [kubeReserved, systemReserved].reduce<number>((total, list) => total + amount(list, name, read), 0);
  const part = /^([\d.]+)%$/.exec(textIn(evictionHard, "memory.available"))?.[1];
  const free =
    part === undefined
      ? amount(evictionHard, "memory.available", value)
      : Math.floor((memoryBytes * Number(part)) / 100);
  return {
    cpuMilli: sum("cpu", milliValue),
    memoryBytes: sum("memory", value),
    diskBytes: sum("ephemeral-storage", value),
    freeMemory: isRecord(evictionHard) ? free : EVICTION_MEMORY,
  };
}

export function textIn(list: unknown, name: string): string {
  const raw = isRecord(list) ? list[name] : undefined;
  return typeof raw === "string" || typeof raw === "number" ? String(raw) : "";
}

function amount(list: unknown, name: string, read: (text: string) => number): number {
  const text = textIn(list, name);
  return text === "" || quantityProblem(text) !== undefined ? 0 : read(text);
}
