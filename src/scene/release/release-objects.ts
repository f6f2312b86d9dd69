/** Compares a release's manifests with the objects in the cluster. */
import type { ApiObject } from "../../kubernetes/api/types";
import { at } from "../../shared/data/record";
import { markOf } from "../objects/object-node";
import { builtInKind, type StoredObjects } from "../objects/stored";
import type { Manifest, StoredRevision } from "./stored-revision";
import type { ReleaseObject, ReleaseView } from "./types";
import { leavesOf } from "./values";

const WORKLOAD = /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|CronJob|Pod)$/;

type Entry = readonly [subject: string, object: ApiObject];
type Finder = (manifest: Manifest) => Entry | undefined;

function finderOf(stored: StoredObjects): Finder {
  const byName = Map.groupBy(stored, ([, { metadata }]) => metadata.name);
  return ({ kind, namespace, name }) =>
    byName
      .get(name)
      ?.find(([, one]) => one.kind === kind && (one.metadata.namespace ?? namespace) === namespace);
}

/** True if the cluster has an object or a field's value that `next` declares, and `current` does not. */
function isApplied(next: StoredRevision, current: StoredRevision | undefined, find: Finder): boolean {
  return next.manifests.some((manifest) => {
    const live = find(manifest)?.[1];
    const earlier = current?.manifests.find((one) => one.id === manifest.id);
    if (!live || !earlier) return live !== undefined;
    const before = leavesOf(earlier.object);
    const changed = [...leavesOf(manifest.object)].filter(
      ([path, { value }]) => before.get(path)?.value !== value,
    );
    const now = changed.length > 0 ? leavesOf(live) : undefined;
    return changed.some(([path, { value }]) => now?.get(path)?.value === value);
  });
}

/** Helm does not record whether a failed or pending revision got as far as applying its manifest. */
function appliedOf(revisions: readonly StoredRevision[], find: Finder): StoredRevision | undefined {
  let applied: StoredRevision | undefined;
  const last = revisions.findLastIndex(({ status }) => status === "deployed" || status === "uninstalled");
  for (const revision of revisions.slice(Math.max(0, last)))
    if (
      revision.status === "deployed" ||
      (revision.status !== "uninstalled" && isApplied(revision, applied, find))
    )
      applied = revision;
  return applied;
}

function objectOf(manifest: Manifest, entry: Entry | undefined): ReleaseObject {
  const { kind, name, object } = manifest;
  const [declared, live] = [at(object, "spec.replicas"), at(entry?.[1], "spec.replicas")];
  return {
    id: manifest.id,
    kind,
    name,
    mark: entry ? markOf(...entry) : "",
    ...(entry && typeof declared === "number" && declared !== live && { declaredReplicas: declared }),
  };
}

const isWorkload = (entry: Entry | undefined): entry is Entry =>
  entry !== undefined && WORKLOAD.test(builtInKind(entry[1]));

/** @param revisions oldest first */
export function releaseObjects(
  stored: StoredObjects,
  revisions: readonly StoredRevision[],
): Pick<ReleaseView, "applied" | "objects"> {
  const find = finderOf(stored);
  const [applied, newest] = [appliedOf(revisions, find), revisions.at(-1)];
  const deployed = revisions.findLast(({ status }) => status === "deployed");
  const objects = new Map<string, ReleaseObject>();
  // An operation that is under way or has failed may not have created or deleted an object yet.
  const isExpected = (manifest: Manifest): boolean =>
    [deployed, applied, newest?.status.startsWith("pending") ? newest : applied].every((one) =>
      one?.manifests.some((other) => other.id === manifest.id),
    );
  for (const manifest of [deployed, applied].flatMap((one) => one?.manifests ?? [])) {
    const entry = find(manifest);
    if (entry ? isWorkload(entry) : isExpected(manifest)) objects.set(manifest.id, objectOf(manifest, entry));
  }
  for (const revision of revisions)
    for (const { events, ...manifest } of revision.hooks) {
      const entry = find(manifest);
      if (!isWorkload(entry)) continue;
      const ranForNewest =
        revision === newest &&
        events.some((event) => event.endsWith(`-${revision.operation.kind}`)) &&
        (entry[1].metadata.creationTimestamp ?? "") >= revision.createdAt;
      const hook = { events, version: ranForNewest ? revision.version : undefined };
      objects.set(manifest.id, { ...objectOf(manifest, entry), hook });
    }
  return { applied: applied?.version, objects: [...objects.values()] };
}
