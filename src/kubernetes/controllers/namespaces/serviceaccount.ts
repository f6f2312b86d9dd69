/**
 * Makes sure that every active namespace has the ServiceAccount `default`
 * (`pkg/controller/serviceaccount/serviceaccounts_controller.go`).
 */
import { namespaces } from "../../api/kinds/namespace";
import { serviceAccounts } from "../../api/kinds/service-account";
import type { ApiObject } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import { ensureCreated } from "../framework/ensure";
import type { Controller } from "../table";
import type { LoopReport } from "../../client/loop-log";

const NAME = "serviceaccount-controller";

export function serviceAccountController(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const spaces = context.informers.informer(namespaces);
  const accounts = context.informers.informer(serviceAccounts);
  const engine = new Engine(context.process, { name: NAME, workers: 1, sync, measure });
  spaces.addHandler({
    onAdd: engine.enqueue,
    onUpdate: (_old, namespace) => engine.enqueue(namespace),
    onDelete: (namespace) => engine.measure(namespace.metadata.name),
  });
  accounts.addHandler({
    onAdd: (account) => engine.measure(account.metadata.namespace),
    onDelete: (account) => engine.queue.add(account.metadata.namespace),
  });

  function measure(namespace: string): LoopReport | undefined {
    if (spaces.get(namespace)?.status.phase !== "Active") return undefined;
    const observed = accounts.get(`${namespace}/default`) ? 1 : 0;
    return { desired: 1, observed, state: observed ? "settled" : "working" };
  }

  function* sync(namespace: string): Task<SyncError> {
    const found = spaces.get(namespace);
    if (found === undefined || found.status.phase !== "Active") return undefined;
    if (accounts.get(`${namespace}/default`) !== undefined) return undefined;
    engine.decide(namespace, ["data", "ServiceAccount default"], "none", "create it");
    const account: ApiObject = {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: "default", namespace },
    };
    return yield* ensureCreated(client, serviceAccounts, namespace, account);
  }

  return { engine, start: () => engine.start([spaces.synced, accounts.synced]) };
}
