/**
 * Repairs owner references. Dependents of a missing owner would be garbage collected within seconds, so it is
 * rebuilt from its pods, with the uid that they reference. Owners of unserved kinds are harmless.
 */
import { cronJobs } from "../../../kubernetes/api/kinds/cron-job";
import { deployments } from "../../../kubernetes/api/kinds/deployment";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { replicaSets } from "../../../kubernetes/api/kinds/replica-set";
import { isTracked, TRACKING } from "../../../kubernetes/api/objects/job-tracking";
import { controllerOf, controllerRef, isPodActive, youngest } from "../../../kubernetes/api/objects/meta";
import { findKind } from "../../../kubernetes/api/registry";
import { POD_TEMPLATE_HASH, withoutHash } from "../../../kubernetes/api/objects/pod-template";
import type { Labels, OwnerReference, Pod, ReplicaSet, StoredObject } from "../../../kubernetes/api/types";
import { findMigratableKind } from "../../../kubernetes/api/renewal/kinds";
import { syntheticUid, titleOf, type Repair } from "./twin-draft";
import { inferOwner } from "./owner-drafts";
import { normalizeSynthetic } from "./normalize";

/** Rebuilds the direct owners of pods: ReplicaSets, StatefulSets, DaemonSets and Jobs. */
export const rebuildOwners: Repair = (cluster) => {
  const known = new Set(cluster.all.map(({ metadata }) => metadata.uid));
  const missing = new Map<string, { readonly ref: OwnerReference; readonly pods: Pod[] }>();
  for (const pod of cluster.of(pods)) {
    const ref = controllerOf(pod);
    if (ref === undefined || known.has(ref.uid) || findMigratableKind(ref.apiVersion, ref.kind) === undefined)
      continue;
    const group = missing.get(ref.uid);
    if (group === undefined) missing.set(ref.uid, { ref, pods: [pod] });
    else group.pods.push(pod);
  }
  const put = [...missing.values()].flatMap(({ ref, pods: own }) => {
    const def = findMigratableKind(ref.apiVersion, ref.kind);
    const [first] = own;
    if (def === undefined || first === undefined) return [];
    const body = inferOwner(ref, own);
    if (body === undefined) return [];
    const { namespace, creationTimestamp } = first.metadata;
    const metadata = { ...body.metadata, uid: ref.uid, creationTimestamp };
    return [
      normalizeSynthetic(
        def,
        { ...body, apiVersion: def.apiVersion, kind: def.kind, metadata },
        namespace,
        ref.name,
      ),
    ];
  });
  return { put, guesses: { ownersMade: put.map(titleOf) } };
};

/** Rebuilds Deployments from their ReplicaSets, which are named `<deployment>-<hash>`. */
export const rebuildDeployments: Repair = (cluster) => {
  const known = new Set(cluster.of(deployments).map(({ metadata }) => metadata.uid));
  const orphans = new Map<string, ReplicaSet[]>();
  for (const set of cluster.of(replicaSets)) {
    const { namespace, name, labels } = set.metadata;
    const hash = labels?.[POD_TEMPLATE_HASH];
    const ref = controllerOf(set);
    if (hash === undefined || !name.endsWith(`-${hash}`) || (ref !== undefined && ref.kind !== "Deployment"))
      continue;
    if (ref !== undefined && known.has(ref.uid)) continue;
    const key = `${namespace}/${name.slice(0, -hash.length - 1)}`;
    orphans.set(key, [...(orphans.get(key) ?? []), set]);
  }
  const created: StoredObject[] = [];
  const put: StoredObject[] = [];
  for (const [key, sets] of orphans) {
    const [namespace = "", name = ""] = key.split("/");
    // The newest ReplicaSet with pods has the current template. During a rollout, several have pods.
    const active = sets.filter(({ spec }) => (spec.replicas ?? 0) > 0);
    const newest = youngest(active) ?? youngest(sets);
    if (newest === undefined) continue;
    const { [POD_TEMPLATE_HASH]: _hash, ...labels }: Labels = newest.spec.selector.matchLabels ?? {};
    const uid = controllerOf(newest)?.uid ?? syntheticUid("Deployment", namespace, name);
    const { creationTimestamp, annotations } = newest.metadata;
    const spec = {
      replicas: Math.max(...sets.map((set) => set.spec.replicas ?? 0)),
      selector: { matchLabels: labels },
      template: withoutHash(newest.spec.template ?? {}),
    };
    const metadata = {
      uid,
      labels,
      creationTimestamp,
      ...(annotations === undefined ? {} : { annotations }),
    };
    const { apiVersion, kind } = deployments;
    const deployment = normalizeSynthetic(deployments, { apiVersion, kind, metadata, spec }, namespace, name);
    created.push(deployment);
    for (const set of sets)
      put.push({ ...set, metadata: { ...set.metadata, ownerReferences: [controllerRef(deployment)] } });
  }
  return { put: [...put, ...created], guesses: { ownersMade: created.map(titleOf) } };
};

/** Drops references to missing owners that cannot be rebuilt, such as a CronJob, whose schedule is unknown. */
export const dropDanglingOwners: Repair = (cluster) => {
  const known = new Set(cluster.all.map(({ metadata }) => metadata.uid));
  const put = cluster.all.flatMap((object) => {
    const { ownerReferences = [] } = object.metadata;
    const isServed = ({ apiVersion, kind }: OwnerReference): boolean =>
      (findMigratableKind(apiVersion, kind) ?? findKind(apiVersion, kind)) !== undefined;
    const kept = ownerReferences.filter((ref) => known.has(ref.uid) || !isServed(ref));
    return kept.length === ownerReferences.length
      ? []
      : [{ ...object, metadata: { ...object.metadata, ownerReferences: kept } }];
  });
  return { put, guesses: { ownersForgotten: put.map(titleOf) } };
};

/** Reports pods whose owner has no simulated controller, and so will not be replaced. */
export const reportUnknownOwners: Repair = (cluster) => {
  const unmanaged = cluster.of(pods).filter((pod) => {
    const ref = controllerOf(pod);
    return (
      ref !== undefined && isPodActive(pod) && findMigratableKind(ref.apiVersion, ref.kind) === undefined
    );
  });
  return { guesses: { noSuccessors: unmanaged.map(titleOf) } };
};

/** A Job counts only pods that have its finalizer: those of old clusters have none, and would be run again. */
export const addJobFinalizers: Repair = (cluster) => ({
  put: cluster
    .of(pods)
    .filter((pod) => controllerOf(pod)?.kind === "Job" && isPodActive(pod) && !isTracked(pod))
    .map((pod) => {
      const finalizers = [...(pod.metadata.finalizers ?? []), TRACKING];
      return { ...pod, metadata: { ...pod.metadata, finalizers } };
    }),
});

/** Daily CronJobs would run at once: a twin begins at midnight. */
export const deferCronJobs =
  (now: string): Repair =>
  (cluster) => ({
    put: cluster.of(cronJobs).map((job) => ({ ...job, status: { ...job.status, lastScheduleTime: now } })),
  });
