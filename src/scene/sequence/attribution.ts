/**
 * Timers detect a fault, so no chain of causes leads back to it. This module links each detection to the fault that
 * affected its subject: the node, the previous holder of the lease, the previous etcd leader.
 */
import { baseName, firstPart } from "../../shared/text/path";
import { at, recordsIn, textIn } from "../../shared/data/record";
import { DEFAULT_ELECTION } from "../../kubernetes/client/leader-election";
import type { Cluster } from "../../cluster/cluster";
import { MONITOR_GRACE } from "../../kubernetes/controllers/nodes/node-health";
import { MINUTE, SECOND, type Micros } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { nodeMonitorGrace } from "../effective-timers";
import { captionOf } from "../narration/captions";
import { faultsAmong, isLoopFact, type Fault } from "./faults";

/** The maximum time between a fault and its detection. Does not apply while the fault's target is still stopped. */
export const ATTRIBUTION_WINDOW = 15 * MINUTE;
/** A fact that follows its cause by this delay is considered timer-driven. */
export const TIMER_THRESHOLD = 2 * SECOND;
/** Within this time, a fault on the same component takes precedence over later faults, even after recovery. */
const RECENT = 2 * MINUTE;

export interface Attribution {
  readonly faults: readonly Fact[];
  /** The fault behind each detection. It replaces the recorded cause. */
  readonly detections: ReadonlyMap<Fact, Fact>;
}

/** The `host/process` whose state a fact reports. */
function reportedPart(fact: Fact, etcdLeader: string): string {
  if (fact.kind === "raft-leader") return `${etcdLeader}/etcd`;
  if (fact.kind === "backend") return `${fact.subject}/kube-apiserver`;
  if (fact.kind === "lb-target") return `${fact.subject}/kube-proxy`;
  if (fact.kind !== "object") return `${fact.host}/${fact.process}`;
  const { prev, next } = fact.data;
  const [resource, name, spec] = [firstPart(fact.subject), baseName(fact.subject), at(prev ?? next, "spec")];
  if (resource === "leases") return `${textIn(spec, "holderIdentity").split("_")[0]}/${name}`;
  if (at(next, "involvedObject.kind") === "Node")
    return `${textIn(at(next, "involvedObject"), "name")}/kubelet`;
  return `${resource === "nodes" ? name : textIn(spec, "nodeName")}/kubelet`;
}

const isRecovery = (fact: Fact): boolean =>
  fact.kind === "backend" || fact.kind === "lb-target"
    ? fact.data.healthy
    : captionOf(fact)?.key === "node-ready";

/** A write of the node lifecycle or taint eviction controller. All controllers share one user. */
function isByNodeController(fact: Fact): boolean {
  if (fact.kind !== "object" || fact.data.user !== "system:kube-controller-manager") return false;
  if (fact.subject.startsWith("nodes/") || captionOf(fact)?.key === "pods-unready") return true;
  const conditions = recordsIn(at(fact.data.next, "status.conditions"));
  return conditions.some(({ reason }) => reason === "DeletionByTaintManager");
}

/** The time by which the timer behind a detection exceeds its default. */
function extraDelay(fact: Fact, monitorGrace: Micros): Micros {
  if (fact.kind !== "object" || isRecovery(fact)) return 0;
  if (fact.subject.startsWith("nodes/") || at(fact.data.next, "involvedObject.kind") === "Node")
    return Math.max(0, monitorGrace - MONITOR_GRACE);
  if (!fact.subject.startsWith("leases/kube-system/")) return 0;
  const seconds = Number(at(fact.data.prev, "spec.leaseDurationSeconds") ?? 0);
  return Math.max(0, seconds * SECOND - DEFAULT_ELECTION.leaseDuration);
}

class Attributor {
  readonly detections = new Map<Fact, Fact>();
  readonly #cluster: Cluster;
  readonly #monitorGrace: Micros;
  /** The faults up to the current fact. */
  readonly #faults: Fault[] = [];
  /** Maps a fact ID to the fault that caused it, or to "request" for any other command. */
  readonly #origins = new Map<number, Fault | "request" | undefined>();
  /** Maps a kubelet ID to the fault that caused the last change of the node's Ready condition. */
  readonly #nodes = new Map<string, Fault | undefined>();
  #election: Fact | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#monitorGrace = nodeMonitorGrace(cluster) ?? MONITOR_GRACE;
  }

  addCommand(fact: Fact, fault: Fault | undefined): void {
    if (fault) this.#faults.push(fault);
    this.#origins.set(fact.id, fault ?? "request");
  }

  addEffect(fact: Fact): void {
    const latest = this.#faults.at(-1);
    const key = fact.subject.startsWith("nodes/") ? captionOf(fact)?.key : undefined;
    const fault =
      latest &&
      (key === "node-silent" ? (this.#match(fact) ?? this.#fallback(fact)) : this.#detect(fact, latest));
    const origin = fault ?? this.#origins.get(fact.cause);
    if (fault) this.detections.set(fact, fault.fact);
    if (origin) this.#origins.set(fact.id, origin);
    if (key === "node-silent" || key === "node-unready" || key === "node-ready")
      this.#nodes.set(this.#partOf(fact), origin === "request" ? undefined : origin);
    if (fact.kind === "raft-leader") this.#election = fact;
  }

  #partOf(fact: Fact): string {
    return reportedPart(fact, this.#election?.host ?? "");
  }

  /** Returns the fault that this fact detects, or undefined if the recorded cause is correct. */
  #detect(fact: Fact, latest: Fault): Fault | undefined {
    if (/^(?:cron)?jobs\//.test(fact.subject)) return undefined;
    const cause = this.#cluster.kernel.trace.fact(fact.cause);
    if (fact.kind === "object" && cause && !fact.data.user.startsWith("system:")) return undefined;
    // Taints and evictions follow the node's condition, even when a new leader has restarted their timers.
    if (isByNodeController(fact)) {
      const fault =
        this.#origins.get(fact.cause) === "request" ? undefined : this.#nodes.get(this.#partOf(fact));
      if (fault !== undefined || (cause && captionOf(cause)?.key === "node-tainted")) return fault;
    }
    if (!cause || isLoopFact(fact))
      return this.#quorumRepair(fact) ?? this.#match(fact) ?? this.#fallback(fact);
    if (cause.id > latest.fact.id || fact.at - cause.at <= TIMER_THRESHOLD) return undefined;
    // A pod's own timers (probes, back-off) run on while another machine fails.
    const keepsCause =
      fact.subject.startsWith("pods/") && this.#origins.has(cause.id) && latest.effect !== "repair";
    const fault = this.#match(fact) ?? (keepsCause ? undefined : this.#fallback(fact));
    return fault && fault.fact.id > cause.id ? fault : undefined;
  }

  /** Without a quorum, elections and lease takeovers wait for the repair that restores it. */
  #quorumRepair(fact: Fact): Fault | undefined {
    if (fact.kind !== "raft-leader" && !fact.subject.startsWith("leases/")) return undefined;
    const last = this.#fallback(fact);
    const hasElected = fact.kind === "raft-leader" || this.#origins.get(this.#election?.id ?? 0) === last;
    return last?.effect === "repair" && hasElected ? last : undefined;
  }

  /** The best explanation among the faults on the reported part. */
  #match(fact: Fact): Fault | undefined {
    const part = this.#partOf(fact);
    const names = new Set([part, firstPart(part), fact.subject]);
    const faults = this.#faults.filter(({ targets }) => targets.some((target) => names.has(target)));
    const maxAge = RECENT + extraDelay(fact, this.#monitorGrace);
    const recent = faults.filter((one) => fact.at - one.fact.at < maxAge);
    if (isRecovery(fact)) return recent.findLast(({ effect }) => effect === "repair") ?? recent.at(-1);
    const unrepaired = faults.slice(faults.findLastIndex(({ effect }) => effect === "repair") + 1);
    return (
      unrepaired.find(({ effect }) => effect === "stop") ??
      unrepaired.findLast((one) => one.effect === "crash" && recent.includes(one)) ??
      unrepaired.findLast((one) => recent.includes(one))
    );
  }

  /** The latest fault, preferring those that are not confined to other workers. */
  #fallback(fact: Fact): Fault | undefined {
    const { hosts } = this.#cluster.kernel.network;
    const host = firstPart(this.#partOf(fact));
    const isUnrelated = (name: string): boolean =>
      name !== host && (hosts.get(name)?.kind ?? "worker") === "worker";
    const faults = this.#faults.filter((one) => fact.at - one.fact.at < ATTRIBUTION_WINDOW);
    const related = faults.findLast(
      ({ targets }) => host === "" || targets.length === 0 || !targets.map(firstPart).every(isUnrelated),
    );
    return related ?? faults.at(-1);
  }
}

export function attributeFaults(cluster: Cluster): Attribution {
  const facts = cluster.kernel.trace.factsAfter(0);
  const faults = new Map(faultsAmong(cluster, facts).map((fault) => [fault.fact, fault]));
  const attributor = new Attributor(cluster);
  for (const fact of facts) {
    if (fact.kind === "command") attributor.addCommand(fact, faults.get(fact));
    else attributor.addEffect(fact);
  }
  return { faults: [...faults.keys()], detections: attributor.detections };
}
