import { nodes } from "../api/kinds/node";
import { findCondition } from "../api/objects/meta";
import { formatTime } from "../../shared/time/time";
import type { Node, NodeCondition } from "../api/types";
import type { KernelEvent } from "../../machine/kernel/event-queue";
import { inRound, syncRound } from "../client/sync-round";
import type { Task } from "../../machine/kernel/task";
import type { Thread } from "../../machine/kernel/thread";
import { SECOND } from "../../machine/kernel/time";
import type { CloudRoute } from "./cloud-api";
import { writeCondition } from "./node-taints";
import type { CloudTools } from "./tools";

const NAME = "node-route-controller";
const RECONCILE_PERIOD = 10 * SECOND;
/** Limits concurrent route creations. */
const MAX_CONCURRENT = 200;

/** Creates a cloud route for each node's pod CIDR (upstream `staging/src/k8s.io/cloud-provider/controllers/route`). */
export class RouteController {
  readonly #tools: CloudTools;
  /** The event that assigned each node's CIDR, recorded as the cause of its route. */
  readonly #causes = new Map<string, KernelEvent>();

  constructor(tools: CloudTools) {
    this.#tools = tools;
    const note = (node: Node) => {
      const { name } = node.metadata;
      if (hasRoute(node)) this.#causes.delete(name);
      else if (node.spec.podCIDR !== undefined && !this.#causes.has(name)) {
        this.#causes.set(name, tools.process.kernel.context);
      }
    };
    tools.nodes.addHandler({
      onAdd: note,
      onUpdate: (_old, node) => note(node),
      onDelete: (node) => this.#causes.delete(node.metadata.name),
    });
  }

  start(): void {
    this.#tools.process.spawn("route", this.#run());
  }

  *#run(): Task {
    const { kernel } = this.#tools.process;
    for (;;) {
      kernel.setQuiet(true);
      const routes = yield* this.#tools.cloud.routes();
      if (routes.ok) {
        // Polling is quiet, but the resulting changes are traced.
        kernel.setQuiet(false);
        yield* this.#reconcile(routes.value);
      }
      kernel.setQuiet(true);
      yield RECONCILE_PERIOD;
    }
  }

  *#reconcile(routes: readonly CloudRoute[]): Task {
    const there = new Map(routes.map((route) => [route.cidr, route.machine]));
    const wanted = new Set<string>();
    let threads: Thread<void>[] = [];
    for (const node of this.#tools.nodes.list()) {
      const cidr = node.spec.podCIDR;
      if (cidr === undefined) continue;
      wanted.add(cidr);
      const { name } = node.metadata;
      const exists = there.get(cidr) === name;
      if (exists && hasRoute(node)) continue;
      const task = exists ? this.#report(node, true) : this.#create(node, { cidr, machine: name });
      threads.push(
        this.#tools.process.spawn(`route ${name}`, inRound(this.#tools.process, NAME, name, task)),
      );
      if (threads.length < MAX_CONCURRENT) continue;
      for (const thread of threads) yield* thread.done;
      threads = [];
    }
    for (const { cidr, machine } of routes) {
      if (!wanted.has(cidr))
        threads.push(
          this.#tools.process.spawn(
            `delete route ${cidr}`,
            inRound(this.#tools.process, NAME, machine, this.#delete(cidr)),
          ),
        );
    }
    for (const thread of threads) yield* thread.done;
  }

  *#create(node: Node, route: CloudRoute): Task {
    const cause = this.#causes.get(route.machine);
    if (cause !== undefined) this.#tools.process.kernel.adopt(cause);
    const round = syncRound(this.#tools.process);
    round?.read({
      def: nodes,
      key: route.machine,
      object: node,
      revision: this.#tools.nodes.resourceVersion,
    });
    round?.compare(["data", `Route ${route.cidr} → ${route.machine}`], "none", "create it");
    const since = this.#tools.process.now;
    const made = yield* this.#tools.cloud.createRoute(route);
    if (!made.ok) {
      const after = `${Math.round((this.#tools.process.now - since) / 1000)}ms`;
      const why = `Could not create route ${node.metadata.uid} ${route.cidr} for node ${route.machine} after ${after}`;
      this.#tools.recorder.event(node, "Warning", "FailedToCreateRoute", `${why}: ${made.error.message}`);
    }
    yield* this.#report(node, made.ok);
  }

  *#delete(cidr: string): Task {
    syncRound(this.#tools.process)?.compare("none", ["data", `Route ${cidr}`], "delete it");
    yield* this.#tools.cloud.deleteRoute(cidr);
  }

  *#report(node: Node, created: boolean): Task {
    const current = this.#tools.nodes.get(node.metadata.name);
    if (current === undefined || (created && hasRoute(current))) return;
    const now = formatTime(this.#tools.process.wallTime);
    const condition: NodeCondition = {
      type: "NetworkUnavailable",
      status: created ? "False" : "True",
      lastHeartbeatTime: now,
      lastTransitionTime: now,
      reason: created ? "RouteCreated" : "NoRouteCreated",
      message: `RouteController ${created ? "created" : "failed to create"} a route`,
    };
    yield* writeCondition(this.#tools.client, node, condition);
  }
}

function hasRoute(node: Node): boolean {
  return findCondition(node.status.conditions, "NetworkUnavailable")?.status === "False";
}
