import { PORTS } from "../../shared/kubernetes/ports";
import type { Cluster } from "../../cluster/cluster";
import { memberOf } from "../../cluster/components/member-of";
import { wrongEtcdFlags } from "../../kubernetes/apiserver/storage/startup-deadline";
import type { Host } from "../../machine/kernel/host";
import { isBlockedByFirewall, type Network } from "../../machine/kernel/network";
import { makeSentence, type Sentence } from "../captions/sentence";
import type { OfOutage } from "./caption-messages";
import type { FaultView } from "../model/health";

/** Actual cluster health, which no single component knows: etcd quorum, API availability and connectivity. */
export interface ClusterHealth {
  /** Number of voting etcd members. */
  readonly members: number;
  /** Size of the largest group of running voters that can reach each other. */
  readonly together: number;
  /** Number of separate etcd clusters, if several run. */
  readonly clusters?: number;
  readonly api: boolean;
  /** Control plane machines that are powered on; `masters` lists all. */
  readonly mastersUp: readonly string[];
  readonly masters: readonly string[];
  /** Powered machines that cannot reach any other. */
  readonly cutOff: ReadonlySet<string>;
  readonly faults?: readonly FaultView[];
  readonly outage?: OfOutage;
}

/** Fact kinds that can change cluster health. */
export const HEALTH_FACT_KINDS: ReadonlySet<string> = new Set([
  "power-off",
  "power-on",
  "process-exit",
  "process-start",
  "link",
  "fault",
]);

/** True if the process is alive and not frozen. */
export function isProcessRunning(host: Host, name: string): boolean {
  const process = host.processes.get(name);
  return process?.alive === true && !process.frozen;
}

export const isEtcdFull = ({ faults = [] }: ClusterHealth): boolean =>
  faults.some(({ fault }) => fault === "etcd-full");

export function clusterHealthOf({ kernel: { network, faults }, config }: Cluster): ClusterHealth {
  const machines = [...network.hosts.values()].filter(({ kind }) => kind === "master" || kind === "worker");
  const up = machines.filter(({ powered }) => powered);
  const distrusted = new Set(
    faults.active.flatMap(({ fault, target }) => (fault === "certificate-expired" ? target : [])),
  );
  const apiUp = up.some(({ name, processes }) => {
    const process = processes.get("kube-apiserver");
    return (
      process?.alive === true && !process.frozen && !distrusted.has(name) && !wrongEtcdFlags.has(process)
    );
  });
  const masters = machines.filter(({ kind }) => kind === "master").map(({ name }) => name);
  const mastersUp = masters.filter((name) => up.some((host) => host.name === name));
  const isHalted = ({ name, powered }: Host): boolean =>
    !powered || faults.active.some(({ fault, target }) => fault === "machine-frozen" && target === name);
  const stopsPods = config.controlPlane === "shared" && machines.some(isHalted);
  return {
    ...(stopsPods && { outage: { stoppedPods: machines.every(isHalted) ? "all" : "some" } }),
    ...etcdOf(up, network),
    api: apiUp,
    masters,
    mastersUp,
    cutOff: cutOff(up, network),
    ...(faults.active.length > 0 && { faults: faults.active }),
  };
}

function etcdOf(
  up: readonly Host[],
  network: Network,
): Pick<ClusterHealth, "members" | "together" | "clusters"> {
  const running = up.flatMap((host) => {
    const member = memberOf(host);
    return member === undefined || member.lost ? [] : [{ host, member }];
  });
  const sorted = running.toSorted((a, b) => b.member.applied - a.member.applied);
  const [newest] = sorted;
  const active = sorted.filter(({ host }) => isProcessRunning(host, "etcd"));
  // Members that were restored separately can have the same cluster and member IDs.
  const clusters: (typeof active)[] = [];
  for (const one of active) {
    const { id, clusterId } = one.member;
    const own = clusters.find((all) =>
      all.every(({ member }) => member.clusterId === clusterId && member.id !== id),
    );
    if (own) own.push(one);
    else clusters.push([one]);
  }
  const voters = (
    clusters.find(([first]) => first?.member.clusterId === newest?.member.clusterId) ?? []
  ).filter(({ member }) => newest?.member.voters.includes(member.id));
  const isReachable = (a: Host, b: Host): boolean =>
    a === b || !(isCut(network, a, b) || arePeersBarred(a, b));
  const groups = voters.map(({ host }) => voters.filter((other) => isReachable(host, other.host)).length);
  // A learner that has just started knows no cluster yet, and cannot form one.
  const { length } = clusters.filter((all) => all.some(({ member }) => member.voters.includes(member.id)));
  return {
    members: newest?.member.voters.length ?? 0,
    together: Math.max(0, ...groups),
    ...(length > 1 && { clusters: length }),
  };
}

/** True if the link is cut in either direction. */
export const isCut = (network: Network, a: Host, b: Host): boolean =>
  network.fault(a, b)?.cut === true || network.fault(b, a)?.cut === true;

const arePeersBarred = (a: Host, b: Host): boolean =>
  isBlockedByFirewall(a, a.ip, b, b.ip, PORTS.etcdPeers.port) ||
  isBlockedByFirewall(b, b.ip, a, a.ip, PORTS.etcdPeers.port);

/** True if the host's own firewall blocks the API load balancer. */
export function isFirewalledFromApi(host: Host): boolean {
  const loadBalancer = host.firewall && host.kernel.network.hosts.get("load-balancer");
  return (
    loadBalancer !== undefined &&
    isBlockedByFirewall(host, host.ip, loadBalancer, loadBalancer.ip, PORTS.loadBalancer.port)
  );
}

function cutOff(up: readonly Host[], network: Network): ReadonlySet<string> {
  if (!network.faulty || up.length < 3) return new Set();
  const alone = up.filter((host) => up.every((other) => other === host || isCut(network, host, other)));
  return new Set(alone.map(({ name }) => name));
}

export const hasQuorum = ({ members, together }: Pick<ClusterHealth, "members" | "together">): boolean =>
  2 * together > members;

/** True if a write from this machine can reach etcd. */
export function canWrite(health: ClusterHealth, host: Host): boolean {
  const { network } = host.kernel;
  const balancer = network.hosts.get("load-balancer");
  const isCutOff = health.cutOff.has(host.name) || (balancer !== undefined && isCut(network, host, balancer));
  return hasQuorum(health) && health.api && !isEtcdFull(health) && !isCutOff && !isFirewalledFromApi(host);
}

/** Returns captions for a change in cluster health. */
export function healthChangeCaptions(before: ClusterHealth, now: ClusterHealth): Sentence[] {
  const captions: Sentence[] = [];
  const { together: alive } = now;
  // With all members down, the member count is known only from the previous state.
  const members = now.members || before.members;
  // If every machine has failed, the beat of that failure says enough.
  const weight = now.outage?.stoppedPods === "all" ? 0 : 2;
  const all = (process: string): string[] => now.masters.map((host) => `${host}/${process}`);
  if (hasQuorum(before) && !hasQuorum({ ...now, members }))
    captions.push(makeSentence("quorum-lost", { alive, members, ...now.outage }, weight, all("etcd")));
  if (!hasQuorum(before) && hasQuorum(now))
    captions.push(makeSentence("quorum-back", { alive, members }, 2, all("etcd")));
  if (before.api !== now.api)
    captions.push(
      makeSentence(now.api ? "api-back" : "api-gone", { ...now.outage }, weight, all("kube-apiserver")),
    );
  for (const host of now.cutOff)
    if (!before.cutOff.has(host)) captions.push(makeSentence("cut-off", { host }, 2, [host]));
  for (const host of before.cutOff)
    if (!now.cutOff.has(host)) captions.push(makeSentence("in-touch", { host }, 2, [host]));
  return captions;
}
