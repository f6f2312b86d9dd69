import { Lazy } from "../../../../shared/lazy";
import { klogS } from "../../../api/klog";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { nodes } from "../../../api/kinds/node";
import { conditionStatus } from "../../../api/objects/meta";
import type { Node } from "../../../api/types";
import { nodeRef, type EventRecorder } from "../../../client/event-recorder";
import type { RestClient } from "../../../client/rest-client";
import { Future } from "../../../../machine/kernel/future";
import type { Process } from "../../../../machine/kernel/process";
import { Signal, within, type Task } from "../../../../machine/kernel/task";
import type { Micros } from "../../../../machine/kernel/time";
import type { keepClientCertificate } from "../certificates";
import { DEFAULT_HEARTBEAT, REGISTER_BACKOFF_INITIAL, REGISTER_BACKOFF_MAX } from "../defaults";
import { KUBELET_PAIR } from "../launch";
import { initialNode, nodeStatus, sameConditions, type NodeFacts, type NodeHealth } from "./node-object";

type NodeStatus = Node["status"];

export const clientCertificate = new Lazy<typeof keepClientCertificate>("a kubelet's own certificate");

/** Registers the node and reports its status (`pkg/kubelet/kubelet_node_status.go`). */
export class NodeAgent {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;
  readonly #facts: NodeFacts;
  readonly #health: () => NodeHealth;
  readonly #poke: Signal;
  /** Settles with the uid of the Node object. */
  readonly registered: Future<string>;
  /** A hook for other periodic checks, called every 10 s. */
  onTick: (() => void) | undefined;
  #poked = false;
  #isCordoned = false;
  #reported: NodeStatus | undefined;
  #reportedAt: Micros = 0;
  #jitter: Micros = 0;
  #node: Node | undefined;
  #last: { readonly node: Node | undefined; readonly health: NodeHealth } | undefined;

  constructor(
    process: Process,
    client: RestClient,
    recorder: EventRecorder,
    facts: NodeFacts,
    health: () => NodeHealth,
  ) {
    this.#process = process;
    this.#client = client;
    this.#recorder = recorder;
    this.#facts = facts;
    this.#health = health;
    this.#poke = new Signal(process.kernel);
    this.registered = new Future(process.kernel);
  }

  /** Triggers an immediate status update. */
  poke(): void {
    this.#poked = true;
    this.#poke.notify();
  }

  /** Records the latest Node from the API, or its deletion. */
  observe(node: Node | undefined): void {
    this.#node = node;
    if (node === undefined) this.#reported = undefined;
  }

  *run({ statusPeriod, reportPeriod } = DEFAULT_HEARTBEAT): Task {
    const { host, nodeName, rotatesCertificate = false } = this.#facts;
    // The initial certificate is not stored as PEM text. It is valid for a year, so it is not rotated.
    if (typeof host.disk.read(KUBELET_PAIR) === "string")
      this.#process.spawn("rotation", clientCertificate.get()(this.#client, nodeName, rotatesCertificate));
    yield* this.#register();
    if (statusPeriod > DEFAULT_HEARTBEAT.statusPeriod) this.#process.spawn("node checks", this.#tick());
    const rng = this.#process.kernel.rng(`kubelet/${this.#process.host.name}`);
    for (;;) {
      this.#reportCordon();
      yield* this.#report(reportPeriod);
      if (!this.#poked) {
        // Add up to 4% jitter to spread the nodes' updates over time.
        yield* within(this.#poke.wait(), rng.jitter(statusPeriod, 4));
      }
      this.#process.kernel.setQuiet(!this.#poked);
      this.#poked = false;
      this.onTick?.();
    }
  }

  /** Keeps the checks of `onTick` at their own period when the status loop is slower. */
  *#tick(): Task {
    for (;;) {
      yield DEFAULT_HEARTBEAT.statusPeriod;
      this.#process.kernel.setQuiet(true);
      this.onTick?.();
    }
  }

  *#register(): Task {
    let wait = REGISTER_BACKOFF_INITIAL;
    for (;;) {
      const { metadata, spec } = initialNode(this.#facts);
      const status = nodeStatus(this.#facts, this.#health(), [], this.#process.wallTime);
      const draft = { apiVersion: "v1", kind: "Node", metadata, spec, status };
      const made = yield* this.#client.create<Node>(nodes, undefined, draft);
      if (made.ok) {
        this.#node = made.value;
        this.#reportConditions(undefined, status);
        this.#reportAllocatable();
        this.registered.resolve(made.value.metadata.uid);
        klogS(this.#process, "I", "kubelet_node_status.go:78", "Successfully registered node", {
          node: made.value.metadata.name,
        });
        return;
      }
      if (made.error.reason === "AlreadyExists" && (yield* this.#adopt(status))) return;
      klogS(this.#process, "E", "kubelet_node_status.go:106", "Unable to register node with API server", {
        err: made.error.message ?? "",
        node: this.#facts.nodeName,
      });
      yield wait;
      wait = Math.min(wait * 2, REGISTER_BACKOFF_MAX);
    }
  }

  /** Updates the labels of a Node that was already registered. */
  *#adopt(initial: NodeStatus): Task<boolean> {
    const { nodeName, labels, host } = this.#facts;
    const found = yield* this.#client.get<Node>(nodes, undefined, nodeName);
    if (!found.ok) return false;
    const node = found.value;
    const lacks: Record<string, string> = {};
    let lacking = false;
    for (const key in labels) {
      if (node.metadata.labels?.[key] === labels[key]) continue;
      lacks[key] = labels[key] as string;
      lacking = true;
    }
    if (lacking) {
      const patch = { type: "strategic", body: { metadata: { labels: lacks } } } as const;
      const patched = yield* this.#client.patch<Node>(nodes, undefined, nodeName, patch);
      if (!patched.ok) return false;
    }
    this.#node = node;
    // Upstream records the conditions whenever it builds an initial Node. Its container manager starts before
    // registration, and needs an initial Node only if there is no stored one. Hence the two orders.
    this.#reportAllocatable();
    this.#reportConditions(undefined, initial);
    const before = node.status.nodeInfo?.bootID;
    const next = initial.nodeInfo?.bootID;
    if (before !== undefined && before !== "" && before !== next) {
      this.event("Warning", "Rebooted", `Node ${host.name} has been rebooted, boot id: ${next}`);
    }
    this.registered.resolve(node.metadata.uid);
    return true;
  }

  /** Reports the status if it has changed, or has not been reported for `period`. */
  *#report(period: Micros): Task {
    const { now } = this.#process;
    const before = this.#node?.status;
    const due = now - this.#reportedAt >= period + this.#jitter;
    const health = this.#health();
    if (!due && this.#reported !== undefined && this.#seen(health)) return;
    const status = withExtendedResources(
      nodeStatus(this.#facts, health, before?.conditions ?? [], this.#process.wallTime),
      before,
    );
    const reported = this.#reported;
    const changed =
      reported === undefined ||
      reported.images !== status.images ||
      !deepEqual(before?.volumesInUse, status.volumesInUse) ||
      Object.keys(status.allocatable ?? {}).some((name) => before?.allocatable?.[name] === undefined) ||
      extendedIn(before).some((name) => before?.allocatable?.[name] !== status.allocatable?.[name]) ||
      // The node controller may have changed the conditions after missed heartbeats.
      !sameConditions(before?.conditions ?? [], status.conditions ?? []);
    if (!changed && !due) return;
    const body = { status: statusBody(before ?? {}, status) };
    const patch = { type: "strategic", subresource: "status", body, quiet: !changed } as const;
    const result = yield* this.#client.patch<Node>(nodes, undefined, this.#facts.nodeName, patch);
    if (!result.ok) {
      klogS(this.#process, "E", "kubelet_node_status.go:549", "Error updating node status, will retry", {
        err: result.error.message ?? "",
      });
      // The status was not stored, so the next check rebuilds it.
      this.#last = undefined;
      // A kubelet registers only once: a deleted Node stays deleted until the kubelet restarts.
      if (result.error.code === 404) this.observe(undefined);
      return;
    }
    this.#node = result.value;
    this.#reportConditions(before, status);
    this.#reported = status;
    this.#reportedAt = now;
    const rng = this.#process.kernel.rng(`kubelet/${this.#process.host.name}`);
    // After a change, jitter the next report by up to half a period in either direction.
    this.#jitter = changed ? rng.below(period) - period / 2 : 0;
  }

  /** Whether the status inputs are unchanged, so that rebuilding it can be skipped. */
  #seen(health: NodeHealth): boolean {
    const last = this.#last;
    const node = this.#node;
    this.#last = { node, health };
    if (last === undefined || last.node !== node) return false;
    const { errors, memoryPressure, images } = last.health;
    if (memoryPressure !== health.memoryPressure || images !== health.images) return false;
    if (last.health.diskPressure !== health.diskPressure) return false;
    if (last.health.volumesInUse !== health.volumesInUse) return false;
    return errors.length === health.errors.length && errors.every((e, i) => e === health.errors[i]);
  }

  #reportCordon(): void {
    const isCordoned = this.#node?.spec.unschedulable === true;
    if (isCordoned === this.#isCordoned) return;
    this.#isCordoned = isCordoned;
    const reason = isCordoned ? "NodeNotSchedulable" : "NodeSchedulable";
    this.event("Normal", reason, `Node ${this.#facts.nodeName} status is now: ${reason}`);
  }

  #reportAllocatable(): void {
    this.event("Normal", "NodeAllocatableEnforced", "Updated Node Allocatable limit across pods");
  }

  /** Records an Event for each changed condition, except for the initial value of Ready (`nodestatus/setters.go`). */
  #reportConditions(before: NodeStatus | undefined, status: NodeStatus): void {
    const name = this.#facts.nodeName;
    for (const [type, whenTrue, whenFalse] of EVENTS) {
      const now = conditionStatus(status.conditions, type);
      if (conditionStatus(before?.conditions, type) === now || (type === "Ready" && before === undefined))
        continue;
      const reason = now === "True" ? whenTrue : whenFalse;
      this.event("Normal", reason, `Node ${name} status is now: ${reason}`);
    }
  }

  event(type: "Normal" | "Warning", reason: string, message: string): void {
    this.#recorder.event(nodeRef(this.#facts.nodeName), type, reason, message);
  }
}

const EVENTS = [
  ["MemoryPressure", "NodeHasInsufficientMemory", "NodeHasSufficientMemory"],
  ["DiskPressure", "NodeHasDiskPressure", "NodeHasNoDiskPressure"],
  ["PIDPressure", "NodeHasInsufficientPID", "NodeHasSufficientPID"],
  ["Ready", "NodeReady", "NodeNotReady"],
] as const;

/** The names of a node's extended resources. */
const extendedIn = (status: NodeStatus | undefined): readonly string[] =>
  Object.keys(status?.allocatable ?? {}).filter((name) => name.includes("/"));

/** Makes capacity advertised by other clients allocatable too. */
function withExtendedResources(status: NodeStatus, before: NodeStatus | undefined): NodeStatus {
  const others = Object.entries(before?.capacity ?? {}).filter(
    ([name]) => status.capacity?.[name] === undefined,
  );
  if (others.length === 0) return status;
  const more = Object.fromEntries(others);
  return {
    ...status,
    capacity: { ...status.capacity, ...more },
    allocatable: { ...status.allocatable, ...more },
  };
}

/** Builds a patch of the changed fields. Conditions are always included, to update their heartbeat. */
function statusBody(before: NodeStatus, status: NodeStatus): Partial<NodeStatus> {
  const body: Record<string, unknown> = {};
  const from = before as Readonly<Record<string, unknown>>;
  const to = status as Readonly<Record<string, unknown>>;
  // The cloud provider owns the addresses once they are set.
  for (const key in to) {
    if (key === "addresses" && before.addresses !== undefined && before.addresses.length > 0) continue;
    if (key === "conditions" || !deepEqual(from[key], to[key])) body[key] = to[key];
  }
  const gone = extendedIn(before).filter((name) => status.allocatable?.[name] === undefined);
  if (gone.length > 0)
    body["allocatable"] = { ...status.allocatable, ...Object.fromEntries(gone.map((name) => [name, null])) };
  if (before.volumesInUse !== undefined && status.volumesInUse === undefined) body["volumesInUse"] = null;
  return body;
}
