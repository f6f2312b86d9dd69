/**
 * A rolling update with a ReadWriteOnce disk finishes only if the new pod lands on the old pod's node. Cordoning
 * that node makes the result independent of the scheduler's choice.
 */
import { restartCommandLine } from "../../../shared/kubernetes/kubectl-rollout";
import { podCondition } from "../../../kubernetes/api/objects/meta";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import {
  DEFAULT_SCENARIO_DURATION,
  type ScenarioResult,
  type FindingReason,
  type Scenario,
} from "../experiment";
import { scenarioShellCommand } from "../questions";
import { runScenarioOn, type ScenarioRunOptions } from "./run-scenario";
import { rolloutStateOf } from "./rollout-state";

const hasSingleNodeDisk = ({ recorded }: Cluster, { metadata, spec }: Pod): boolean =>
  (spec.volumes ?? []).some(({ persistentVolumeClaim: source }) => {
    const claim = source && recorded.persistentVolumeClaims.get(`${metadata.namespace}/${source.claimName}`);
    const volume = recorded.persistentVolumes.get(claim?.spec.volumeName ?? "")?.spec;
    // These types are never attached to a node.
    if (volume === undefined || (volume.hostPath ?? volume.local ?? volume.nfs)) return false;
    return volume.accessModes?.every((mode) => mode === "ReadWriteOnce") === true;
  });

/** The nodes that hold ReadWriteOnce disks of a Deployment whose new pods start before its old ones stop. */
export function nodesToCordon(cluster: Cluster, { what }: Scenario): readonly string[] {
  if (what.key !== "restart") return [];
  const [kind, namespace, name] = what.workload.split("/");
  const { strategy, replicas } = cluster.recorded.deployments.get(`${namespace}/${name}`)?.spec ?? {};
  const hasSurge = Number.parseInt(String(strategy?.rollingUpdate?.maxSurge), 10) > 0;
  if (kind !== "Deployment" || strategy?.type === "Recreate" || (replicas === 1 && !hasSurge)) return [];
  const pods = rolloutStateOf(cluster, what.workload).pods.filter((pod) => hasSingleNodeDisk(cluster, pod));
  return [...new Set(pods.flatMap(({ spec }) => spec.nodeName ?? []))];
}

/** Returns the result only if the rollout hangs although its new pods were scheduled. */
export function* runCordoned(
  cluster: Cluster,
  variation: Scenario,
  hosts: readonly string[],
  options?: ScenarioRunOptions,
): Generator<Cluster, ScenarioResult | undefined, undefined> {
  const { what, length = DEFAULT_SCENARIO_DURATION } = variation;
  if (what.key !== "restart") return undefined;
  const command = scenarioShellCommand(
    `kubectl cordon ${hosts.join(" ")} && ${restartCommandLine(what.workload)}`,
  );
  const run = runScenarioOn(
    cluster,
    cluster.kernel.now,
    { ...variation, steps: [{ after: 0, command }] },
    length,
    options,
  );
  let step = run.next();
  for (; step.done !== true; step = run.next()) {
    // A pod that fits on no other node always lands beside its disk: the cordon itself would be the cause.
    const { pods } = rolloutStateOf(cluster, what.workload);
    if (pods.some((pod) => podCondition(pod, "PodScheduled")?.status === "False")) return undefined;
    yield cluster;
  }
  const { undone, grounds, blockers } = step.value;
  const note: FindingReason = { key: "cordoned", values: { hosts } };
  const reasons = [...(blockers?.[what.workload] ?? []), note];
  return undone && { ...step.value, grounds: [...grounds, note], blockers: { [what.workload]: reasons } };
}
