/** `kubectl drain` (kubectl `pkg/cmd/drain/drain.go`). */
import { parseLabelSelector, SelectorError } from "../../../kubernetes/api/requests/selector";
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { dryRunOf, operation } from "../cli/dry-run";
import { aggregate, bare, fail, Failure } from "../cli/failure";
import { completeNamesOf } from "../complete/objects";
import type { Context } from "../context";
import { nameLines } from "../print/printers";
import { refOf, type Info } from "../resource/info";
import { NODE_FLAGS, nodesOf, setSchedulable } from "./cordon";
import { removePods } from "./drain-evict";
import { findDrainablePods } from "./drain-pods";

export const drain: Command = {
  name: "drain",
  group: "cluster",
  summary: "Evicts the pods of a node for maintenance",
  usage: "drain NODE",
  examples: ["kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data"],
  flags: [
    ...NODE_FLAGS,
    {
      name: "chunk-size",
      type: "int64",
      default: "500",
      help: "Page size for lists; 0 disables pagination.",
    },
    {
      name: "delete-emptydir-data",
      type: "bool",
      help: "Also evict pods with emptyDir volumes, whose data is lost.",
    },
    { name: "disable-eviction", type: "bool", help: "Delete pods directly, bypassing PodDisruptionBudgets." },
    { name: "force", type: "bool", help: "Also evict pods that have no controller." },
    {
      name: "grace-period",
      type: "int",
      default: "-1",
      help: "Termination grace period in seconds. A negative value uses each pod's own.",
    },
    { name: "ignore-daemonsets", type: "bool", help: "Skip pods that belong to a DaemonSet." },
    { name: "pod-selector", type: "string", help: "Filter pods by label selector." },
    {
      name: "skip-wait-for-delete-timeout",
      type: "int",
      help: "Do not wait for pods that have been terminating for more than this many seconds; 0 always waits.",
    },
    { name: "timeout", type: "duration", help: "How long to keep trying; 0 means no limit." },
  ],
  complete: completeNamesOf("nodes"),
  *run(context) {
    const nodes = yield* checkedNodes(context);
    yield* setSchedulable(context, nodes, true);
    yield* drainAll(context, nodes);
    return 0;
  },
};

function* checkedNodes(context: Context): Task<readonly Info[]> {
  const { args, flags } = context;
  // Errors in the node arguments are reported first.
  if (args.length > 0 || flags.string("selector") !== "") {
    try {
      parseLabelSelector(flags.string("pod-selector"));
    } catch (e) {
      if (!(e instanceof SelectorError)) throw e;
      throw fail("--pod-selector=<pod_selector> must be a valid label selector");
    }
  }
  return yield* nodesOf(context);
}

function* drainAll(context: Context, nodes: readonly Info[]): Task {
  const dryRun = dryRunOf(context);
  const failures: Failure[] = [];
  const remaining: string[] = [];
  for (const node of nodes) {
    try {
      yield* drainOne(context, node.name);
      context.out(nameLines(node.object ?? {}, operation("drained", dryRun)), refOf(node));
      continue;
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      context.err(
        `error: unable to drain node "${node.name}" due to error: ${e.message}, continuing command...\n`,
      );
      failures.push(e);
      remaining.push(node.name);
    }
  }
  if (remaining.length > 0)
    context.err(`There are pending nodes to be drained:\n${remaining.map((name) => ` ${name}\n`).join("")}`);
  // Print one line per failed node.
  const failure = aggregate(failures.length > 1 ? failures.map(({ message }) => bare(message)) : failures);
  if (failure !== undefined) throw failure.reason.type === "many" ? failure : bare(failure.message);
}

function* drainOne(context: Context, node: string): Task {
  const { pods, warnings, failures } = yield* findDrainablePods(context, node);
  const refused = aggregate(failures);
  if (refused !== undefined) throw refused;
  if (warnings !== "") context.err(`Warning: ${warnings}\n`);
  if (dryRunOf(context) === "client") {
    for (const { metadata } of pods) {
      const { name = "", namespace = "" } = metadata ?? {};
      const ref = { group: "", resource: "pods", namespace, name };
      context.out(`evicting pod ${namespace}/${name} (dry run)\n`, ref);
    }
    return;
  }
  try {
    yield* removePods(context, pods);
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    yield* reportPending(context, node, e);
    throw e;
  }
}

/** Reports the pods that remain on a node after a failed drain. */
function* reportPending(context: Context, node: string, failure: Failure): Task {
  const { pods, failures } = yield* findDrainablePods(context, node);
  if (pods.length > 0) {
    context.err(`There are pending pods in node "${node}" when an error occurred: ${failure.message}\n`);
    for (const pod of pods) context.err(`pod/${pod.metadata?.name}\n`);
  }
  const more = aggregate(failures);
  if (more !== undefined) {
    context.err(`Following errors occurred while getting the list of pods to delete:\n${more.message}`);
  }
}
