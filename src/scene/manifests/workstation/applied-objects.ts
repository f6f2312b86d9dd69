/** Tells whether the objects of an Apply are still as it left them. */
import type { Cluster } from "../../../cluster/cluster";
import { findByName } from "../../../kubernetes/api/registry";
import type { AppliedObjects } from "../../../shared/contracts/folders";
import { afterFirst, firstPart } from "../../../shared/text/path";
import { recordsAt, subjectsOf, userWritesOf } from "../../inspection/archive";

/** Call when the line of this history entry exits. */
export function appliedObjects(cluster: Cluster, entry: number): AppliedObjects {
  const at = cluster.kernel.now;
  const accepted = new Set(
    [...cluster.applies.acceptedEntries].flatMap(([key, last]) =>
      last === entry ? key.replace("//", "/") : [],
    ),
  );
  if (accepted.size === 0) return { at, objects: [] };
  const records = recordsAt(cluster, at);
  const objects = subjectsOf(cluster).flatMap((subject) => {
    const stored = records?.get(subject);
    if (!stored || stored.metadata.deletionTimestamp) return [];
    const kind = stored.kind ?? findByName(firstPart(subject))?.kind;
    return accepted.has(`${kind}/${afterFirst(subject)}`) ? { subject, uid: stored.metadata.uid } : [];
  });
  return { at, objects };
}

/** False once one of them is deleted, or changed by a user. A controller's changes are part of the result. */
export function isStillApplied(cluster: Cluster, { at, objects }: AppliedObjects): boolean {
  const records = recordsAt(cluster, cluster.kernel.now);
  const changed = new Set(userWritesOf(cluster).flatMap((write) => (write.at > at ? write.subject : [])));
  return objects.every(({ subject, uid }) => {
    const metadata = records?.get(subject)?.metadata;
    return (
      metadata !== undefined && metadata.uid === uid && !metadata.deletionTimestamp && !changed.has(subject)
    );
  });
}
