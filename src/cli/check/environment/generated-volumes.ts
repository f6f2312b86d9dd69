/** Generates StorageClasses and PersistentVolumes for claims that would otherwise stay pending. */
import { isRecord } from "../../../shared/data/record";
import { persistentVolumeClaims } from "../../../kubernetes/api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../../kubernetes/api/kinds/persistent-volume";
import { statefulSets } from "../../../kubernetes/api/kinds/stateful-set";
import {
  DEFAULT_STORAGE_CLASS,
  DISK_DRIVER,
  storageClasses,
} from "../../../kubernetes/api/kinds/storage-class";
import { NO_PROVISIONER } from "../../../kubernetes/api/objects/volume-binding";
import type { PersistentVolumeClaim } from "../../../kubernetes/api/types";
import type { Fields } from "../../../engine/twin/reading/objects";
import type { TwinDraft } from "../../../engine/twin/repair/twin-draft";
import { templateOf } from "../../../engine/twin/repair/templates";

type ClaimSpec = Partial<PersistentVolumeClaim["spec"]>;

/** Declared claims, and those that StatefulSets and ephemeral volumes will create. */
function claimsIn(cluster: TwinDraft): readonly ClaimSpec[] {
  const ofSets = cluster
    .of(statefulSets)
    .flatMap(({ spec: { replicas = 1, volumeClaimTemplates = [] } }) =>
      volumeClaimTemplates.flatMap(({ spec = {} }) => Array.from({ length: replicas }, () => spec)),
    );
  const ofPods = cluster.all
    .flatMap((object) => templateOf(object)?.spec?.volumes ?? [])
    .flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate?.spec ?? []);
  return [...cluster.of(persistentVolumeClaims).map(({ spec }) => spec), ...ofSets, ...ofPods];
}

/** Missing classes use the cloud's disks. Claims that the cloud cannot provision get a hostPath volume. */
export function storageFor(cluster: TwinDraft): Record<"referenced" | "provisioned", readonly Fields[]> {
  const classes = new Map<string, Fields>();
  const volumes: Fields[] = [];
  const own = new Set(cluster.of(persistentVolumes).map(({ spec }) => spec.storageClassName));
  for (const { storageClassName: name = "", accessModes = [], resources, volumeName } of claimsIn(cluster)) {
    if (volumeName || name === "" || own.has(name)) continue;
    const known = cluster.find(storageClasses, undefined, name);
    const isShared = accessModes.some((mode) => mode.endsWith("Many"));
    if (known === undefined)
      classes.set(name, {
        apiVersion: storageClasses.apiVersion,
        kind: storageClasses.kind,
        metadata: { name },
        provisioner: DISK_DRIVER,
        // As in the default class. With one worker per zone, a zonal disk would pin its pod to that worker.
        parameters: { replication: "regional" },
        volumeBindingMode: "WaitForFirstConsumer",
      });
    const isServed =
      known === undefined ? !isShared : [DISK_DRIVER, NO_PROVISIONER].includes(known.provisioner);
    if (isServed) continue;
    const volume = `${name}-${volumes.length + 1}`;
    volumes.push({
      apiVersion: persistentVolumes.apiVersion,
      kind: persistentVolumes.kind,
      metadata: { name: volume },
      spec: {
        storageClassName: name,
        accessModes,
        capacity: { storage: isRecord(resources?.requests) ? resources.requests["storage"] : "1Gi" },
        hostPath: { path: `/mnt/${volume}` },
      },
    });
  }
  return { referenced: [...classes.values(), ...namedVolumes(cluster)], provisioned: volumes };
}

/** Volumes that claims refer to by name. */
function namedVolumes(cluster: TwinDraft): readonly Fields[] {
  const defaultClass = cluster
    .of(storageClasses)
    .findLast(({ metadata }) => metadata.annotations?.[DEFAULT_STORAGE_CLASS] === "true");
  return claimsIn(cluster).flatMap(({ volumeName: name, accessModes = [], ...claim }) => {
    if (!name) return [];
    const isDisk =
      defaultClass?.provisioner === DISK_DRIVER && !accessModes.some((mode) => mode.endsWith("Many"));
    const spec = {
      storageClassName: claim.storageClassName ?? defaultClass?.metadata.name,
      accessModes,
      volumeMode: claim.volumeMode,
      capacity: { storage: claim.resources?.requests?.["storage"] ?? "1Gi" },
      ...(isDisk
        ? { csi: { driver: DISK_DRIVER, volumeHandle: name } }
        : { hostPath: { path: `/mnt/${name}` } }),
    };
    return [
      { apiVersion: persistentVolumes.apiVersion, kind: persistentVolumes.kind, metadata: { name }, spec },
    ];
  });
}
