/** Labels and ranks the versions of workloads that share their requests. */
import { compareText } from "../../shared/text/compare";
import type { ApiObject, Pod } from "../../kubernetes/api/types";
import { imageVersionsOf } from "../loops/image-versions";
import type { Version } from "../model/pods";

export interface VersionedWorkload {
  readonly name: string;
  readonly object: ApiObject | undefined;
  /** Its ReplicaSets or ControllerRevisions, so that a version keeps its rank after a rollout. */
  readonly revisions: readonly ApiObject[];
  readonly pods: readonly Pod[];
}

export interface Versions {
  /** Empty if there is only one. */
  readonly all: readonly Version[];
  /** By the UID of a pod, a revision or a workload. */
  readonly byUid: ReadonlyMap<string, Version>;
}

/** Orders 1.9 before 1.10. */
const padded = (label: string): string => label.replaceAll(/\d+/g, (digits) => digits.padStart(12, "0"));

export const compareLabels = (a: string, b: string): number => compareText(padded(a), padded(b));

/**
 * Ranks by age, so that a release never changes the rank of what runs. Workloads with the same images differ by their
 * names.
 * @param earlierPods pods that served a request, and may be gone, by the name of their workload
 */
export function versionsOf(
  workloads: readonly VersionedWorkload[],
  earlierPods: readonly (readonly [name: string, pod: Pod])[] = [],
): Versions {
  const objects = workloads.flatMap(({ object }) => object ?? []);
  const images = imageVersionsOf({
    object: objects[0],
    replicaSets: [...objects.slice(1), ...workloads.flatMap(({ revisions }) => revisions)],
    pods: [...workloads.flatMap(({ pods }) => pods), ...earlierPods.map(([, pod]) => pod)],
  });
  const hasImages = new Set(images.values()).size > 1;
  const labels = new Map<string, string>();
  const ages = new Map<string, string>();
  const earlier = earlierPods.map(([name, pod]) => ({ name, object: undefined, revisions: [], pods: [pod] }));
  for (const { name, object, revisions, pods } of [...workloads, ...earlier])
    for (const one of [...revisions, ...pods, ...(object ? [object] : [])]) {
      const label = hasImages ? (images.get(one) ?? "") : name;
      // A workload is older than its template, which counts as the newest version until it has a revision.
      const created = (one !== object && one.metadata.creationTimestamp) || "~";
      if (created <= (ages.get(label) ?? created)) ages.set(label, created);
      labels.set(one.metadata.uid ?? "", label);
    }
  if (ages.size < 2) return { all: [], byUid: new Map() };
  const all = [...ages]
    .sort(([a, ageA], [b, ageB]) => compareText(ageA, ageB) || compareLabels(a, b))
    .map(([label], rank) => ({ label, rank }));
  const byLabel = new Map(all.map((version) => [version.label, version]));
  const entries = [...labels].flatMap(([uid, label]) => {
    const version = byLabel.get(label);
    return version ? [[uid, version] as const] : [];
  });
  return { all, byUid: new Map(entries) };
}
