import { findCondition } from "../../api/objects/meta";
import { formatTime, parseTime } from "../../../shared/time/time";
import type { Lease, Node, NodeCondition } from "../../api/types";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { zoneKey } from "./zone-state";

/** How long a node may go without a heartbeat; longer if it has never reported (`nodelifecycle/config`). */
export const MONITOR_GRACE = 50 * SECOND;
export const STARTUP_GRACE = 60 * SECOND;

const MONITORED_CONDITIONS = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"];

export type ReadyStatus = "True" | "False" | "Unknown";

/** A node's last heartbeats, timed by when this controller observed them. */
export interface NodeHealth {
  node: Node;
  /** Region and zone of the node. */
  zone: string;
  lease: Lease | undefined;
  /** The Ready condition as last seen. */
  ready: NodeCondition | undefined;
  probeAt: Micros;
}

/** The result of a node health check. */
export interface Observation {
  /** The status of the Ready condition, or Unknown if it is missing. */
  readonly observed: ReadyStatus;
  /** No heartbeat arrived within the grace period. */
  readonly silent: boolean;
}

const HEALTHY: Observation = { observed: "True", silent: false };

/** Tracks the heartbeats of all nodes (`tryUpdateNodeHealth`). */
export class NodeHealths {
  readonly #healths = new Map<string, NodeHealth>();
  readonly #monitorGrace: Micros;

  constructor(monitorGrace: Micros = MONITOR_GRACE) {
    this.#monitorGrace = monitorGrace;
  }

  get(name: string): NodeHealth | undefined {
    return this.#healths.get(name);
  }

  /** Returns the age of a node's last heartbeat, and its grace period. */
  silence(name: string, now: Micros): { readonly age: Micros; readonly limit: Micros } {
    const { probeAt = now, ready } = this.#healths.get(name) ?? {};
    return { age: now - probeAt, limit: ready === undefined ? STARTUP_GRACE : this.#monitorGrace };
  }

  /** The time of the first monitor pass after a node's grace period, if `lease` remains its last heartbeat. */
  silentAt(name: string, lease: Lease | undefined, lastPass: Micros, period: Micros): Micros | undefined {
    const health = this.#healths.get(name);
    if (health === undefined) return undefined;
    const { age, limit } = this.silence(name, lastPass);
    // A heartbeat counts from the pass that observes it.
    const left = lease === health.lease ? limit - age : limit + period;
    return lastPass + Math.ceil(left / period) * period;
  }

  /** The node with the oldest heartbeat. */
  quietest(): Node | undefined {
    let found: NodeHealth | undefined;
    for (const health of this.#healths.values())
      if (health.probeAt < (found?.probeAt ?? Infinity)) found = health;
    return found?.node;
  }

  delete(name: string): void {
    this.#healths.delete(name);
  }

  /** Resets all probe times after a full disruption, which the nodes probably did not cause. */
  renewAll(now: Micros): void {
    for (const health of this.#healths.values()) health.probeAt = now;
  }

  /** Records the current Node and Lease. Cheap when neither has changed. */
  observe(node: Node, lease: Lease | undefined, now: Micros, wallTime = now): Observation {
    let health = this.#healths.get(node.metadata.name);
    if (health === undefined || health.node !== node) health = this.#takeNode(health, node, now, wallTime);
    if (lease !== undefined && lease !== health.lease) {
      if (isRenewed(health.lease, lease)) health.probeAt = now;
      health.lease = lease;
    }
    const { ready } = health;
    const grace = ready === undefined ? STARTUP_GRACE : this.#monitorGrace;
    // Inclusive, because a real monitor pass due exactly at the limit runs slightly after it.
    const silent = now >= health.probeAt + grace;
    if (!silent && ready?.status === "True") return HEALTHY;
    return { observed: (ready?.status as ReadyStatus | undefined) ?? "Unknown", silent };
  }

  /** Records this controller's own change to the conditions, which must not count as a heartbeat. */
  noteOwnWrite(node: Node): void {
    const health = this.#healths.get(node.metadata.name);
    if (health === undefined) return;
    health.node = node;
    health.ready = findCondition(node.status.conditions, "Ready");
  }

  #takeNode(before: NodeHealth | undefined, node: Node, now: Micros, wallTime: Micros): NodeHealth {
    const ready = findCondition(node.status.conditions, "Ready");
    if (before === undefined) {
      const since = ready === undefined ? parseTime(node.metadata.creationTimestamp) + now - wallTime : now;
      const made: NodeHealth = { node, zone: zoneKey(node), lease: undefined, ready, probeAt: since };
      this.#healths.set(node.metadata.name, made);
      return made;
    }
    const appeared = (before.ready === undefined) !== (ready === undefined);
    if (appeared || before.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime) before.probeAt = now;
    before.node = node;
    before.zone = zoneKey(node);
    before.ready = ready;
    return before;
  }
}

function isRenewed(before: Lease | undefined, lease: Lease): boolean {
  const old = before?.spec.renewTime;
  const next = lease.spec.renewTime;
  if (next === undefined) return false;
  // Timestamps in the same format compare lexicographically.
  return old === undefined || old < next;
}

/** Sets the kubelet-owned conditions to Unknown. Returns the same list if they already are. */
export function silencedConditions(node: Node, now: Micros): readonly NodeCondition[] {
  const conditions = node.status.conditions ?? [];
  if (findCondition(conditions, "Ready")?.status === "Unknown") return conditions;
  const at = formatTime(now);
  const next = conditions.map((condition): NodeCondition => {
    if (!MONITORED_CONDITIONS.includes(condition.type) || condition.status === "Unknown") return condition;
    return {
      ...condition,
      status: "Unknown",
      reason: "NodeStatusUnknown",
      message: "Kubelet stopped posting node status.",
      lastTransitionTime: at,
    };
  });
  for (const type of MONITORED_CONDITIONS) {
    if (findCondition(conditions, type) !== undefined) continue;
    next.push({
      type,
      status: "Unknown",
      lastHeartbeatTime: node.metadata.creationTimestamp,
      lastTransitionTime: at,
      reason: "NodeStatusNeverUpdated",
      message: "Kubelet never posted node status.",
    });
  }
  return next;
}
