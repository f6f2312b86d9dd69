/**
 * Records each change of the ledger's counts after the event that caused it, independently of scene snapshots.
 * Recounts only the pods that the event touched.
 */
import { controllerOf, isDeleting, isPodReady, objectKey } from "../../kubernetes/api/objects/meta";
import type { Pod } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import type { RecordedTable } from "../../cluster/recorded";
import type { Host } from "../../machine/kernel/host";
import type { KernelObserver } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { shimsOf } from "../../kubernetes/node/runtime/shims";
import { actualPods } from "../actual";
import { isMachinePart, isProxy } from "../views/machine-part";
import { actualOf } from "../views/pod-view";
import { daemonSetView, jobView } from "../views/workload-view";
import { workloadProgress, type Workload } from "../../cluster/diagnosis/progress";
import { workloadOf } from "../../cluster/diagnosis/workload";
import { userFailuresOf } from "../narration/user-failures";
import { renewedAt } from "../true-time";
import { append, ReplicaCounter, type Row } from "./counter";
import type { GapLog, RequestRun } from "./types";
import { isNodeReady, waitOf } from "./wait";

/** Requests at most this far apart form one run. */
const MAX_REQUEST_GAP = 10 * SECOND;
/** Limits on retained deleted workloads, and on the pods and machines remembered per workload. */
const MAX_DELETED_WORKLOADS = 100;
const MAX_RELATED_IDS = 2000;

class Recorder implements KernelObserver {
  readonly log: GapLog = { series: new Map(), closings: [], asked: [], failed: [] };
  readonly #cluster: Cluster;
  readonly #counters = new Map<string, ReplicaCounter>();
  readonly #gone = new Set<string>();
  /** The counter that each pod belongs to, by pod key. */
  readonly #countedBy = new Map<string, ReplicaCounter>();
  /** By machine, the runs of requests that could not reach it. */
  readonly #unreached = new Map<string, RequestRun[]>();
  /** By machine, the time at which its Node was deleted, or its kubelet stopped or froze. */
  readonly #lostNodes = new Map<string, number>();
  readonly #dirtyMembers = new Set<Host>();
  readonly #dirtyPods = new Set<string>();
  readonly #dirtyCounters = new Set<ReplicaCounter>();
  #isDirty = true;
  #closings = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const { recorded, kernel, machines } = cluster;
    recorded.refresh();
    this.#watchWorkloads();
    const failures = userFailuresOf(cluster);
    recorded.pods.watch((key, next, prev) => {
      failures.onPod(next, prev);
      if (prev && isServing(prev) && !(next && isServing(next))) this.#noteLoss(key, prev);
      this.#touch(key);
    });
    recorded.nodes.watch((name, next, prev) => {
      if (!next || !prev) this.#setLost(name, !next);
      if (
        prev &&
        (next?.spec.taints?.length !== prev.spec.taints?.length || isNodeReady(next) !== isNodeReady(prev))
      )
        this.#touchAll(({ spec }) => spec.nodeName === name);
    });
    let requests = 0;
    machines.users.control.onOutcome = (outcome) => {
      const sent = outcome.at - outcome.took;
      extend(this.log.asked, sent, ++requests);
      if (outcome.error === "") return;
      extend(this.log.failed, sent, requests);
      failures.onFailure(outcome);
      if (failures.last?.key !== "machine-unreachable") return;
      const runs = this.#unreached.get(failures.last.name) ?? [];
      this.#unreached.set(failures.last.name, runs);
      extend(runs, sent, requests);
    };
    this.flush();
    kernel.observer = this;
  }

  changed({ name, host, group, alive, frozen }: Process): void {
    if (name === "kubelet") this.#setLost(host.name, !alive || frozen);
    if (name === "etcd") {
      this.#dirtyMembers.add(host);
      this.#isDirty = true;
    } else if (group !== undefined)
      for (const { config } of shimsOf(host).sandboxes.values())
        if (group.includes(config.podUid)) this.#touch(`${config.namespace}/${config.name}`);
  }

  flush(): void {
    if (!this.#isDirty) return;
    for (const host of this.#dirtyMembers) this.#cluster.recorded.refresh(host);
    for (const key of this.#dirtyPods) this.#count(key);
    for (const counter of this.#dirtyCounters) this.#note(counter);
    for (const dirty of [this.#dirtyMembers, this.#dirtyPods, this.#dirtyCounters])
      if (dirty.size > 0) dirty.clear();
    this.#isDirty = false;
  }

  #watchWorkloads(): void {
    const { recorded } = this.#cluster;
    this.#watch("Deployment", recorded.deployments, plainRow);
    this.#watch("ReplicaSet", recorded.replicaSets, (one) => (controllerOf(one) ? undefined : plainRow(one)));
    this.#watch("ReplicationController", recorded.replicationControllers, plainRow);
    this.#watch("StatefulSet", recorded.statefulSets, plainRow);
    this.#watch("DaemonSet", recorded.daemonSets, (one) =>
      isProxy(one.metadata.namespace, one.spec.template.spec) ? undefined : daemonSetView(one, []),
    );
    this.#watch("Job", recorded.jobs, (one) => jobView(one, []));
  }

  #watch<T extends Workload>(
    kind: string,
    table: RecordedTable<T>,
    rowOf: (object: T) => Row | undefined,
  ): void {
    table.watch((key, next, prev) => {
      const id = `${kind}/${key}`;
      const row = next && rowOf(next);
      const known = this.#counters.get(id);
      // Pods can move to another row without changing themselves.
      if (
        this.#cluster.kernel.observer &&
        ((row && !known) || (next && controllerOf(next)?.name) !== (prev && controllerOf(prev)?.name))
      )
        this.#touchAll(
          (pod) =>
            controllerOf(pod)?.name === (next ?? prev)?.metadata.name ||
            workloadOf(this.#cluster.recorded, pod) === id,
        );
      const counter = known ?? (row && new ReplicaCounter(id));
      if (!counter) return;
      counter.row = row;
      if (next?.metadata.generation !== prev?.metadata.generation) counter.restart(this.#cluster.kernel.now);
      if (next) counter.progress = workloadProgress(next);
      this.#counters.set(id, counter);
      this.log.series.set(id, counter.series);
      this.#dirtyCounters.add(counter);
      this.#isDirty = true;
    });
  }

  #setLost(node: string, isLost: boolean): void {
    if (!isLost) this.#lostNodes.delete(node);
    else if (!this.#lostNodes.has(node)) this.#lostNodes.set(node, this.#cluster.kernel.now);
  }

  /** Dates the loss of a replica back to that of its node, or to the first request that could not reach it. */
  #noteLoss(key: string, { spec: { nodeName = "" } }: Pod): void {
    const { recorded, kernel } = this.#cluster;
    const counter = this.#countedBy.get(key);
    if (!counter || isNodeReady(recorded.nodes.get(nodeName))) return;
    const run = this.#unreached.get(nodeName)?.at(-1);
    counter.lostAt = Math.min(
      counter.lostAt,
      this.#lostNodes.get(nodeName) ?? Infinity,
      cutOffAt(this.#cluster, nodeName),
      run && kernel.now < run.to + MAX_REQUEST_GAP ? run.from : Infinity,
    );
  }

  #touch(key: string): void {
    this.#dirtyPods.add(key);
    this.#isDirty = true;
  }

  #touchAll(matches: (pod: Pod) => boolean): void {
    for (const pod of this.#cluster.recorded.pods.values()) if (matches(pod)) this.#touch(objectKey(pod));
  }

  #count(key: string): void {
    const { recorded, kernel } = this.#cluster;
    const before = this.#countedBy.get(key);
    const wasReady = before?.ready.has(key) === true;
    if (before) {
      for (const counted of [before.ready, before.failed, before.terminating, before.waits, this.#countedBy])
        counted.delete(key);
      this.#dirtyCounters.add(before);
    }
    const pod = recorded.pods.get(key);
    const counter = pod && this.#counters.get(workloadOf(recorded, pod));
    if (!counter || isMachinePart(pod)) return;
    this.#countedBy.set(key, counter);
    this.#dirtyCounters.add(counter);
    const { uid } = pod.metadata;
    const { nodeName = "" } = pod.spec;
    const host = kernel.network.hosts.get(nodeName);
    if (host && actualOf(actualPods(host).get(uid), pod) === "ready") counter.ready.add(key);
    else if (isServing(pod)) counter.failed.add(key);
    if (isDeleting(pod)) counter.terminating.add(key);
    const wait = waitOf(pod, recorded.nodes.get(nodeName));
    if (wait) counter.waits.set(key, wait);
    if ((wasReady && !counter.ready.has(key)) || wait?.key === "toleration" || wait?.key === "node")
      counter.series.disruptedAt.set(nodeName, kernel.now);
    trim(counter.series.about.add(uid).add(nodeName), MAX_RELATED_IDS);
  }

  #note(counter: ReplicaCounter): void {
    const { now: at, trace } = this.#cluster.kernel;
    const closed = counter.note(at);
    if (closed)
      append(this.log.closings, {
        ...closed,
        number: ++this.#closings,
        workload: counter.id,
        at,
        fact: trace.lastFact,
      });
    if (counter.row) this.#gone.delete(counter.id);
    else trim(this.#gone.add(counter.id), MAX_DELETED_WORKLOADS, this.#counters, this.log.series);
  }
}

/** Evicts the oldest keys over `limit` from the set and from `maps`. */
function trim(keys: Set<string>, limit: number, ...maps: readonly Map<string, unknown>[]): void {
  for (const key of keys) {
    if (keys.size <= limit) return;
    for (const one of [keys, ...maps]) one.delete(key);
  }
}

/** When a cut ended the node's heartbeats, or Infinity. A cut that a heartbeat followed did not. */
function cutOffAt({ recorded, kernel: { network } }: Cluster, node: string): Micros {
  const host = network.hosts.get(node);
  const lease = recorded.leases.get(`kube-node-lease/${node}`);
  const at = host && network.cutAt.get(host);
  return host && lease && at !== undefined && at >= renewedAt(lease, host) ? at : Infinity;
}

const isServing = (pod: Pod): boolean => isPodReady(pod) && !isDeleting(pod);

interface Replicated {
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly readyReplicas?: number };
}

const plainRow = ({ spec, status }: Replicated): Row => ({
  want: spec.replicas ?? 1,
  believedReady: status.readyReplicas ?? 0,
});

function extend(runs: RequestRun[], sent: number, number: number): void {
  const run = runs.at(-1);
  if (run === undefined || sent > run.to + MAX_REQUEST_GAP) {
    append(runs, { from: sent, to: sent, first: number, last: number, count: 1 });
    return;
  }
  run.from = Math.min(run.from, sent);
  run.to = Math.max(run.to, sent);
  run.last = number;
  run.count++;
}

/** Returns a cluster's gap log. Recording starts at the first call, so pass this as `onOpen` for a full log. */
export function gapLogOf(cluster: Cluster): GapLog {
  const { observer } = cluster.kernel;
  return (observer instanceof Recorder ? observer : new Recorder(cluster)).log;
}
