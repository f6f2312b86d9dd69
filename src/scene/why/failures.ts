/** The failures elsewhere on which a symptom depends: those of links, of the masters and of the users' nodes. */
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Host } from "../../machine/kernel/host";
import { runsWorkloads } from "../../shared/contracts/machine-roles";
import { deepEqual } from "../../shared/data/deep-equal";
import { isCut } from "../narration/cluster-health";
import type { Source } from "../source";
import { hostProblems } from "./cluster-health";
import { badLink, faultReasons, isNodeAgent, slowDisk } from "./faults";
import { because, type Reason } from "./reasons";

/** Bounds the failures of other machines that one explanation lists. */
const MAX_ELSEWHERE = 4;

const hostsOf = ({ cluster, standing }: Source): Host[] =>
  standing ? [...cluster.kernel.network.hosts.values()] : [];

const isBalancer = ({ kind }: Host): boolean => kind === "load-balancer";

/** The cut links of a host. A machine that is cut off from all others has the reason `cut-off` instead. */
export function cutLinks(source: Source, name: string, isPeer = (_peer: Host): boolean => true): Reason[] {
  const { network } = source.cluster.kernel;
  const host = network.hosts.get(name);
  const isIsolated = (one: Host): boolean => source.standing?.cutOff.has(one.name) === true;
  if (!network.faulty || !host || isIsolated(host)) return [];
  const peers = hostsOf(source).filter(
    (peer) => peer !== host && isPeer(peer) && !isIsolated(peer) && isCut(network, host, peer),
  );
  const inCluster = peers.filter(({ kind }) => ["master", "worker", "load-balancer"].includes(kind));
  const machines = (inCluster.length > 0 ? inCluster : peers).map((peer) => peer.name);
  return machines.length > 0 ? [because("link-cut", { host: name, machines })] : [];
}

/** The failures that take a whole machine out of service. */
export const outages = (source: Source, host: string): Reason[] =>
  hostProblems(source, host).filter(({ key, values }) =>
    key === "fault" ? values.fault !== "process-frozen" : key === "no-power" || key === "cut-off",
  );

/** The failures of its machine that hinder a process, or keep it from being restarted. */
export function processImpairments(source: Source, host: string, name: string): Reason[] {
  const isDown = source.cluster.kernel.network.hosts.get(host)?.processes.get(name)?.alive !== true;
  if (isDown && !isNodeAgent(host, `${host}/${name}`)) {
    const frozen = faultReasons(source, ["process-frozen"], (target) => isNodeAgent(host, target));
    if (frozen.length > 0) return frozen;
  }
  if (name === "etcd")
    return [
      ...slowDisk(source, host),
      ...cutLinks(source, host, ({ kind }) => kind === "master"),
      ...badLink(source, host),
    ];
  return [
    ...(name === "kube-apiserver"
      ? faultReasons(source, ["certificate-expired", "clock-skew"], (target) => target === host)
      : []),
    ...(name === "containerd" ? [] : cutLinks(source, host, isBalancer)),
  ];
}

/** The active failures of the masters that can delay or block a write to the API. */
export const writeFailures = (source: Source): Reason[] =>
  hostsOf(source)
    .filter(({ kind }) => kind === "master")
    .flatMap(({ name }) => [
      ...outages(source, name),
      ...faultReasons(
        source,
        ["process-frozen", "certificate-expired", "clock-skew"],
        (target) => target === name || target === `${name}/etcd` || target === `${name}/kube-apiserver`,
      ),
      ...cutLinks(source, name, ({ kind }) => kind === "master" || kind === "load-balancer"),
      ...slowDisk(source, name),
      ...badLink(source, name),
    ]);

/** The active failures of the nodes that forward and serve users' requests. */
export function forwardingFailures(source: Source): Reason[] {
  const forwards = ({ kind }: Host): boolean => runsWorkloads(kind, source.cluster.config.controlPlane);
  return hostsOf(source)
    .filter(forwards)
    .flatMap(({ name }) => [
      ...outages(source, name),
      ...cutLinks(source, name, (peer) => forwards(peer) || peer.kind === "cloud" || peer.kind === "users"),
      ...badLink(source, name),
    ]);
}

/** The failures that keep new pods off the nodes. Empty while any node accepts pods. */
export function unavailableNodes(source: Source): Reason[] {
  const failures: Reason[] = [];
  for (const { name, kind } of hostsOf(source)) {
    const node = source.cluster.recorded.nodes.get(name);
    if (!node || !runsWorkloads(kind, source.cluster.config.controlPlane)) continue;
    const { conditions } = node.status;
    if (!conditionHolds(conditions, "Ready"))
      failures.push(...hostProblems(source, name), ...cutLinks(source, name, isBalancer));
    else if (conditionHolds(conditions, "DiskPressure"))
      failures.push(...faultReasons(source, ["disk-full"], (target) => target === name));
    else if (!node.spec.unschedulable) return [];
  }
  return withFailures([], failures);
}

/** True if the second reason repeats the first, as a cut link does from its other end. */
const repeats = (a: Reason, b: Reason): boolean =>
  a.key === "link-cut" && b.key === "link-cut"
    ? b.values.machines.every((other) => other === a.values.host) && a.values.machines.includes(b.values.host)
    : deepEqual(a, b);

/** Appends the first failures elsewhere that are not stated yet. */
export function withFailures(own: readonly Reason[], elsewhere: readonly Reason[]): Reason[] {
  const all = [...own];
  for (const reason of elsewhere)
    if (all.length < own.length + MAX_ELSEWHERE && !all.some((one) => repeats(one, reason))) all.push(reason);
  return all;
}
