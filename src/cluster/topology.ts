import type { MachineSpec } from "../shared/contracts/machine-spec";
import { milliValue, value } from "../kubernetes/api/notation/quantity";
import { PORTS } from "../shared/kubernetes/ports";
import type { Host } from "../machine/kernel/host";
import type { Kernel } from "../machine/kernel/kernel";
import { MS, SECOND } from "../machine/kernel/time";

const GIB = 1024 * 1024 * 1024;

/** Well-known addresses that all components are configured with. */
export const ADDRESSES = {
  loadBalancer: "10.0.0.10",
  cloud: "10.255.0.1",
  workstation: "10.255.0.2",
  users: "10.255.0.3",
  apiPort: PORTS.apiServer.port,
} as const;

/** The load-balanced endpoint of the API servers. */
export const API = `${ADDRESSES.loadBalancer}:${ADDRESSES.apiPort}`;

/** A cluster's address ranges and well-known Service IPs. */
export interface ClusterNetwork {
  /** The Service CIDR. */
  readonly services: string;
  /** The IP of the `kubernetes` Service: the first in the range. */
  readonly api: string;
  readonly dns: string;
  /** The CIDR from which each node gets a /24 for its pods. */
  readonly pods: string;
}

/** The pod CIDR fits 256 nodes, or 16384 in large clusters. */
export const defaultClusterNetwork = (workers: number): ClusterNetwork => ({
  services: "10.96.0.0/12",
  api: "10.96.0.1",
  dns: "10.96.0.10",
  pods: workers > 200 ? "10.128.0.0/10" : "10.244.0.0/16",
});

/** Machines are spread over these zones round-robin. */
const ZONES = ["zone-a", "zone-b", "zone-c"] as const;
/** In the cloud every machine needs a zone. */
export const DEFAULT_ZONE = ZONES[0];

export function masterIp(i: number): string {
  return `10.0.0.${10 + i}`;
}

/** worker-1 is 10.0.1.1. Each /24 holds 250 workers. */
export function workerIp(i: number): string {
  return `10.0.${1 + Math.floor((i - 1) / 250)}.${1 + ((i - 1) % 250)}`;
}

/** Assigns zones to machines round-robin. Uses the `configured` zones if there are any. */
export function zoneOf(i: number, configured: readonly string[] = []): string {
  const zones = configured.length > 0 ? configured : ZONES;
  return zones[(i - 1) % zones.length] as string;
}

const MACHINE_DEFAULTS = { cpuMilli: 4000, memoryBytes: 8 * GIB, latency: 100, bootTime: 5 * SECOND };

/** Adds a machine to the network. `spec` overrides the defaults. */
export function addMachine(kernel: Kernel, kind: "master" | "worker", i: number, spec?: MachineSpec): Host {
  return kernel.network.addHost({
    ...MACHINE_DEFAULTS,
    name: spec?.name ?? nameOf(kernel, kind, i),
    ip: kind === "master" ? masterIp(i) : workerIp(i),
    kind,
    ...(spec?.cpu !== undefined && { cpuMilli: milliValue(spec.cpu) }),
    ...(spec?.memory !== undefined && { memoryBytes: value(spec.memory) }),
  });
}

/** The default name, or the next unused one. */
function nameOf({ network }: Kernel, kind: "master" | "worker", i: number): string {
  let n = i;
  while (network.hosts.has(`${kind}-${n}`)) n++;
  return `${kind}-${n}`;
}

/** Adds the hosts outside the cluster: API load balancer, cloud, workstation and users. */
export function addExternalHosts(kernel: Kernel): {
  loadBalancer: Host;
  cloud: Host;
  workstation: Host;
  users: Host;
} {
  const add = (name: string, ip: string, latency: number): Host =>
    kernel.network.addHost({
      name,
      ip,
      kind: name,
      cpuMilli: 8000,
      memoryBytes: 16 * GIB,
      latency,
      bootTime: 0,
    });
  return {
    loadBalancer: add("load-balancer", ADDRESSES.loadBalancer, 50),
    cloud: add("cloud", ADDRESSES.cloud, 3 * MS),
    workstation: add("workstation", ADDRESSES.workstation, 5 * MS),
    users: add("users", ADDRESSES.users, 10 * MS),
  };
}
