/** Joins the provider's disks and the nodes' folders to their volumes, claims and mounts, at any time on record. */
import type { Cluster } from "../../cluster/cluster";
import type { FileLog } from "../../cluster/pod-records/pod-record";
import { isDeleting } from "../../kubernetes/api/objects/meta";
import { claimNameOf } from "../../kubernetes/api/objects/pod-claims";
import type { PersistentVolume, Pod } from "../../kubernetes/api/types";
import { RESOURCES_PREFIX } from "../../kubernetes/client/resource-log";
import { REGION } from "../../kubernetes/cloud/cloud-api";
import type { Micros } from "../../machine/kernel/time";
import { displayName, namespacedKey } from "../../shared/kubernetes/namespaced-name";
import { compareText } from "../../shared/text/compare";
import { isClaim, isVolume } from "../captions/volume-caption";
import { runAt } from "../loops/reconciler";
import { diskNameOf, isResourceReport, resourcesOn } from "../loops/resources";
import { shortVolumeName } from "../loops/storage-values";
import { storedAt, type StoredObjects } from "../objects/stored";
import { containerSpecsOf } from "../pod/containers";
import { chainsOf } from "./chains";
import type { DisksView, StorageMount, StorageState, StorageView } from "./types";

const MAX_FILES = 4;

type Labels = Pick<StorageView, "state" | "volume" | "claim" | "formerClaim" | "names">;

function labelsOf(name: string, volume: PersistentVolume | undefined, stored: StoredObjects): Labels {
  if (!volume) return { state: "no-volume", volume, claim: undefined, formerClaim: undefined, names: [name] };
  const { metadata, spec, status } = volume;
  const { claimRef, persistentVolumeReclaimPolicy: policy } = spec;
  const named = claimRef && { namespace: claimRef.namespace ?? "", name: claimRef.name ?? "" };
  const claim = named && stored.get(`persistentvolumeclaims/${namespacedKey(named)}`);
  // A later claim of the same name is not this volume's claim.
  const isOwn = isClaim(claim) && claim.metadata.uid === claimRef?.uid;
  const isBound = isOwn && claim.spec.volumeName === metadata.name;
  const isReleased = status.phase === "Released" || status.phase === "Failed";
  let state: StorageState = "unclaimed";
  if (isBound) state = isDeleting(claim) ? "terminating" : "bound";
  else if (isReleased) state = policy === "Retain" ? "retained" : "released";
  const shortName = shortVolumeName(metadata.name);
  const ofClaim = named && (isOwn || !claim) ? [displayName(named), namespacedKey(named)] : [];
  return {
    state,
    volume: { name: metadata.name, shortName },
    claim: isBound ? named : undefined,
    formerClaim: claimRef?.uid && !isOwn ? named : undefined,
    names: [...new Set([name, metadata.name, shortName, ...ofClaim])],
  };
}

/** A disk without a log has never been mounted, and so is blank. */
function filesOf(log: FileLog | undefined, time: Micros): Pick<StorageView, "files" | "hasMoreFiles"> {
  if (time < (log?.truncatedAt ?? 0)) return { files: undefined, hasMoreFiles: false };
  const { paths = [], emptyFolders = [] } = log?.until(time).at(-1) ?? {};
  const all = [...paths.toSorted(compareText), ...emptyFolders.map((name) => `${name}/`)];
  return { files: all.slice(0, MAX_FILES), hasMoreFiles: all.length > MAX_FILES };
}

function pathsIn(pod: Pod, volumes: readonly PersistentVolume[]): string[] {
  const own = volumes.filter(({ spec }) => spec.claimRef?.namespace === pod.metadata.namespace);
  const names = new Set(
    (pod.spec.volumes ?? [])
      .filter((volume) => own.some(({ spec }) => spec.claimRef?.name === claimNameOf(pod, volume)))
      .map(({ name }) => name),
  );
  const paths = containerSpecsOf(pod).flatMap(([{ volumeMounts = [], volumeDevices = [] }]) => [
    ...volumeMounts.flatMap(({ name, mountPath }) => (names.has(name) ? mountPath : [])),
    ...volumeDevices.flatMap(({ name, devicePath }) => (names.has(name) ? devicePath : [])),
  ]);
  return [...new Set(paths)];
}

type MountsOn = (node: string, source: string, volumes: readonly PersistentVolume[]) => StorageMount[];

function mountsAt({ podRecorder }: Cluster, time: Micros): MountsOn {
  const byNode = new Map(
    Array.from(podRecorder?.storage.mounts ?? [], ([node, log]) => [
      node,
      Map.groupBy(log.until(time).at(-1)?.mounts ?? [], ({ source }) => source),
    ]),
  );
  return (node, source, volumes) =>
    [
      ...new Set(
        byNode
          .get(node)
          ?.get(source)
          ?.map(({ uid }) => uid),
      ),
    ].flatMap((uid) => {
      const pod = podRecorder?.records.get(uid)?.first.pod;
      return pod ? { uid, pod: pod.metadata.name, node, paths: pathsIn(pod, volumes) } : [];
    });
}

function firstNodeOf({ loopLog }: Cluster, disk: string, time: Micros): string {
  for (const { at, report } of runAt(loopLog, `${RESOURCES_PREFIX}cloud`, time)?.series.get(disk) ?? []) {
    const [node] =
      isResourceReport(report) && report.resource.type === "disk" ? report.resource.machines : [];
    if (node !== undefined && at <= time) return node;
  }
  return "";
}

/** Of several volumes with the same data, a bound one names it. */
const mainOf = (volumes: readonly PersistentVolume[]): PersistentVolume | undefined =>
  volumes.find(({ status }) => status.phase === "Bound") ?? volumes[0];

export function disksOf(cluster: Cluster, at?: Micros, withChains = false): DisksView {
  const { kernel, loopLog, podRecorder } = cluster;
  const time = Math.min(at ?? Infinity, kernel.now);
  const disks = resourcesOn(loopLog, "cloud", time).filter((resource) => resource.type === "disk");
  const folders = [...(podRecorder?.storage.folders ?? [])].flatMap(([node, logs]) =>
    [...logs].flatMap(([path, log]) =>
      log.truncatedAt !== undefined || log.until(time).length > 0 ? { node, path, log } : [],
    ),
  );
  const stored = withChains || disks.length + folders.length > 0 ? storedAt(cluster, at) : undefined;
  if (!stored) return { storage: [] };
  const volumesOf = Map.groupBy(
    [...stored.values()].filter(isVolume),
    (volume) => diskNameOf(volume) ?? (volume.spec.hostPath ?? volume.spec.local)?.path ?? "",
  );
  const mountsOn = mountsAt(cluster, time);
  const diskViews = disks.map(({ name, gib, zone, machines: nodes }): StorageView => {
    const volumes = volumesOf.get(name) ?? [];
    return {
      id: name,
      type: "disk",
      name,
      size: `${gib}Gi`,
      zone: zone === REGION ? undefined : zone,
      nodes,
      ...labelsOf(name, mainOf(volumes), stored),
      ...filesOf(podRecorder?.storage.disks.get(name), time),
      firstNode: firstNodeOf(cluster, name, time),
      // A disk that was detached by force is still in the old node's mount table.
      mounts: nodes.flatMap((node) => mountsOn(node, name, volumes)),
    };
  });
  const folderViews = folders.flatMap(({ node, path, log }): StorageView | [] => {
    const volumes = volumesOf.get(path) ?? [];
    const volume = mainOf(volumes);
    if (!volume) return [];
    const size = volume.spec.capacity?.["storage"] ?? "";
    return {
      id: `${node}:${path}`,
      type: "folder",
      name: path,
      size,
      zone: undefined,
      ...labelsOf(path, volume, stored),
      ...filesOf(log, time),
      nodes: [node],
      firstNode: node,
      mounts: mountsOn(node, path, volumes),
    };
  });
  const storage = [...diskViews, ...folderViews];
  return { storage, ...(withChains && { chains: chainsOf(stored, storage) }) };
}
