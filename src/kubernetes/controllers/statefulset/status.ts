import { isDeleting } from "../../api/objects/meta";
import type { Pod, StatefulSet } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import { isRunningAndAvailable, isRunningAndReady, revisionOf } from "./identity";

export interface RevisionNames {
  readonly current: string;
  readonly update: string;
  readonly collisionCount: number | undefined;
}

/** Counts the pods (`pkg/controller/statefulset/stateful_set_control.go` updateStatus, completeRollingUpdate). */
export function statefulStatus(
  set: StatefulSet,
  pods: readonly Pod[],
  revisions: RevisionNames,
  now: Micros,
): StatefulSet["status"] {
  let ready = 0;
  let available = 0;
  let current = 0;
  let updated = 0;
  for (const pod of pods) {
    if (isRunningAndReady(pod)) {
      ready++;
      if (isRunningAndAvailable(pod, set, now)) available++;
    }
    if (isDeleting(pod)) continue;
    const revision = revisionOf(pod);
    if (revision === revisions.current) current++;
    if (revision === revisions.update) updated++;
  }
  let name = revisions.current;
  const replicas = pods.length;
  const complete = updated === replicas && ready === replicas && replicas === (set.spec.replicas ?? 1);
  if (set.spec.updateStrategy?.type === "RollingUpdate" && complete) {
    current = updated;
    name = revisions.update;
  }
  const status: StatefulSet["status"] = {
    observedGeneration: set.metadata.generation ?? 0,
    replicas,
    availableReplicas: available,
    currentRevision: name,
    updateRevision: revisions.update,
  };
  // Zero counts are omitted.
  if (ready > 0) status.readyReplicas = ready;
  if (current > 0) status.currentReplicas = current;
  if (updated > 0) status.updatedReplicas = updated;
  // Upstream always sets `collisionCount`, even when it is 0.
  status.collisionCount = revisions.collisionCount ?? 0;
  const { conditions } = set.status;
  if (conditions !== undefined) status.conditions = conditions;
  return status;
}
