import {
  makeContext,
  type ContextOptions,
  type ControllerContext,
} from "../../kubernetes/controllers/framework/context";
import type { Controller } from "../../kubernetes/controllers/table";
import { namespaces } from "../../kubernetes/api/kinds/namespace";
import { forever } from "../../machine/kernel/test-network";
import { FakeKubelet } from "./fake-kubelet";
import { fakeWorld } from "./fake-world";

/**
 * Starts controllers on a fake world's client machine, without a manager or client rate limits. The returned list is
 * populated once time advances.
 */
export function runControllers(
  world: ReturnType<typeof fakeWorld>,
  makers: readonly ((context: ControllerContext) => Controller)[],
  options?: ContextOptions,
): readonly Controller[] {
  const controllers: Controller[] = [];
  world.start("kcm", function* (process, client) {
    const context = { ...makeContext(process, client, "kcm", options), client: () => client };
    for (const make of makers) controllers.push(make(context));
    context.informers.start(process);
    for (const controller of controllers) controller.start();
    yield* forever();
  });
  return controllers;
}

/** A fake world with controllers, the namespace `default`, and a fake kubelet that runs their pods. */
export function podWorld(makers: readonly ((context: ControllerContext) => Controller)[]) {
  const world = fakeWorld();
  const kubelet = new FakeKubelet(world.api);
  world.api.create(namespaces, { apiVersion: "v1", kind: "Namespace", metadata: { name: "default" } });
  const controllers = runControllers(world, makers);
  world.run(1);
  return { world, kubelet, controllers };
}

export type PodWorld = ReturnType<typeof podWorld>;
