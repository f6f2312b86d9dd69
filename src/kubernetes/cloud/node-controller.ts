import { nodes } from "../api/kinds/node";
import { addTaint, findTaint, removeTaint } from "../api/objects/taints";
import { formatTime } from "../../shared/time/time";
import type { Node, NodeCondition, Taint } from "../api/types";
import { isNotFound } from "../client/transport-error";
import { WorkQueue } from "../client/work-queue";
import { inRound, syncRound } from "../client/sync-round";
import type { Task } from "../../machine/kernel/task";
import { MINUTE } from "../../machine/kernel/time";
import { PROVIDER, type Machine } from "./cloud-api";
import { UNINITIALIZED } from "./node-taints";
import type { CloudTools } from "./tools";

/** How often addresses of all nodes are compared with the cloud's. */
const REFRESH_PERIOD = 5 * MINUTE;

/**
 * The taint that the node lifecycle controller derives from the condition. Added immediately, so that no pod is
 * scheduled first.
 */
const NETWORK_UNAVAILABLE: Taint = { key: "node.kubernetes.io/network-unavailable", effect: "NoSchedule" };

/**
 * Initializes new nodes with their provider ID and topology (upstream
 * `staging/src/k8s.io/cloud-provider/controllers/node`).
 */
export class NodeController {
  readonly queue: WorkQueue;
  readonly #tools: CloudTools;

  constructor(tools: CloudTools) {
    this.#tools = tools;
    this.queue = new WorkQueue(tools.process, "cloud-node-controller");
    const enqueue = (node: Node) => {
      if (isUninitialized(node)) this.queue.add(node.metadata.name);
    };
    tools.nodes.addHandler({ onAdd: enqueue, onUpdate: (_old, node) => enqueue(node) });
  }

  start(): void {
    this.#tools.process.spawn(
      "cloud-node",
      this.queue.work((name) => this.#initialize(name)),
    );
    this.#tools.process.spawn("cloud-node refresh", this.#refresh());
  }

  /** Returns false to retry. */
  *#initialize(name: string): Task<boolean> {
    const node = this.#tools.nodes.get(name);
    if (node === undefined || !isUninitialized(node)) return true;
    syncRound(this.#tools.process)?.compare("its zone and addresses", "none", "write them");
    const found = yield* this.#tools.cloud.machine(name);
    if (!found.ok || found.value === undefined) return false;
    const machine = found.value;
    // The node's pods are unreachable until its route exists, so report that before pods can be scheduled.
    const status = node.status.conditions?.find((c) => c.type === "NetworkUnavailable")?.status;
    const updated = yield* this.#writeStatus(node, machine, status === undefined ? [this.#noRoute()] : []);
    if (updated === undefined) return false;
    const rest = removeTaint(updated.spec.taints, UNINITIALIZED, "NoSchedule");
    const taints = status === "False" ? rest : addTaint(rest, NETWORK_UNAVAILABLE);
    const written = yield* this.#tools.client.patch<Node>(nodes, undefined, name, {
      type: "merge",
      body: {
        metadata: { resourceVersion: updated.metadata.resourceVersion, labels: labelsOf(machine) },
        spec: { providerID: machine.providerId, taints },
      },
    });
    if (!written.ok) return isNotFound(written.error);
    this.#tools.recorder.event(written.value, "Normal", "Synced", "Node synced successfully");
    return true;
  }

  #noRoute(): NodeCondition {
    return {
      type: "NetworkUnavailable",
      status: "True",
      lastTransitionTime: formatTime(this.#tools.process.wallTime),
      reason: "NoRouteCreated",
      message: "Node created without a route",
    };
  }

  /** Returns the updated node, or undefined if the write failed. */
  *#writeStatus(node: Node, machine: Machine, conditions: readonly NodeCondition[]): Task<Node | undefined> {
    const addresses = addressesOf(node, machine);
    if (conditions.length === 0 && sameAddresses(node.status.addresses, addresses)) return node;
    const written = yield* this.#tools.client.patch<Node>(nodes, undefined, node.metadata.name, {
      type: "strategic",
      body: { status: { addresses, conditions } },
      subresource: "status",
    });
    return written.ok ? written.value : undefined;
  }

  *#refresh(): Task {
    for (;;) {
      yield REFRESH_PERIOD;
      this.#tools.process.kernel.setQuiet(true);
      const machines = yield* this.#tools.cloud.machines();
      if (!machines.ok) continue;
      for (const machine of machines.value) {
        const node = this.#tools.nodes.get(machine.name);
        if (node !== undefined && !isUninitialized(node))
          yield* inRound(
            this.#tools.process,
            this.queue.loop,
            machine.name,
            this.#writeStatus(node, machine, []),
          );
      }
    }
  }
}

function isUninitialized(node: Node): boolean {
  return findTaint(node.spec.taints, UNINITIALIZED, "NoSchedule") !== undefined;
}

function labelsOf({ instanceType, region, zone }: Machine): Record<string, string> {
  return {
    "node.kubernetes.io/instance-type": instanceType,
    "topology.kubernetes.io/region": region,
    "topology.kubernetes.io/zone": zone,
    "failure-domain.beta.kubernetes.io/region": region,
    "failure-domain.beta.kubernetes.io/zone": zone,
    "beta.kubernetes.io/instance-type": instanceType,
  };
}

type Addresses = NonNullable<Node["status"]["addresses"]>;

function addressesOf(node: Node, machine: Machine): Addresses {
  return [
    { type: "InternalIP", address: machine.ip },
    { type: "Hostname", address: node.metadata.labels?.["kubernetes.io/hostname"] ?? machine.name },
  ];
}

function sameAddresses(a: Addresses | undefined, b: Addresses): boolean {
  return (
    a?.length === b.length &&
    b.every(({ type, address }) => a.some((x) => x.type === type && x.address === address))
  );
}

/** Whether the node belongs to this provider. */
export function isOfProvider(node: Node): boolean {
  return node.spec.providerID?.startsWith(`${PROVIDER}://`) ?? false;
}
