/** Waits for a container and attaches to it, or prints its logs if it has already terminated. */
import type { Task } from "../../../../machine/kernel/task";
import type { Context } from "../../context";
import { pathOf, type AnyObject, type Info } from "../../resource/info";
import type { PodObject } from "../../resource/pods-of";
import { attachToContainer } from "../attach-session";
import { FOR_EVER, waitForObject } from "../waiting";

interface ContainerStatus {
  readonly name: string;
  readonly state?: { readonly running?: object; readonly terminated?: object };
}

export function* attachTo(context: Context, pod: AnyObject, container: string): Task {
  const mapping = yield* context.resource("pods");
  const { name = "", namespace = "" } = pod.metadata ?? {};
  const info: Info = { mapping, namespace, name, object: pod, source: "" };
  const begun = yield* waitForObject(context, info, context.io.process.now + FOR_EVER, (object) => {
    const state = stateOf(object, container);
    return object === undefined || state?.running !== undefined || state?.terminated !== undefined;
  });
  if (stateOf(begun, container)?.terminated !== undefined) {
    const log = yield* context.rest.get<string>(pathOf(mapping, namespace, name, "log"), { container });
    context.out(log);
    return;
  }
  yield* attachToContainer(context, begun as PodObject, container);
}

function stateOf(pod: AnyObject | undefined, container: string): ContainerStatus["state"] {
  const status = (pod?.["status"] ?? {}) as Readonly<Record<string, readonly ContainerStatus[] | undefined>>;
  const all = ["initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses"].flatMap(
    (list) => status[list] ?? [],
  );
  return all.find((c) => c.name === container)?.state;
}
