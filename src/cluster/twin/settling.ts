/** The last phase of a twin's boot, for twins that are not healthy at once. */
import { objectKey } from "../../kubernetes/api/objects/meta";
import { SECOND } from "../../machine/kernel/time";
import type { Cluster } from "../cluster";
import type { RestoredTwin } from "./restored-twin";

/** Programs must have started by this time. */
const STARTUP_TIMEOUT = 60 * SECOND;
/** The grace period exceeds every kubelet backoff, so that kubelets retry and report their errors in Events. */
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
  if (yield* passesBy(STARTUP_TIMEOUT)) return;
  kernel.external(() => stubFailedContainers(cluster, restored));
  yield* passesBy(kernel.now + GRACE);
}

/**
 * A modeled program may fail because dumps lack its files, custom kinds or external database. Restarts such
 * containers as stubs that behave as in the dump. Their replacements are stubs too.
 */
function stubFailedContainers(cluster: Cluster, { stubs: casting, serving }: RestoredTwin): void {
  const failed = serving.flatMap((pod) => {
    const { namespace, name } = pod.metadata;
    const statuses = cluster.recorded.pods.get(objectKey(pod))?.status.containerStatuses;
    return pod.spec.containers.flatMap((container) => {
      if (casting.isReady(pod, container) !== undefined) return [];
      const isReady =
        statuses?.some(
          (status) => status.name === container.name && status.ready && status.restartCount < 2,
        ) === true;
      const processes = cluster.containerProcesses(namespace, name, container.name);
      const isListening = processes.some(({ listening }) => listening > 0 || !container.ports?.length);
      return isReady && isListening ? [] : { namespace, container, processes };
    });
  });
  for (const { namespace, container, processes } of failed) {
    casting.addRunningStub(namespace, container);
    for (const process of processes) process.kill();
  }
}
