/** Reads the state of a workload's rollout from its API objects. */
import { workloadOf } from "../../../cluster/diagnosis/workload";
import { isPodTerminal } from "../../../kubernetes/api/objects/meta";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";

export const RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

export interface RolloutState {
  /** The workload's pods that are neither finished nor terminating. */
  readonly pods: readonly Pod[];
  readonly replicas: number | undefined;
  readonly restartedAt: string | undefined;
  readonly isPaused: boolean;
  readonly isOnDelete: boolean;
  readonly partition: number;
}

export function rolloutStateOf({ recorded }: Cluster, workload: string): RolloutState {
  const [kind, namespace, name] = workload.split("/");
  const key = `${namespace}/${name}`;
  const deployment = kind === "Deployment" ? recorded.deployments.get(key)?.spec : undefined;
  const statefulSet = kind === "StatefulSet" ? recorded.statefulSets.get(key)?.spec : undefined;
  const daemonSet = kind === "DaemonSet" ? recorded.daemonSets.get(key)?.spec : undefined;
  return {
    pods: [...recorded.pods.values()].filter(
      (pod) =>
        !pod.metadata.deletionTimestamp && !isPodTerminal(pod) && workloadOf(recorded, pod) === workload,
    ),
    replicas: (deployment ?? statefulSet)?.replicas,
    restartedAt: (deployment ?? statefulSet ?? daemonSet)?.template.metadata?.annotations?.[RESTARTED_AT],
    isPaused: deployment?.paused === true,
    isOnDelete: (statefulSet ?? daemonSet)?.updateStrategy?.type === "OnDelete",
    partition: statefulSet?.updateStrategy?.rollingUpdate?.partition ?? 0,
  };
}

export function replacedCount(before: RolloutState, after: RolloutState): number {
  const remaining = new Set(after.pods.map(({ metadata }) => metadata.uid));
  return before.pods.filter(({ metadata }) => !remaining.has(metadata.uid)).length;
}
