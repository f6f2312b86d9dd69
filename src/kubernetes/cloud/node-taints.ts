import { nodes } from "../api/kinds/node";
import type { Node, NodeCondition, Status, Taint } from "../api/types";
import type { RestClient } from "../client/rest-client";
import type { Task } from "../../machine/kernel/task";
import type { Result } from "../../shared/result";

/** Taints of the cloud-controller-manager (upstream `cloud-provider/api/well_known_taints.go`). */
export { UNINITIALIZED } from "../../shared/kubernetes/cloud-taint";
export const SHUTDOWN = "node.cloudprovider.kubernetes.io/shutdown";

/** Writes a node's taints. Fails with Conflict if `node` is stale. */
export function* writeTaints(
  client: RestClient,
  node: Node,
  taints: readonly Taint[],
  changes: object = {},
): Task<Result<Node, Status>> {
  const { name, resourceVersion } = node.metadata;
  return yield* client.patch(nodes, undefined, name, {
    type: "merge",
    body: { metadata: { resourceVersion, ...changes }, spec: { taints } },
  });
}

/** Writes one condition of a node. */
export function* writeCondition(
  client: RestClient,
  node: Node,
  condition: NodeCondition,
): Task<Result<Node, Status>> {
  return yield* client.patch(nodes, undefined, node.metadata.name, {
    type: "strategic",
    body: { status: { conditions: [condition] } },
    subresource: "status",
  });
}
