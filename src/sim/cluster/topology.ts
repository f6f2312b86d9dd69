import type { MachineSpec } from "../../shared/machine-spec";
import { milliValue, value } from "../api/notation/quantity";
import { PORTS } from "../api/ports";
import type { Host } from "../kernel/host";
import type { Kernel } from "../kernel/kernel";
import { MS, SECOND } from "../kernel/time";

const GIB = 1024 * 1024 * 1024;

/** Addresses that everybody in the cluster is configured with. */
export const ADDRESSES = {
  loadBalancer: "10.0.0.10",
  cloud: "10.255.0.1",
  workstation: "10.255.0.2",
  users: "10.255.0.3",
  apiPort: PORTS.apiServer.port,
} as const;

/** Where everybody finds the API servers. */
export const API = `${ADDRESSES.loadBalancer}:${ADDRESSES.apiPort}`;

/** Ranges of addresses inside of a cluster, and those that everybody in it knows. */
export interface ClusterNetwork {
  /** Addresses of Services. */
  readonly services: string;
  /** Of the Service `kubernetes`: the first one. */
  readonly api: string;
  readonly dns: string;
  /** The block that nodes get their pods' /24 from. */
  readonly pods: string;
}

/** 256 nodes have room, or 16384 in large clusters. */
export const usualNetwork = (workers: number): ClusterNetwork => ({
  services: "10.96.0.0/12",
  api: "10.96.0.1",
  dns: "10.96.0.10",
  pods: workers > 200 ? "10.128.0.0/10" : "10.244.0.0/16",
});

/** Zones that machines are spread over, in turn. */
const ZONES = ["zone-a", "zone-b", "zone-c"] as const;
/** In the cloud every machine stands somewhere. */
export const ONLY_ZONE = ZONES[0];

export function masterIp(i: number): string {
  return `10.0.0.${10 + i}`;
}

/** worker-1 is 10.0.1.1; 250 to a /24. */
export function workerIp(i: number): string {
  return `10.0.${1 + Math.floor((i - 1) / 250)}.${1 + ((i - 1) % 250)}`;
}

/** `named`: those of the configuration, if it names any. */
export function zoneOf(i: number, named: readonly string[] = []): string {
  const zones = named.length > 0 ? named : ZONES;
  return zones[(i - 1) % zones.length] as string;
}

/** What a machine is that nobody has said anything of. */
const USUAL = { cpuMilli: 4000, memoryBytes: 8 * GIB, latency: 100, bootTime: 5 * SECOND };

/** Puts a machine into the network; `spec` says how it differs. */
export function addMachine(kernel: Kernel, kind: "master" | "worker", i: number, spec?: MachineSpec): Host {
  return kernel.network.addHost({
    ...USUAL,
    name: spec?.name ?? nameOf(kernel, kind, i),
    ip: kind === "master" ? masterIp(i) : workerIp(i),
    kind,
    ...(spec?.cpu !== undefined && { cpuMilli: milliValue(spec.cpu) }),
    ...(spec?.memory !== undefined && { memoryBytes: value(spec.memory) }),
  });
}

/** The usual name, or the next one that no other machine has. */
function nameOf({ network }: Kernel, kind: "master" | "worker", i: number): string {
  let n = i;
  while (network.hosts.has(`${kind}-${n}`)) n++;
  return `${kind}-${n}`;
}

/** What stands outside the cluster: the API load balancer, the cloud, the operator's workstation, users. */
export function addOutside(kernel: Kernel): {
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
