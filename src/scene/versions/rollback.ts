/** Chooses the revision to which a workload would be rolled back. */
import { at } from "../../shared/data/record";
import { isPodReady, objectKey } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import type { ApiObject, Pod } from "../../kubernetes/api/types";
import { REVISION, REVISION_HISTORY } from "../../kubernetes/controllers/deployment/annotations";
import type { Cluster } from "../../cluster/cluster";
import { versionsOf } from "../inspection/archive";
import type { Rollback } from "../model/workloads";
import { isKind } from "../objects/stored";
import { compareLabels, type VersionedWorkload, type Versions } from "./versions";

const numberOf = (revision: ApiObject): number =>
  Number(at(revision, "revision") ?? revision.metadata.annotations?.[REVISION] ?? 0);

const podsOf = ({ metadata: { name = "" } }: ApiObject, pods: readonly Pod[]): readonly Pod[] =>
  pods.filter(({ metadata: { labels = {}, deletionTimestamp } }) => {
    const hash = labels["pod-template-hash"] ?? labels["controller-revision-hash"];
    return hash !== undefined && name.endsWith(hash) && !deletionTimestamp;
  });

/** True only if the whole life of a ReplicaSet is known, and it never had a ready pod. */
function wasNeverReady(cluster: Cluster, revision: ApiObject): boolean {
  const versions = versionsOf(cluster, `replicasets/${objectKey(revision)}`);
  return (
    isKind(revision, "ReplicaSet") &&
    versions.length > 0 &&
    !at(versions[0]?.object, "status.observedGeneration") &&
    !versions.some(({ object }) => at(object, "status.readyReplicas"))
  );
}

/**
 * The last revision that still serves, or else the last one that came before the current one. Unlike a plain
 * `kubectl rollout undo`, it skips a release that was undone or never worked. There is none during a rollback.
 */
export function rollbackOf(
  cluster: Cluster,
  { object, revisions, pods }: VersionedWorkload,
  { byUid }: Versions,
): Rollback | undefined {
  const latestFirst = revisions.toSorted((a, b) => numberOf(b) - numberOf(a));
  const current = isKind(object, "Deployment")
    ? latestFirst.find(
        (one) => isKind(one, "ReplicaSet") && sameTemplate(one.spec.template, object.spec.template),
      )
    : latestFirst[0];
  const others = latestFirst.filter((one) => one !== current);
  const created = (one: ApiObject | undefined): string => one?.metadata.creationTimestamp ?? "~";
  const labelOf = (one: ApiObject | undefined): string => byUid.get(one?.metadata.uid ?? "")?.label ?? "";
  const hasReturned = current?.metadata.annotations?.[REVISION_HISTORY] !== undefined;
  const serves = (one: ApiObject): boolean => podsOf(one, pods).some(isPodReady);
  const isUndone = (one: ApiObject): boolean => {
    const order = compareLabels(labelOf(one), labelOf(current));
    // A template can also return as a release, such as the same broken version for the second time.
    if (order < 0 && serves(one)) return false;
    return created(one) > created(current) || (hasReturned && order > 0);
  };
  if (others.some((one) => isUndone(one) && podsOf(one, pods).length > 0)) return undefined;
  const earlier = others.filter((one) => !isUndone(one));
  const target = earlier.find(serves) ?? earlier.find((one) => !wasNeverReady(cluster, one));
  if (!target) return undefined;
  return {
    revision: numberOf(target),
    ...(labelOf(target) !== labelOf(object) && { version: labelOf(target) }),
  };
}
