import { findCondition, isPodAvailable, removeCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { ReplicaSet, Status } from "../../api/types";
import type { Micros } from "../../../machine/kernel/time";
import type { PodSet } from "../pods/owned-pods";
import type { ReplicaObject } from "./replica-kinds";

export type ReplicaStatus = ReplicaSet["status"];

/** Active pods that have been Ready for `minReadySeconds`. */
export function countAvailable(pods: PodSet, minReadySeconds: number, now: Micros): number {
  if (minReadySeconds === 0) return pods.ready;
  let available = 0;
  for (const pod of pods.active.values()) if (isPodAvailable(pod, minReadySeconds, now)) available++;
  return available;
}

/** Computes the status counters from the cached pods. */
export function replicaCounts(owner: ReplicaObject, pods: PodSet, now: Micros): ReplicaStatus {
  const status: ReplicaStatus = { replicas: pods.active.size };
  if (pods.labeled > 0) status.fullyLabeledReplicas = pods.labeled;
  if (pods.ready > 0) status.readyReplicas = pods.ready;
  const available = countAvailable(pods, owner.spec.minReadySeconds ?? 0, now);
  if (available > 0) status.availableReplicas = available;
  const { generation } = owner.metadata;
  if (generation !== undefined) status.observedGeneration = generation;
  return status;
}

/** Builds the status from the counters and this sync's error. */
export function replicaStatus(
  owner: ReplicaObject,
  counts: ReplicaStatus,
  failure: Status | undefined,
  now: Micros,
): ReplicaStatus {
  const surplus = counts.replicas - (owner.spec.replicas ?? 1);
  const conditions = failureConditions(owner.status.conditions, failure, surplus, now);
  return conditions === undefined || conditions.length === 0 ? counts : { ...counts, conditions };
}

type Conditions = ReplicaStatus["conditions"];

/** Keeps the first ReplicaFailure condition for as long as syncs fail. */
function failureConditions(
  before: Conditions,
  failure: Status | undefined,
  surplus: number,
  now: Micros,
): Conditions {
  if (failure === undefined) return removeCondition(before, "ReplicaFailure");
  if (surplus === 0 || findCondition(before, "ReplicaFailure") !== undefined) return before;
  const condition = {
    type: "ReplicaFailure",
    status: "True",
    lastTransitionTime: formatTime(now),
    reason: surplus < 0 ? "FailedCreate" : "FailedDelete",
    message: failure.message ?? "",
  };
  return [...(before ?? []), condition];
}

export function sameReplicaStatus(a: ReplicaStatus, b: ReplicaStatus): boolean {
  return (
    a.replicas === b.replicas &&
    (a.fullyLabeledReplicas ?? 0) === (b.fullyLabeledReplicas ?? 0) &&
    (a.readyReplicas ?? 0) === (b.readyReplicas ?? 0) &&
    (a.availableReplicas ?? 0) === (b.availableReplicas ?? 0) &&
    a.observedGeneration === b.observedGeneration &&
    sameConditions(a.conditions, b.conditions)
  );
}

function sameConditions(a: Conditions, b: Conditions): boolean {
  if (a === b) return true;
  const left = a ?? [];
  const right = b ?? [];
  return left.length === right.length && left.every((c, i) => c === right[i]);
}
