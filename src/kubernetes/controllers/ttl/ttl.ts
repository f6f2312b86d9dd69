/**
 * Annotates nodes with how long kubelets may cache Secrets and ConfigMaps: longer in large clusters
 * (`pkg/controller/ttl`).
 */
import { nodes } from "../../api/kinds/node";
import type { Node } from "../../api/types";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "ttl-controller";
const TTL = "node.alpha.kubernetes.io/ttl";
const SECONDS = ["0", "15", "30", "60", "300"];
/** Node counts above which the next TTL applies. The TTL steps back down at 90% of each count. */
const MAX_NODES = [100, 500, 1000, 2000];

export function ttlController(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const informer = context.informers.informer(nodes);
  const engine = new Engine(context.process, { name: NAME, workers: 5, sync });
  let step = 0;
  const isRight = (node: Node): boolean => node.metadata.annotations?.[TTL] === SECONDS[step];
  const look = (node: Node): void => {
    while (informer.size > (MAX_NODES[step] ?? Infinity)) step++;
    while (informer.size * 10 < (MAX_NODES[step - 1] ?? 0) * 9) step--;
    if (!isRight(node)) engine.enqueue(node);
  };
  informer.addHandler({ onAdd: look, onUpdate: (_old, node) => look(node) });

  function* sync(name: string): Task<SyncError> {
    const node = informer.get(name);
    if (node === undefined || isRight(node)) return undefined;
    const body = { metadata: { annotations: { [TTL]: SECONDS[step] } } };
    const written = yield* client.patch(nodes, "", name, { type: "strategic", body, quiet: true });
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }

  return { engine, start: () => engine.start([informer.synced]) };
}
