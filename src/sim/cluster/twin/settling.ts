/** The last phase of a twin's boot, for twins that are not healthy at once. */
import { objectKey } from "../../api/objects/meta";
import { SECOND } from "../../kernel/time";
import type { Cluster } from "../cluster";
import type { Restored } from "./restored";

/** Programs must have started by this time. */
const PATIENCE = 60 * SECOND;
/** Longer than any kubelet backoff, so that it retries everything and reports errors in Events. */
const GRACE = 330 * SECOND;

/** Advances time until the twin passes its check or times out. */
export function* settle(
  cluster: Cluster,
  passes: (cluster: Cluster) => boolean,
): Generator<void, void, undefined> {
  const { kernel, machines } = cluster;
  const { restored } = machines;
  if (restored === undefined) return;
  function* passesBy(end: number): Generator<void, boolean, undefined> {
    while (!passes(cluster)) {
      if (kernel.now >= end) return false;
      kernel.runUntil(kernel.now + SECOND);
      yield;
    }
    return true;
  }
  if (yield* passesBy(PATIENCE)) return;
  kernel.external(() => standInForFailed(cluster, restored));
  yield* passesBy(kernel.now + GRACE);
}

/**
 * A modelled program may fail because dumps lack its files, custom kinds or external database. Restarts such
 * containers as stubs that behave as in the dump. Their replacements are stubs too.
 */
function standInForFailed(cluster: Cluster, { casting, serving }: Restored): void {
  const failed = serving.flatMap((pod) => {
    const { namespace, name } = pod.metadata;
    const statuses = cluster.recorded.pods.get(objectKey(pod))?.status.containerStatuses;
    return pod.spec.containers.flatMap((container) => {
      if (casting.isReady(pod, container) !== undefined) return [];
      const isReady =
        statuses?.some((one) => one.name === container.name && one.ready && one.restartCount < 2) === true;
      const processes = cluster.containerProcesses(namespace, name, container.name);
      const answers = processes.some(({ listening }) => listening > 0 || !container.ports?.length);
      return isReady && answers ? [] : { namespace, container, processes };
    });
  });
  for (const { namespace, container, processes } of failed) {
    casting.standIn(namespace, container);
    for (const process of processes) process.kill();
  }
}
