/**
 * Restores the ControllerRevisions of DaemonSets and StatefulSets. Their controllers replace every pod unless the
 * revision in its label exists and has the template as decoded here.
 */
import { compareText } from "../../../shared/text/compare";
import { controllerRevisions } from "../../../kubernetes/api/kinds/controller-revision";
import { daemonSets } from "../../../kubernetes/api/kinds/daemon-set";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { statefulSets } from "../../../kubernetes/api/kinds/stateful-set";
import { controllerOf, controllerRef } from "../../../kubernetes/api/objects/meta";
import { dataOf, templateOf } from "../../../kubernetes/api/objects/revision-data";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type {
  ControllerRevision,
  DaemonSet,
  Pod,
  PodTemplateSpec,
  StatefulSet,
} from "../../../kubernetes/api/types";
import { titleOf, type Repair } from "./twin-draft";
import { inferOwner } from "./owner-drafts";
import { renormalize, normalizeSynthetic } from "./normalize";

/** The label of pods, and of the revisions of DaemonSets. */
const REVISION = "controller-revision-hash";
const HASH = "controller.kubernetes.io/hash";

type RevisionOwner = DaemonSet | StatefulSet;

export const restoreRevisions: Repair = (cluster) => {
  const known = new Map<string, ControllerRevision[]>();
  for (const revision of cluster.of(controllerRevisions)) {
    const owner = controllerOf(revision)?.uid ?? "";
    known.set(owner, [...(known.get(owner) ?? []), revision]);
  }
  const podsOf = new Map<string, Pod[]>();
  for (const pod of cluster.of(pods)) {
    const owner = controllerOf(pod)?.uid;
    if (owner === undefined || pod.metadata.labels?.[REVISION] === undefined) continue;
    const group = podsOf.get(owner);
    if (group === undefined) podsOf.set(owner, [pod]);
    else group.push(pod);
  }
  const created: ControllerRevision[] = [];
  const put: ControllerRevision[] = [];
  const restore = <T extends RevisionOwner>(def: ResourceDefinition<T>): void => {
    for (const set of cluster.of(def)) {
      const asRead = (template: PodTemplateSpec): PodTemplateSpec =>
        renormalize(def, { ...set, spec: { ...set.spec, template } })?.spec.template ?? template;
      const history = (known.get(set.metadata.uid) ?? []).sort((a, b) => a.revision - b.revision);
      const names = new Set(history.map(({ metadata }) => metadata.name));
      const missing = missingOf(set, podsOf.get(set.metadata.uid) ?? [], names);
      const current = currentOf(set) ?? missing.at(-1)?.name ?? history.at(-1)?.metadata.name;
      for (const revision of history) {
        const isCurrent = revision.metadata.name === current;
        put.push({ ...revision, data: dataOf(isCurrent ? set.spec.template : asRead(templateOf(revision))) });
      }
      const last = history.at(-1)?.revision ?? 0;
      for (const [i, { name, pod }] of missing.entries()) {
        const isCurrent = name === current;
        const own = inferOwner({ kind: set.kind, name: set.metadata.name }, [pod])?.spec.template;
        const template = isCurrent || own === undefined ? set.spec.template : asRead(own);
        created.push(syntheticRevision(set, name, template, last + i + 1));
      }
    }
  };
  restore(daemonSets);
  restore(statefulSets);
  return { put: [...put, ...created], guesses: { revisionsMade: created.map(titleOf) } };
};

function syntheticRevision(
  set: RevisionOwner,
  name: string,
  template: PodTemplateSpec,
  revision: number,
): ControllerRevision {
  const { namespace, creationTimestamp } = set.metadata;
  const hash = name.slice(set.metadata.name.length + 1);
  const labels = { ...template.metadata?.labels, [set.kind === "DaemonSet" ? REVISION : HASH]: hash };
  const metadata = { labels, creationTimestamp, ownerReferences: [controllerRef(set)] };
  const { apiVersion, kind } = controllerRevisions;
  const body = { apiVersion, kind, metadata, data: dataOf(template), revision };
  return normalizeSynthetic(controllerRevisions, body, namespace, name);
}

interface Missing {
  readonly name: string;
  /** One pod of this revision. */
  readonly pod: Pod;
}

/** Revisions that pods reference but the dump lacks. The one with the newest pods comes last. */
function missingOf(set: RevisionOwner, own: readonly Pod[], names: ReadonlySet<string>): readonly Missing[] {
  const found = new Map<string, Pod>();
  const byAge = [...own].sort((a, b) =>
    compareText(a.metadata.creationTimestamp, b.metadata.creationTimestamp),
  );
  for (const pod of byAge) {
    const label = pod.metadata.labels?.[REVISION] ?? "";
    const name = set.kind === "DaemonSet" ? `${set.metadata.name}-${label}` : label;
    if (names.has(name)) continue;
    found.delete(name);
    found.set(name, pod);
  }
  const current = currentOf(set);
  const missing = [...found].map(([name, pod]) => ({ name, pod }));
  return missing.sort((a, b) => Number(a.name === current) - Number(b.name === current));
}

/** Only StatefulSets record the revision of their current template. */
function currentOf({ status }: RevisionOwner): string | undefined {
  return "updateRevision" in status ? status.updateRevision : undefined;
}
