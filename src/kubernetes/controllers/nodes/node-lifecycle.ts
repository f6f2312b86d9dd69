/**
 * Monitors node heartbeats, mirrors conditions as taints, and triggers evictions, throttled when many nodes fail at
 * once (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`).
 */
import { klogS, type LogValues } from "../../api/klog";
import { leases } from "../../api/kinds/lease";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import { conditionStatus, podCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { Lease, Node, Pod } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { KernelEvent } from "../../../machine/kernel/event-queue";
import { inRound, SyncRound } from "../../client/sync-round";
import type { Process } from "../../../machine/kernel/process";
import { Signal, within, type Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { NOT_READY, UNREACHABLE, hasNoExecute, noScheduleChange, writeTaintChange } from "./condition-taints";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import { NodeHealths, silencedConditions, type ReadyStatus } from "./node-health";
import { measureNodes } from "./node-report";
import { PODS_BY_NODE, podsByNode } from "../pods/pods-by-node";
import type { Controller } from "../table";
import { clearCause } from "../../client/clear-cause";
import { ZoneQueue } from "./zone-queue";
import {
  EXCLUDED,
  EVICTION_RATE,
  evaluateZones,
  zoneKey,
  type ZoneCount,
  type ZoneState,
} from "./zone-state";

const NAME = "node-lifecycle-controller";
const MONITOR_PERIOD = 5 * SECOND;
/** The polling period and retry delay of the taint queues. */
const TAINT_PERIOD = 100 * MS;
const TAINT_RETRY = 50 * MS;
const STATUS_TRIES = 5;
const STATUS_RETRY = 20 * MS;
const NODE_WORKERS = 8;
const POD_WORKERS = 4;
/** Limits concurrent node updates. */
const MONITOR_WORKERS = 8;

export const nodeLifecycleController = (context: ControllerContext): Controller => new NodeLifecycle(context);

class NodeLifecycle {
  readonly nodeEngine: Engine;
  readonly podEngine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;
  readonly #nodes: Informer<Node>;
  readonly #leases: Informer<Lease>;
  /** Heartbeats by node. */
  readonly #heartbeats = new Map<string, Lease>();
  readonly #pods: Informer<Pod>;
  readonly #healths: NodeHealths;
  readonly #config: ControllerContext["nodeConfig"];
  /** Nodes whose registration has been recorded. */
  readonly #known = new Map<string, Node>();
  /** Nodes for which marking pods not ready must be retried. */
  readonly #retry = new Set<string>();
  readonly #queues = new Map<string, ZoneQueue>();
  #zoneStates: ReadonlyMap<string, ZoneState> = new Map();
  /** The event that last changed each node's Ready condition, recorded as the cause of its taints. */
  readonly #causes = new Map<string, KernelEvent>();
  readonly #queued: Signal;
  #monitoredAt: Micros = 0;

  constructor(context: ControllerContext) {
    const { process, informers } = context;
    this.#process = process;
    this.#healths = new NodeHealths(context.nodeConfig?.monitorGrace);
    this.#config = context.nodeConfig;
    this.#client = context.client(NAME);
    this.#recorder = context.recorder("node-controller");
    this.#queued = new Signal(process.kernel);
    this.#nodes = informers.informer(nodes);
    this.#leases = informers.informer(leases, { namespace: "kube-node-lease" });
    this.#pods = informers.informer(pods);
    podsByNode(this.#pods);
    this.nodeEngine = new Engine(process, {
      name: NAME,
      workers: NODE_WORKERS,
      sync: (key) => this.#mirrorConditions(key),
    });
    this.podEngine = new Engine(process, {
      name: `${NAME}-pods`,
      workers: POD_WORKERS,
      sync: (key) => this.#checkPod(key),
    });
    this.#watch();
  }

  start(): void {
    const synced = [this.#nodes.synced, this.#leases.synced, this.#pods.synced];
    this.nodeEngine.start(synced);
    this.podEngine.start(synced);
    this.#process.spawn(NAME, this.#begin());
  }

  #watch(): void {
    const mirror = (node: Node) => {
      if (noScheduleChange(node) !== undefined) this.nodeEngine.enqueue(node);
    };
    this.#nodes.addHandler({
      onAdd: mirror,
      onUpdate: (old, node) => {
        if (old.status.conditions !== node.status.conditions) this.#noteCause(old, node);
        if (old.spec.taints?.length !== node.spec.taints?.length) this.#reportLoop();
        mirror(node);
      },
      onDelete: (node) => this.#causes.delete(node.metadata.name),
    });
    const beat = (lease: Lease) => this.#heartbeats.set(lease.metadata.name, lease);
    this.#leases.addHandler({
      onAdd: beat,
      onUpdate: (_old, lease) => beat(lease),
      onDelete: (lease) => this.#heartbeats.delete(lease.metadata.name),
    });
    this.#pods.addHandler({
      onAdd: (pod) => this.#podBound(undefined, pod),
      onUpdate: (old, pod) => this.#podBound(old, pod),
    });
  }

  #noteCause(old: Node, node: Node): void {
    const before = conditionStatus(old.status.conditions, "Ready");
    if (before === conditionStatus(node.status.conditions, "Ready")) return;
    this.#causes.set(node.metadata.name, this.#process.kernel.context);
  }

  /** Marks a newly bound pod not ready if its node is not Ready. */
  #podBound(old: Pod | undefined, pod: Pod): void {
    const { nodeName } = pod.spec;
    if (nodeName === undefined || nodeName === "" || old?.spec.nodeName === nodeName) return;
    const ready = this.#healths.get(nodeName)?.ready;
    if (ready !== undefined && ready.status !== "True") this.podEngine.enqueue(pod);
  }

  get engine(): readonly Engine[] {
    return [this.nodeEngine, this.podEngine];
  }

  silentAt(name: string): Micros | undefined {
    const period = this.#config?.monitorPeriod ?? MONITOR_PERIOD;
    return this.#healths.silentAt(name, this.#heartbeats.get(name), this.#monitoredAt, period);
  }

  *#begin(): Task {
    yield* this.#nodes.synced;
    yield* this.#leases.synced;
    yield* this.#pods.synced;
    this.#process.spawn(`${NAME} taints`, this.#taintInTurn());
    for (;;) {
      clearCause(this.#process.kernel);
      yield* this.#monitor();
      clearCause(this.#process.kernel);
      yield this.#config?.monitorPeriod ?? MONITOR_PERIOD;
    }
  }

  *#mirrorConditions(name: string): Task<SyncError> {
    const node = this.#nodes.get(name);
    const change = node === undefined ? undefined : noScheduleChange(node);
    if (node === undefined || change === undefined) return undefined;
    const keys = (list: readonly { readonly key: string }[]) =>
      list.map(({ key }) => key).join(" ") || "none";
    this.nodeEngine.decide(
      name,
      ["taints", keys(change.add)],
      ["no-taints", keys(change.remove)],
      "write its taints",
    );
    return yield* writeTaintChange(this.#client, node, change);
  }

  *#checkPod(key: string): Task<SyncError> {
    const pod = this.#pods.get(key);
    const ready = this.#healths.get(pod?.spec.nodeName ?? "")?.ready;
    if (pod === undefined || ready === undefined || ready.status === "True") return undefined;
    return yield* this.#markPodNotReady(pod);
  }

  /** Runs one monitor pass. Healthy nodes take a fast path. */
  *#monitor(): Task {
    this.#greet();
    const { now } = this.#process;
    const { rounds } = this.#process.kernel;
    this.#monitoredAt = now;
    const zones = new Map<string, ZoneCount>();
    const unhealthy: Node[] = [];
    for (const node of this.#nodes.values()) {
      const { name } = node.metadata;
      const { observed, silent } = this.#healths.observe(
        node,
        this.#heartbeats.get(name),
        now,
        this.#process.wallTime,
      );
      if (observed === "True" && !silent && !this.#isMarked(node)) this.#count(zones, node, true);
      else unhealthy.push(node);
      const check = rounds && !silent && this.#noteLook(new SyncRound(this.#process, NAME, name), node);
      if (check) rounds.addHeartbeatCheck(check);
    }
    if (unhealthy.length > 0) this.#reportLoop();
    // The list of rounds has only the node with the oldest heartbeat.
    const quietest = rounds && this.#healths.quietest();
    if (quietest)
      rounds.end(
        this.#noteLook(rounds.sample(new SyncRound(this.#process, NAME, quietest.metadata.name)), quietest),
      );
    if (unhealthy.length > 0) {
      const workers = Math.min(MONITOR_WORKERS, unhealthy.length);
      const threads = Array.from({ length: workers }, () =>
        this.#process.spawn(`${NAME} monitor`, this.#lookAfter(unhealthy, zones)),
      );
      for (const thread of threads) yield* thread.done;
    }
    yield* this.#handleDisruption(zones);
    this.#reportLoop();
  }

  #reportLoop(): void {
    const isTainting = (node: Node): boolean => this.#queues.get(this.#zone(node))?.rate !== 0;
    const pass = { at: this.#monitoredAt, now: this.#process.now, healths: this.#healths, isTainting };
    this.nodeEngine.loop?.report("nodes", measureNodes(this.#nodes.values(), pass, this.#nextTurn()));
  }

  #noteLook(round: SyncRound | undefined, node: Node): SyncRound | undefined {
    if (!round) return undefined;
    const key = node.metadata.name;
    round.read({ def: nodes, key, object: node, revision: this.#nodes.resourceVersion });
    round.read({
      def: leases,
      key,
      object: this.#heartbeats.get(key),
      revision: this.#leases.resourceVersion,
    });
    round.silence = this.#healths.silence(key, this.#process.now);
    return round;
  }

  #greet(): void {
    for (const node of this.#nodes.values()) {
      const { name } = node.metadata;
      if (this.#known.has(name)) continue;
      this.#known.set(name, node);
      this.#recordEvent(node, "RegisteredNode", `Node ${name} event: Registered Node ${name} in Controller`);
    }
    if (this.#known.size === this.#nodes.size) return;
    for (const [name, node] of [...this.#known]) {
      if (this.#nodes.get(name) !== undefined) continue;
      this.#known.delete(name);
      this.#healths.delete(name);
      for (const queue of this.#queues.values()) queue.remove(name);
      this.#recordEvent(node, "RemovingNode", `Node ${name} event: Removing Node ${name} from Controller`);
    }
  }

  #recordEvent(node: Node, reason: string, message: string): void {
    this.#recorder.event(node, "Normal", reason, message);
  }

  #queue(zone: string): ZoneQueue {
    let queue = this.#queues.get(zone);
    if (queue === undefined) this.#queues.set(zone, (queue = new ZoneQueue(EVICTION_RATE)));
    return queue;
  }

  /** Whether the node has or is queued for one of this controller's NoExecute taints, or has a pending retry. */
  #isMarked(node: Node): boolean {
    const { name } = node.metadata;
    return hasNoExecute(node) || this.#queue(this.#zone(node)).has(name) || this.#retry.has(name);
  }

  #zone(node: Node): string {
    return this.#healths.get(node.metadata.name)?.zone ?? zoneKey(node);
  }

  #count(zones: Map<string, ZoneCount>, node: Node, ready: boolean): void {
    if (node.metadata.labels?.[EXCLUDED] !== undefined) return;
    const zone = this.#zone(node);
    let count = zones.get(zone);
    if (count === undefined) zones.set(zone, (count = { ready: 0, notReady: 0 }));
    if (ready) count.ready++;
    else count.notReady++;
  }

  *#lookAfter(unhealthy: Node[], zones: Map<string, ZoneCount>): Task {
    for (let node = unhealthy.pop(); node !== undefined; node = unhealthy.pop()) {
      yield* inRound(this.#process, NAME, node.metadata.name, this.#lookAfterOne(node, zones));
    }
  }

  *#lookAfterOne(node: Node, zones: Map<string, ZoneCount>): Task {
    const { name } = node.metadata;
    this.#noteLook(this.nodeEngine.round, node);
    const found = yield* this.#updateHealth(node);
    if (found === undefined) return;
    const { observed, current } = found;
    this.#count(zones, found.node, current === "True");
    yield* this.#markForEviction(found.node, current);
    const fell = current !== "True" && observed === "True";
    if (fell) {
      const values = { status: "NodeNotReady", node: name };
      const message = "Recording status change event message for node";
      klogS(this.#process, "I", "controller_utils.go:186", message, values);
    }
    if (fell) this.#recordEvent(node, "NodeNotReady", `Node ${name} status is now: NodeNotReady`);
    if (fell || (this.#retry.has(name) && observed !== "True")) {
      const failed = yield* this.#markPodsNotReady(name);
      if (failed) {
        this.#retry.add(name);
        return;
      }
    }
    this.#retry.delete(name);
  }

  /** Marks an unresponsive node Unknown. Returns the old and new Ready status, or undefined on failure. */
  *#updateHealth(
    listed: Node,
  ): Task<{ node: Node; observed: ReadyStatus; current: ReadyStatus } | undefined> {
    const { name } = listed.metadata;
    let node = listed;
    for (let tries = 0; tries < STATUS_TRIES; tries++) {
      const { now } = this.#process;
      const { observed, silent } = this.#healths.observe(
        node,
        this.#heartbeats.get(name),
        now,
        this.#process.wallTime,
      );
      const conditions = silent ? silencedConditions(node, this.#process.wallTime) : node.status.conditions;
      if (conditions === node.status.conditions) return { node, observed, current: observed };
      const values = { node: name, nodeConditionType: "Ready", currentStatus: observed };
      klogS(this.#process, "I", "node_lifecycle_controller.go:960", "Node hasn't been updated", values);
      const next: Node = { ...node, status: { ...node.status, conditions: [...(conditions ?? [])] } };
      const written = yield* this.#client.update(nodes, next, { subresource: "status" });
      if (written.ok) {
        this.#healths.noteOwnWrite(written.value);
        return { node: written.value, observed, current: "Unknown" };
      }
      yield STATUS_RETRY;
      const fresh = yield* this.#client.get(nodes, undefined, name);
      if (!fresh.ok) return undefined;
      node = fresh.value;
    }
    return undefined;
  }

  /** Queues an unready node for a NoExecute taint, or untaints a ready one. */
  *#markForEviction(node: Node, ready: ReadyStatus): Task {
    const queue = this.#queue(this.#zone(node));
    const { name, uid } = node.metadata;
    if (ready === "True") {
      yield* this.#markReachable(node);
      return;
    }
    const [wanted, other] = ready === "False" ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
    if (hasNoExecute(node, other)) {
      yield* this.#swap(node, wanted, other);
      return;
    }
    if (!hasNoExecute(node, wanted)) queue.remove(name);
    if (queue.add(name, uid, this.#process.now)) this.#queued.notify();
  }

  *#markReachable(node: Node): Task {
    this.#queue(this.#zone(node)).remove(node.metadata.name);
    if (!hasNoExecute(node)) return;
    this.#actFor(node.metadata.name);
    const remove = [NOT_READY, UNREACHABLE].map((key) => ({ key, effect: "NoExecute" }));
    yield* writeTaintChange(this.#client, node, { add: [], remove });
  }

  /** Returns true if the taint was applied. */
  *#swap(node: Node, wanted: string, other: string): Task<boolean> {
    this.#actFor(node.metadata.name);
    const change = {
      add: [{ key: wanted, effect: "NoExecute" }],
      remove: [{ key: other, effect: "NoExecute" }],
    };
    return (yield* writeTaintChange(this.#client, node, change)) === undefined;
  }

  /** Adopts the node's last change as the current cause. */
  #actFor(name: string): void {
    const cause = this.#causes.get(name);
    if (cause !== undefined) this.#process.kernel.adopt(cause);
  }

  *#handleDisruption(zones: ReadonlyMap<string, ZoneCount>): Task {
    const { now } = this.#process;
    const { states, rates, stopsAll, resumes } = evaluateZones(zones, this.#zoneStates);
    this.#logZones(states, stopsAll, resumes);
    this.#zoneStates = states;
    if (resumes) this.#healths.renewAll(now);
    for (const [zone, rate] of rates) {
      this.#queue(zone).setRate(rate, now);
      this.#queued.notify();
    }
    if (!stopsAll) return;
    for (const node of this.#nodes.list())
      yield* inRound(this.#process, NAME, node.metadata.name, this.#markReachable(node));
  }

  #logZones(states: ReadonlyMap<string, ZoneState>, stopsAll: boolean, resumes: boolean): void {
    const log = (line: number, message: string, values: LogValues = {}): void =>
      klogS(this.#process, "I", `node_lifecycle_controller.go:${line}`, message, values);
    if (stopsAll)
      log(1026, "Controller detected that all Nodes are not-Ready. Entering master disruption mode");
    if (resumes) log(1041, "Controller detected that some Nodes are Ready. Exiting master disruption mode");
    if (stopsAll || resumes) return;
    for (const [zone, newState] of states) {
      if (this.#zoneStates.get(zone) === newState) continue;
      log(1080, "Controller detected that zone is now in new state", { zone, newState });
    }
  }

  /** Taints nodes NoExecute as fast as their zones' rates allow. */
  *#taintInTurn(): Task {
    for (;;) {
      clearCause(this.#process.kernel);
      const at = this.#nextTurn();
      if (at === undefined) {
        yield this.#queued.wait();
        continue;
      }
      const delay = Math.max(0, at - this.#process.now);
      // Round up to the next polling tick.
      const rest = (this.#process.now + delay) % TAINT_PERIOD;
      yield* within(this.#queued.wait(), delay + (rest === 0 ? 0 : TAINT_PERIOD - rest));
      for (const queue of this.#queues.values()) yield* this.#taintZone(queue);
      this.#reportLoop();
    }
  }

  #nextTurn(): Micros | undefined {
    let next: Micros | undefined;
    for (const queue of this.#queues.values()) {
      const at = queue.nextTime();
      if (at !== undefined && (next === undefined || at < next)) next = at;
    }
    return next;
  }

  *#taintZone(queue: ZoneQueue): Task {
    for (let turn = queue.take(this.#process.now); turn !== undefined; turn = queue.take(this.#process.now)) {
      if (yield* inRound(this.#process, NAME, turn.node, this.#taint(turn.node))) queue.done(turn.node);
      else queue.retry(turn.node, this.#process.now + TAINT_RETRY);
    }
  }

  /** Returns false to retry. */
  *#taint(name: string): Task<boolean> {
    const node = this.#nodes.get(name);
    const ready = conditionStatus(node?.status.conditions, "Ready");
    if (node === undefined || ready === undefined || ready === "True") return true;
    const [wanted, other] = ready === "False" ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
    this.nodeEngine.decide(name, ["data", `taint ${wanted}:NoExecute`], "none", "its turn to be tainted");
    return yield* this.#swap(node, wanted, other);
  }

  /** Returns true if any update failed. */
  *#markPodsNotReady(nodeName: string): Task<boolean> {
    let failed = false;
    for (const pod of this.#pods.byIndex(PODS_BY_NODE, nodeName)) {
      if ((yield* this.#markPodNotReady(pod)) !== undefined) failed = true;
    }
    return failed;
  }

  *#markPodNotReady(pod: Pod): Task<SyncError> {
    if (podCondition(pod, "Ready")?.status !== "True") return undefined;
    const { name, namespace, uid } = pod.metadata;
    const condition = {
      type: "Ready",
      status: "False",
      lastTransitionTime: formatTime(this.#process.wallTime),
    };
    const written = yield* this.#client.patch(pods, namespace, name, {
      type: "strategic",
      body: { metadata: { uid }, status: { conditions: [condition] } },
      subresource: "status",
    });
    if (!written.ok) return isNotFound(written.error) ? undefined : written.error;
    this.#recorder.event(pod, "Warning", "NodeNotReady", "Node is not ready");
    return undefined;
  }
}
