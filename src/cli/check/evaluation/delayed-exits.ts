/** Containers that become ready and crash later. A scenario would wrongly attribute that to its own fault. */
import { workloadOf } from "../../../cluster/diagnosis/workload";
import type { Cluster } from "../../../cluster/cluster";
import type { RecentRuns } from "../../../cluster/container-runs";
import { hasPendingTimer } from "../../../cluster/pending-timers";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import type { StartupFailure } from "./readiness";

/** The length of a scenario. */
const LOOKAHEAD = 10 * MINUTE;
const POLL_INTERVAL = 5 * SECOND;

interface DelayedExits {
  readonly crashes: readonly StartupFailure[];
  /** Exits with code 0. They may be intended, so they are no failure by themselves. */
  readonly remarks: readonly string[];
}

/** Advances the cluster, without any fault, for as long as a program of these workloads has a pending timer. */
export function delayedExits(
  cluster: Cluster,
  runs: Iterable<RecentRuns>,
  ids: readonly string[],
): DelayedExits {
  const { kernel, recorded } = cluster;
  const deadline = kernel.now + LOOKAHEAD;
  const watched = [...runs].flatMap(({ latest: { sandbox, config, shim } }) => {
    const pod = recorded.pods.get(`${sandbox.namespace}/${sandbox.name}`);
    if (pod === undefined || shim?.process?.alive !== true) return [];
    const id = workloadOf(recorded, pod);
    return ids.includes(id) ? [{ id, pod, name: config.name, process: shim.process, term: shim.term }] : [];
  });
  const failures = new Map<string, string>();
  const remarks = new Map<string, string>();
  for (const { id, pod, name, process, term } of watched)
    process.exited.addWaiter({
      settled() {
        const { code = 0, reason } = process.exited.value ?? {};
        if (term.settled || failures.has(id)) return;
        const seconds = Math.round((kernel.now - process.startedAt) / SECOND);
        const end = reason === "OOMKilled" ? "runs out of memory" : `exits with code ${code}`;
        const message = `Container ${name} ${end} after ${seconds} s, without any outside cause.`;
        if (code !== 0) failures.set(id, message);
        else if (pod.spec.restartPolicy === "Always")
          remarks.set(
            id,
            `${id.replace("/", " ")}: ${message} Its restarts count as outages in every scenario.`,
          );
      },
    });
  const isPending = (): boolean =>
    watched.some(({ id, pod }) => !failures.has(id) && hasPendingTimer(kernel, pod, deadline));
  while (kernel.now < deadline && isPending()) kernel.runUntil(kernel.now + POLL_INTERVAL);
  recorded.refresh();
  const crashes = [...failures].map(([id, reason]) => ({ id, reasons: [reason] }));
  return { crashes, remarks: [...remarks.values()] };
}
