/** Containers that become ready and crash later. A scenario would wrongly attribute that to its own fault. */
import { workloadOf } from "../../scene/workload-views";
import type { Cluster } from "../../sim/cluster/cluster";
import type { RecentRuns } from "../../sim/cluster/container-runs";
import { hasPendingTimer } from "../../sim/cluster/pending-timers";
import { MINUTE, SECOND } from "../../sim/kernel/time";
import type { StartupFailure } from "./readiness";

/** The length of a scenario. */
const LOOKAHEAD = 10 * MINUTE;
const POLL_INTERVAL = 5 * SECOND;

/** Advances the cluster, without any fault, for as long as a program of these workloads has a pending timer. */
export function lateExits(
  cluster: Cluster,
  runs: Iterable<RecentRuns>,
  ids: readonly string[],
): readonly StartupFailure[] {
  const { kernel, recorded } = cluster;
  const deadline = kernel.now + LOOKAHEAD;
  const watched = [...runs].flatMap(({ latest: { sandbox, config, shim } }) => {
    const pod = recorded.pods.get(`${sandbox.namespace}/${sandbox.name}`);
    if (pod === undefined || shim?.process?.alive !== true) return [];
    const id = workloadOf(recorded, pod);
    return ids.includes(id) ? [{ id, pod, name: config.name, process: shim.process, term: shim.term }] : [];
  });
  const failures = new Map<string, string>();
  for (const { id, name, process, term } of watched)
    process.exited.addWaiter({
      settled() {
        const { code = 0, reason } = process.exited.value ?? {};
        if (code === 0 || term.settled || failures.has(id)) return;
        const seconds = Math.round((kernel.now - process.startedAt) / SECOND);
        const end = reason === "OOMKilled" ? "runs out of memory" : `exits with code ${code}`;
        failures.set(id, `Container ${name} ${end} after ${seconds} s, without any outside cause.`);
      },
    });
  const isPending = (): boolean =>
    watched.some(({ id, pod }) => !failures.has(id) && hasPendingTimer(kernel, pod, deadline));
  while (kernel.now < deadline && isPending()) kernel.runUntil(kernel.now + POLL_INTERVAL);
  recorded.refresh();
  return [...failures].map(([id, reason]) => ({ id, reasons: [reason] }));
}
