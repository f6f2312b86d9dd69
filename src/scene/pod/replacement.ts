/** Infers which pod replaced another. Kubernetes does not record this link. */
import { conditionHolds, controllerOf } from "../../kubernetes/api/objects/meta";
import type { PodRecord, PodVersion, Timed } from "../../cluster/pod-records/pod-record";
import { MINUTE, type Micros } from "../../machine/kernel/time";

/** A pod of another revision that is created later than this after a deletion belongs to a later rollout. */
const MAX_ROLLOUT_GAP = MINUTE;

/** @param records the pods in the same namespace that had been created by `time`, oldest first */
export function replacementOf(
  record: PodRecord,
  records: readonly PodRecord[],
  time: Micros,
): PodRecord | undefined {
  const loss = lossOf(record, time);
  if (loss === undefined) return undefined;
  const later = records.slice(records.indexOf(record) + 1);
  const namesake = later.find(({ first }) => first.pod.metadata.name === loss.pod.metadata.name);
  const owner = controllerOf(loss.pod);
  if (namesake || owner === undefined || owner.kind === "StatefulSet" || owner.kind === "Node")
    return namesake;
  const isSibling = ({ first }: PodRecord): boolean => controllerOf(first.pod)?.uid === owner.uid;
  if (owner.kind === "DaemonSet")
    return later.find(
      (one) => isSibling(one) && one.versions.last?.pod.spec.nodeName === loss.pod.spec.nodeName,
    );
  if (!isScaleDown(record, loss)) return pairInOrder(record, records.filter(isSibling), time);
  const deployment = deploymentOf(record);
  const distance = ({ first }: PodRecord): Micros => Math.abs(first.at - loss.at);
  return later
    .filter((one) => deployment !== undefined && deploymentOf(one) === deployment && !isSibling(one))
    .filter((one) => one.first.at < loss.at + MAX_ROLLOUT_GAP && lossOf(one, loss.at) === undefined)
    .toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Pairs each lost pod with the first unpaired pod that its controller created afterwards. */
function pairInOrder(record: PodRecord, siblings: readonly PodRecord[], time: Micros): PodRecord | undefined {
  const losses = siblings.flatMap((lost) => {
    const loss = lossOf(lost, time);
    return loss && !isScaleDown(lost, loss) ? [{ lost, at: loss.at }] : [];
  });
  let next = 0;
  for (const { lost, at } of losses.toSorted((a, b) => a.at - b.at)) {
    while ((siblings[next]?.first.at ?? Infinity) <= at) next++;
    if (lost === record) return siblings[next];
    next++;
  }
  return undefined;
}

/** The version in which the pod became inactive, or undefined if it is still active at `time`. */
function lossOf(record: PodRecord, time: Micros): Timed<PodVersion> | undefined {
  const versions = record.versions.until(time);
  const isActive = ({ pod, isGone }: PodVersion): boolean =>
    !isGone && pod.metadata.deletionTimestamp === undefined && pod.status.phase !== "Failed";
  return versions[versions.findLastIndex(isActive) + 1];
}

/** True if the pod's creator deleted it. Controllers that evict may share that user, but add a condition. */
const isScaleDown = ({ first }: PodRecord, { user, pod }: PodVersion): boolean =>
  user === (first.user ?? "system:kube-controller-manager") &&
  !conditionHolds(pod.status.conditions, "DisruptionTarget");

/** A Deployment names each ReplicaSet after itself and the template's hash. */
function deploymentOf({ first: { pod } }: PodRecord): string | undefined {
  const hash = pod.metadata.labels?.["pod-template-hash"];
  return hash && controllerOf(pod)?.name.slice(0, -hash.length - 1);
}
