/** Watches CustomResourceDefinitions. Few clusters have any, so their controllers load lazily. */
import { Lazy } from "../../../shared/lazy";
import { customResourceDefinitions } from "../../api/kinds/custom-resource-definition";
import { Mailbox, type Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { Server } from "../server";
import type { cleanUp, settleNames } from "./custom-kinds/definitions";

export const definitionWork = new Lazy<{
  readonly cleanUp: typeof cleanUp;
  readonly settleNames: typeof settleNames;
}>("what is done for definitions of kinds");

const RETRY: Micros = 5 * SECOND;

/** Runs the reconcile loop for all CRDs. */
export function* keepCustomKinds(server: Server): Task {
  const { process, kernel, caches } = server;
  const changed = new Mailbox<string>(kernel);
  const emptying = new Set<string>();
  const definitions = caches.of(customResourceDefinitions);
  definitions.listeners.push(({ type, object }) => {
    if (type !== "DELETED") changed.push(object.metadata.name ?? "");
  });
  for (const { metadata } of definitions.all()) changed.push(metadata.name ?? "");
  for (;;) {
    const name = yield* changed.receive();
    const crd = caches.find(customResourceDefinitions, "", name);
    if (crd === undefined) continue;
    if (crd.metadata.deletionTimestamp === undefined) yield* definitionWork.get().settleNames(server, name);
    else if (!emptying.has(name)) {
      emptying.add(name);
      process.spawn("empty custom kind", finish(server, name, emptying));
    }
  }
}

function* finish(server: Server, name: string, emptying: Set<string>): Task {
  while (!(yield* definitionWork.get().cleanUp(server, name))) yield RETRY;
  emptying.delete(name);
}
