import { nodes } from "../api/kinds/node";
import { conditionHolds } from "../api/objects/meta";
import { addTaint, findTaint, removeTaint } from "../api/objects/taints";
import { formatTime } from "../../shared/time/time";
import type { Node, Taint } from "../api/types";
import type { KernelEvent } from "../../machine/kernel/event-queue";
import { inRound, syncRound } from "../client/sync-round";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { SHUTDOWN, writeTaints } from "./node-taints";
import type { CloudTools } from "./tools";

const NAME = "cloud-node-lifecycle-controller";
const MONITOR_PERIOD = 5 * SECOND;

/**
 * Queries the cloud about nodes that are not Ready: deletes the Node of a missing machine, and taints that of a
 * stopped one (upstream `staging/src/k8s.io/cloud-provider/controllers/nodelifecycle`).
 */
export class NodeLifecycleController {
  readonly #tools: CloudTools;
  /** Nodes that are NotReady or still tainted, with the causing event. */
  readonly #suspects = new Map<string, { readonly node: Node; readonly cause: KernelEvent }>();

  constructor(tools: CloudTools) {
    this.#tools = tools;
    const note = (node: Node) => {
      const { name } = node.metadata;
      if (conditionHolds(node.status.conditions, "Ready") && shutdownTaint(node) === undefined)
        this.#suspects.delete(name);
      else {
        const cause = this.#suspects.get(name)?.cause ?? tools.process.kernel.context;
        this.#suspects.set(name, { node, cause });
      }
    };
    tools.nodes.addHandler({
      onAdd: note,
      onUpdate: (_old, node) => note(node),
      onDelete: (node) => this.#suspects.delete(node.metadata.name),
    });
  }

  start(): void {
    this.#tools.process.spawn("cloud-node-lifecycle", this.#monitor());
  }

  *#monitor(): Task {
    for (;;) {
      this.#tools.process.kernel.setQuiet(true);
      yield MONITOR_PERIOD;
      for (const name of [...this.#suspects.keys()]) {
        const suspect = this.#suspects.get(name);
        if (suspect !== undefined)
          yield* inRound(this.#tools.process, NAME, name, this.#look(suspect.node, suspect.cause));
      }
    }
  }

  *#look(node: Node, cause: KernelEvent): Task {
    const { kernel } = this.#tools.process;
    const round = syncRound(this.#tools.process);
    round?.read({
      def: nodes,
      key: node.metadata.name,
      object: node,
      revision: this.#tools.nodes.resourceVersion,
    });
    const taint = shutdownTaint(node);
    if (conditionHolds(node.status.conditions, "Ready")) {
      if (taint !== undefined) {
        kernel.adopt(cause);
        yield* writeTaints(this.#tools.client, node, removeTaint(node.spec.taints, SHUTDOWN, "NoSchedule"));
      }
      return;
    }
    const { name } = node.metadata;
    const found = yield* this.#tools.cloud.machine(name);
    // A failed request leaves the machine's state unknown.
    if (!found.ok) return;
    kernel.adopt(cause);
    if (found.value === undefined) {
      round?.compare(["data", `VM ${name}`], "none", ["drop", `Node ${name}`]);
      const why = `Deleting node ${name} because it does not exist in the cloud provider`;
      this.#tools.recorder.event(node, "Normal", "DeletingNode", why);
      yield* this.#tools.client.delete(nodes, undefined, name);
      return;
    }
    if (found.value.state !== "stopped" || taint !== undefined) return;
    round?.compare(["data", "VM: running"], ["data", "VM: stopped"], "write its taints");
    const added: Taint = {
      key: SHUTDOWN,
      effect: "NoSchedule",
      timeAdded: formatTime(this.#tools.process.wallTime),
    };
    yield* writeTaints(this.#tools.client, node, addTaint(node.spec.taints, added));
  }
}

function shutdownTaint(node: Node): Taint | undefined {
  return findTaint(node.spec.taints, SHUTDOWN, "NoSchedule");
}
