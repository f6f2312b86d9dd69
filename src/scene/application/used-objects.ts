/** Finds the ConfigMaps, Secrets and claims of a workload, and how its pods use them. */
import { at, recordsIn, textIn } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import { sourcesIn } from "../../cluster/diagnosis/references";
import { claimNameOf } from "../../kubernetes/api/objects/pod-claims";
import type { ApiObject, Pod } from "../../kubernetes/api/types";
import { templateOf } from "../loops/workload";
import { markOf } from "../objects/object-node";
import { listAt, type Reference } from "../objects/references";
import type { StoredObjects } from "../objects/stored";
import type { UsedObject } from "./types";

type Use = Pick<Reference, "kind" | "name" | "optional"> &
  Readonly<{ paths?: readonly string[]; variables?: readonly string[]; pods?: readonly string[] }>;

const CLAIM = "PersistentVolumeClaim";

const containersOf = (spec: unknown): readonly Record<string, unknown>[] => [
  ...listAt(spec, "containers"),
  ...listAt(spec, "initContainers"),
];

const pathsOf = (spec: unknown, volume: string): string[] =>
  containersOf(spec)
    .flatMap((container) => listAt(container, "volumeMounts"))
    .flatMap((mount) => (mount["name"] === volume ? textIn(mount, "mountPath") : []));

/** @param replaced the volumes that a StatefulSet's claim templates replace */
function specUses(spec: unknown, replaced: readonly unknown[]): Use[] {
  // Admission adds the first kind of volume to every pod.
  const volumes = listAt(spec, "volumes").filter(
    (one) => !textIn(one, "name").startsWith("kube-api-access-") && !replaced.includes(one["name"]),
  );
  const variables = (list: string): Use[] =>
    containersOf(spec)
      .flatMap((container) => listAt(container, list))
      .flatMap((one) => sourcesIn(one).map((to) => ({ ...to, variables: [textIn(one, "name") || "*"] })));
  return [
    ...volumes.flatMap((volume) =>
      [
        ...[volume, ...listAt(volume, "projected.sources")].flatMap(sourcesIn),
        ...recordsIn([volume["persistentVolumeClaim"]]).map((to) => ({
          kind: CLAIM,
          name: textIn(to, "claimName"),
        })),
      ].map((to) => ({ ...to, paths: pathsOf(spec, textIn(volume, "name")) })),
    ),
    ...variables("env"),
    ...variables("envFrom"),
  ];
}

/** A StatefulSet's claims, and ephemeral ones, are named only in the pods. */
const claimUses = (pod: Pod): Use[] =>
  (pod.spec.volumes ?? []).flatMap((volume) => {
    const name = claimNameOf(pod, volume);
    return name ? { kind: CLAIM, name, paths: pathsOf(pod.spec, volume.name), pods: [pod.metadata.uid] } : [];
  });

function storageOf(stored: StoredObjects, claim: ApiObject | undefined): UsedObject["storage"] {
  const volume = stored.get(`persistentvolumes/${textIn(at(claim, "spec"), "volumeName")}`);
  if (volume === undefined || at(claim, "status.phase") !== "Bound") return undefined;
  if (at(volume, "spec.local") ?? at(volume, "spec.hostPath")) return "folder";
  return at(volume, "spec.nfs") ? "share" : "disk";
}

/** @param workload undefined if it is of a kind without a known template */
export function usedObjectsOf(
  stored: StoredObjects,
  namespace: string,
  workload: ApiObject | undefined,
  pods: readonly Pod[],
): UsedObject[] {
  const found = new Map<string, UsedObject>();
  const spec = at(templateOf(workload), "spec") ?? pods[0]?.spec;
  const replaced = listAt(workload, "spec.volumeClaimTemplates").map((one) => at(one, "metadata.name"));
  for (const use of [...specUses(spec, replaced), ...pods.flatMap(claimUses)]) {
    const [id, subject] = [
      `${use.kind}/${namespace}/${use.name}`,
      `${use.kind.toLowerCase()}s/${namespace}/${use.name}`,
    ];
    const [object, known] = [stored.get(subject), found.get(id)];
    if (object === undefined && use.optional) continue;
    const joined = (list: "paths" | "variables" | "pods"): string[] => [
      ...new Set([...(known?.[list] ?? []), ...(use[list] ?? [])]),
    ];
    found.set(id, {
      id,
      mark: object && markOf(subject, object),
      paths: joined("paths"),
      variables: joined("variables"),
      ...(use.kind === CLAIM && { pods: joined("pods"), storage: storageOf(stored, object) }),
    });
  }
  return [...found.values()].sort((a, b) => compareText(a.id, b.id));
}

/** The paths of the hostPath volumes that the pods use on more than one node. */
export function separateHostPaths(pods: readonly Pod[]): string[] {
  const uses = pods.flatMap(({ spec: { nodeName, volumes = [] } }) =>
    volumes.flatMap(({ hostPath }) => (hostPath && nodeName ? { path: hostPath.path, nodeName } : [])),
  );
  return [...Map.groupBy(uses, ({ path }) => path)].flatMap(([path, all]) =>
    all.some(({ nodeName }) => nodeName !== all[0]?.nodeName) ? path : [],
  );
}
