/** Rollouts leave the cluster as they found it, so most can run in sequence on a single replay. */
import { SceneBuilder } from "../../scene/scene-builder";
import { workloadOf } from "../../scene/workload-views";
import type { Pod } from "../../sim/api/types";
import { Cluster } from "../../sim/cluster/cluster";
import { LENGTH, type Future, type Variation } from "../experiment";
import { nodesToCordon, runCordoned } from "./cordoned-rollout";
import { liveOn, type LifeOptions, type Past } from "./live";

/** True if the pod's result depends on pod placement, which earlier rollouts change. */
const dependsOnPlace = ({ spec }: Pod): boolean =>
  (spec.volumes ?? []).some((volume) => volume.persistentVolumeClaim ?? volume.ephemeral) ||
  spec.containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort)) ||
  (spec.topologySpreadConstraints ?? []).some(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule",
  ) ||
  spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined ||
  [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].some(
    (rules) => (rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []).length > 0,
  );

/** Once a worker is more than half full, placement matters for every workload. */
const hasRoom = (cluster: Cluster): boolean =>
  Object.values(new SceneBuilder(cluster).snapshot().hosts).every(
    ({ kind, node, cpuMilli, memoryBytes }) =>
      kind !== "worker" ||
      !node ||
      (2 * node.cpuRequestedMilli <= cpuMilli && 2 * node.memoryRequestedBytes <= memoryBytes),
  );

export function* liveRollouts(
  past: Past,
  variations: readonly Variation[],
  tell: (future: Future, variation: Variation) => void,
  options?: LifeOptions,
): Generator<Cluster, void, undefined> {
  const initial = yield* Cluster.relive(past.history, past.time, options);
  const unused = [initial];
  function* freshCluster(): Generator<Cluster, Cluster, undefined> {
    return unused.pop() ?? (yield* Cluster.relive(past.history, past.time, options));
  }
  let shared: Cluster | undefined;
  const { recorded } = initial;
  recorded.refresh();
  const isRoomy = variations.length > 1 && hasRoom(initial);
  const plans = variations.map((variation) => ({ variation, cordon: nodesToCordon(initial, variation) }));
  const placed = new Set(
    [...recorded.pods.values()].filter(dependsOnPlace).map((pod) => workloadOf(recorded, pod)),
  );
  for (const { variation, cordon } of plans) {
    const { what, length = LENGTH } = variation;
    let future: Future | undefined;
    if (cordon.length > 0) future = yield* runCordoned(yield* freshCluster(), variation, cordon, options);
    else if (isRoomy && what.key === "restart" && !placed.has(what.workload)) {
      shared ??= yield* freshCluster();
      future = yield* liveOn(shared, past.time, variation, length, options);
      if (future.restsFrom === undefined) shared = undefined;
      // Rerun a failing scenario in isolation, so that its saved history contains nothing else.
      const isWell = !future.undone && ["nothing", "short", "not-run"].includes(future.finding.key);
      if (!isWell && future.begins > 0) future = undefined;
    }
    tell(future ?? (yield* liveOn(yield* freshCluster(), past.time, variation, length, options)), variation);
  }
}
