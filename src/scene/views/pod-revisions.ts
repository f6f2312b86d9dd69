/** Sorts the pods of each workload that is rolling out into those of the old and of the new revision. */
import { templateGeneration } from "../../kubernetes/api/kinds/daemon-set";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import type { DaemonSet, Pod } from "../../kubernetes/api/types";
import type { Recorded } from "../../cluster/recorded";
import type { PodRevision } from "../model/pods";

const hashOf = ({ metadata }: Pod): string | undefined => metadata.labels?.["controller-revision-hash"];

/** Groups the pods that have not finished by the UID of their controller. */
function podsByOwner({ pods }: Recorded): ReadonlyMap<string | undefined, readonly Pod[]> {
  const active = [...pods.values()].filter(
    ({ status: { phase } }) => phase !== "Failed" && phase !== "Succeeded",
  );
  return Map.groupBy(active, (pod) => controllerOf(pod)?.uid);
}

/**
 * A DaemonSet does not record its current hash, so it is read from a pod of the current template generation.
 * Generations alone would mislead: after a rollback, pods of an earlier generation are up to date again.
 */
function outdatedDaemons(set: DaemonSet, pods: readonly Pod[]): readonly Pod[] {
  const generation = String(templateGeneration(set));
  const newest = pods.find(({ metadata }) => metadata.labels?.["pod-template-generation"] === generation);
  if (newest) return pods.filter((pod) => hashOf(pod) !== hashOf(newest));
  const { observedGeneration, updatedNumberScheduled = 0, currentNumberScheduled } = set.status;
  const isObserved = observedGeneration === set.metadata.generation;
  return isObserved && currentNumberScheduled > 0 && updatedNumberScheduled === 0 ? pods : [];
}

/** Returns revisions by pod UID. Workloads without an old pod have no entries. */
export function podRevisions(recorded: Recorded): ReadonlyMap<string, PodRevision> {
  const byOwner = podsByOwner(recorded);
  const revisions = new Map<string, PodRevision>();
  const mark = (all: readonly Pod[], old: readonly Pod[]): void => {
    if (old.length === 0) return;
    for (const { metadata } of all) revisions.set(metadata.uid, "new");
    for (const { metadata } of old) revisions.set(metadata.uid, "old");
  };
  const rollouts = new Map<string, { readonly all: readonly Pod[]; readonly old: readonly Pod[] }>();
  for (const set of recorded.replicaSets.values()) {
    const [pods, owner] = [byOwner.get(set.metadata.uid), controllerOf(set)];
    const deployment = owner && recorded.deployments.get(`${set.metadata.namespace}/${owner.name}`);
    if (!pods || deployment === undefined || deployment.metadata.uid !== owner?.uid) continue;
    const { all = [], old = [] } = rollouts.get(owner.uid) ?? {};
    const isCurrent = sameTemplate(set.spec.template, deployment.spec.template);
    rollouts.set(owner.uid, { all: [...all, ...pods], old: isCurrent ? old : [...old, ...pods] });
  }
  for (const { all, old } of rollouts.values()) mark(all, old);
  for (const { metadata, status } of recorded.statefulSets.values()) {
    const pods = byOwner.get(metadata.uid) ?? [];
    const old = pods.filter((pod) => hashOf(pod) !== status.updateRevision);
    if (status.updateRevision) mark(pods, old);
  }
  for (const set of recorded.daemonSets.values()) {
    const pods = byOwner.get(set.metadata.uid) ?? [];
    mark(pods, outdatedDaemons(set, pods));
  }
  return revisions;
}
