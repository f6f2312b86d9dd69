import { VERY_SLOW_DISK } from "../../shared/contracts/faults";
import type { Cluster } from "../../cluster/cluster";
import { isAtRest } from "../../cluster/diagnosis/progress";
import { injectedLeaks } from "../../cluster/faults/planner";
import type { Host } from "../../machine/kernel/host";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { nodeMonitorGrace } from "../effective-timers";
import {
  isFirewalledFromApi,
  hasQuorum,
  isEtcdFull,
  isProcessRunning,
  type ClusterHealth,
} from "./cluster-health";
import { ELECTED_COMPONENTS, isMissing } from "../start-stop/component-state";
import { renewedAt } from "../true-time";
import type { PodView } from "../model/pods";
import type { TimerView, Wait, WaitReason } from "../model/timers";
import type { WorkloadView } from "../model/workloads";

/** The changes expected without further user action. */
export interface Outlook {
  /** End of the next relevant timer, or undefined if there is none. */
  readonly until: Micros | undefined;
  /** The purpose of that timer, if it deserves a countdown. */
  readonly reason?: WaitReason | undefined;
  /** The timer is one of many in an operation that ends. */
  readonly isStep?: boolean;
  /** True if an operation of unknown duration is in progress. */
  readonly unsettled: boolean;
}

/** The first of the waits that have not ended. */
export const earliest = (waits: readonly Wait[], now: Micros): Wait | undefined =>
  waits.filter(({ end }) => end > now).sort((a, b) => a.end - b.end)[0];

/** Replaces the outlook's timer if this one ends first. */
export const withWait = (outlook: Outlook, wait: Wait | undefined): Outlook =>
  wait && wait.end < (outlook.until ?? Infinity)
    ? { ...outlook, until: wait.end, reason: wait.reason }
    : outlook;

/** The timer until the node controller notices missing heartbeats. Undefined while the kubelet can send them. */
export function nodeGraceTimer(cluster: Cluster, host: Host, health: ClusterHealth): TimerView | undefined {
  const { recorded } = cluster;
  const ready = recorded.nodes.get(host.name)?.status.conditions?.find(({ type }) => type === "Ready");
  const lease = recorded.leases.get(`kube-node-lease/${host.name}`);
  if (ready?.status !== "True" || lease?.spec.renewTime === undefined) return undefined;
  const sendsHeartbeats =
    host.powered &&
    isProcessRunning(host, "kubelet") &&
    !health.cutOff.has(host.name) &&
    !isFirewalledFromApi(host);
  const grace = sendsHeartbeats ? undefined : nodeMonitorGrace(cluster);
  if (grace === undefined) return undefined;
  const start = renewedAt(lease, host);
  return { name: "node-monitor-grace-period", start, end: start + grace };
}

/** Expiry times of leader election leases whose holder is down, unless nothing could take over. */
function leaseExpiries(cluster: Cluster): Micros[] {
  const { recorded, kernel } = cluster;
  return ELECTED_COMPONENTS.flatMap((name) => {
    const lease = recorded.leases.get(`kube-system/${name}`);
    const holder = lease?.spec.holderIdentity?.split("_", 1)[0] ?? "";
    const host = kernel.network.hosts.get(holder);
    if (lease?.spec.renewTime === undefined || host === undefined || isProcessRunning(host, name)) return [];
    if (isMissing(cluster, name)) return [];
    return [renewedAt(lease, host) + (lease.spec.leaseDurationSeconds ?? 0) * SECOND];
  });
}

const STARTING = new Set<PodView["look"]>(["creating", "pending", "not-ready"]);

/** Most pods exit this soon after SIGTERM, so a countdown would only flash. */
export const EXIT_DELAY = 3 * SECOND;

function reasonOf({ name, container, start }: TimerView, now: Micros): WaitReason | undefined {
  if (container !== undefined) return name === "image pull back-off" ? "pull" : "restart";
  if (name === "toleration") return "eviction";
  return now > start + EXIT_DELAY ? "grace-period" : undefined;
}

export function outlookOf(
  cluster: Cluster,
  health: ClusterHealth,
  pods: Iterable<PodView>,
  workloads: Iterable<WorkloadView>,
  afterFaults: Outlook,
): Outlook {
  const { kernel } = cluster;
  // Without quorum or an API server, no timer can take effect.
  if (!hasQuorum(health) || !health.api) return { until: undefined, unsettled: false };
  if (isEtcdFull(health)) return { until: undefined, unsettled: afterFaults.unsettled };
  const waits = leaseExpiries(cluster).map((end): Wait => ({ reason: "lease", end }));
  let unsettled = waits.length > 0 || afterFaults.unsettled;
  waits.push({ reason: afterFaults.reason, end: afterFaults.until ?? 0 });
  for (const [{ alive }, end] of injectedLeaks.get(kernel) ?? [])
    if (alive) waits.push({ reason: "memory", end });
  for (const host of kernel.network.hosts.values()) {
    unsettled ||= host.disk.slowdown >= VERY_SLOW_DISK;
    const timer = nodeGraceTimer(cluster, host, health);
    if (timer === undefined) continue;
    waits.push({ reason: "not-ready", end: timer.end });
    // The end is inexact: the controller checks once per monitor period, counting from when it observed the last
    // heartbeat.
    unsettled = true;
  }
  for (const { system, timers, look } of pods) {
    if (system) continue;
    for (const timer of timers)
      if (timer.start <= kernel.now) waits.push({ reason: reasonOf(timer, kernel.now), end: timer.end });
    if (STARTING.has(look)) unsettled = true;
  }
  // A Job whose pods all run is progressing too, but may do so for ever.
  for (const { want, believedReady, rolling, progress } of workloads)
    if (!isAtRest(progress) && (rolling || want !== believedReady)) unsettled = true;
  return withWait({ until: undefined, unsettled }, earliest(waits, kernel.now));
}
