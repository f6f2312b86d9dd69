/** Finds what each autoscaler waits for. One whose inputs have not changed waits for nothing. */
import type { Cluster } from "../../cluster/cluster";
import { objectKey } from "../../kubernetes/api/objects/meta";
import type { HorizontalPodAutoscaler } from "../../kubernetes/api/types";
import { SYNC_PERIOD } from "../../kubernetes/controllers/podautoscaler/horizontal";
import { scaleHistories, type ScaleHistory } from "../../kubernetes/controllers/podautoscaler/limits";
import { lastScrapes } from "../../kubernetes/node/metrics-server/usage-store";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { AUTOSCALER } from "../../shared/contracts/components";
import { parseTime } from "../../shared/time/time";
import { scalingDecisionOf } from "../application/scaling-decision";
import type { Wait } from "../model/timers";
import type { WorkloadView } from "../model/workloads";
import { lacksRequest, targetOf } from "../narration/mechanisms/autoscaler-outcomes";
import { managerOf, nextSyncs } from "./controller-timers";

/** A new load is fully in the metrics after two scrapes, which are 15 s apart. */
export const METRICS_DELAY = 32 * SECOND;

export function scaleHistoryOf(cluster: Cluster, key: string): ScaleHistory | undefined {
  const manager = managerOf(cluster);
  return manager && scaleHistories.get(manager)?.get(key);
}

/** The wait that the autoscaler's own limits impose. */
function heldWait(
  autoscaler: HorizontalPodAutoscaler,
  history: ScaleHistory | undefined,
  nextSync: Micros,
  now: Micros,
): Wait | undefined {
  const decision = scalingDecisionOf(autoscaler, undefined);
  const check: Wait = { reason: "autoscaler", end: nextSync };
  if (decision.cause !== "stabilized") return decision.cause === "rate" ? check : undefined;
  const { way, window } = decision;
  const current = autoscaler.status.currentReplicas ?? 0;
  const holding = history?.recommendations.findLast(({ replicas }) =>
    way === "down" ? replicas >= current : replicas <= current,
  );
  const end = (holding?.at ?? 0) + window;
  return end > now ? { reason: `scale-${way}`, end } : check;
}

export class AutoscalerWaits {
  readonly #cluster: Cluster;
  /** The inputs of each autoscaler's result, and when they last changed. */
  readonly #inputs = new Map<string, { readonly text: string; readonly changedAt: Micros }>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Call with each frame, since it notes the time of a change. */
  find(workloads: readonly WorkloadView[]): Wait[] {
    const { recorded, kernel } = this.#cluster;
    if (recorded.horizontalPodAutoscalers.size === 0) return [];
    const syncs = nextSyncs(managerOf(this.#cluster), AUTOSCALER);
    return [...recorded.horizontalPodAutoscalers.values()].flatMap((autoscaler) => {
      const key = objectKey(autoscaler);
      const measuredAt = this.#changedAt(key, autoscaler, workloads) + METRICS_DELAY;
      const nextSync = syncs.get(key);
      const target = targetOf(recorded, autoscaler);
      if (nextSync === undefined || (target && lacksRequest(autoscaler, target))) return [];
      const held = heldWait(autoscaler, scaleHistoryOf(this.#cluster, key), nextSync, kernel.now);
      // The first sync that sees the whole change.
      const end = nextSync + Math.ceil((measuredAt - nextSync) / SYNC_PERIOD) * SYNC_PERIOD;
      const measuring: Wait | undefined = end > kernel.now ? { reason: "autoscaler", end } : undefined;
      // A window that was open before the load changed may no longer matter.
      return measuring ?? held ?? [];
    });
  }

  #changedAt(
    key: string,
    { metadata, spec }: HorizontalPodAutoscaler,
    workloads: readonly WorkloadView[],
  ): Micros {
    const { kernel, machines } = this.#cluster;
    const { control, service } = machines.users;
    // Any workload of the namespace may send requests. A CronJob's runs would count as a change for ever.
    const sizes = workloads.flatMap(({ id, namespace, want, cronJob }) =>
      namespace === metadata.namespace && !cronJob ? [id, want] : [],
    );
    // A new metrics-server has to scrape twice too.
    const server = lastScrapes.get(kernel)?.process.startedAt;
    const text = JSON.stringify([metadata.uid, spec, control.requestsPerSecond, service, sizes, server]);
    const known = this.#inputs.get(key);
    if (known?.text === text) return known.changedAt;
    const changedAt = known ? kernel.now : parseTime(metadata.creationTimestamp);
    this.#inputs.set(key, { text, changedAt });
    return changedAt;
  }
}
