/** Chooses the revision to which a workload would be rolled back. */
import { at } from "../../shared/data/record";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import { sameTemplate } from "../../kubernetes/api/objects/pod-template";
import type { ApiObject, Pod } from "../../kubernetes/api/types";
import { REVISION, REVISION_HISTORY } from "../../kubernetes/controllers/deployment/annotations";
import type { Rollback } from "../model/workloads";
import { isKind } from "../objects/stored";
import { compareLabels, type VersionedWorkload, type Versions } from "./versions";

const numberOf = (revision: ApiObject): number =>
  Number(at(revision, "revision") ?? revision.metadata.annotations?.[REVISION] ?? 0);

function hasReadyPod({ metadata: { name = "" } }: ApiObject, pods: readonly Pod[]): boolean {
  return pods.some((pod) => {
    const { labels = {} } = pod.metadata;
    const hash = labels["pod-template-hash"] ?? labels["controller-revision-hash"];
    return hash !== undefined && name.endsWith(hash) && isPodReady(pod) && !pod.metadata.deletionTimestamp;
  });
}

/**
 * The last revision that still serves, or else the last one that was created before the current one. After a rollback,
 * a plain `kubectl rollout undo` would return to the release that was just undone.
 */
export function rollbackOf(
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
  const isEarlier = (one: ApiObject): boolean =>
    created(one) <= created(current) && !(hasReturned && compareLabels(labelOf(one), labelOf(current)) > 0);
  const target = others.find((one) => hasReadyPod(one, pods)) ?? others.find(isEarlier);
  if (!target) return undefined;
  return {
    revision: numberOf(target),
    isPrevious: target === latestFirst[1],
    ...(labelOf(target) !== labelOf(object) && { version: labelOf(target) }),
  };
}
