/** Converts volumes of other clouds and drivers to the simulated cloud's disks, in the same zones. */
import { persistentVolumeClaims } from "../../../kubernetes/api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../../kubernetes/api/kinds/persistent-volume";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { DISK_DRIVER, storageClasses } from "../../../kubernetes/api/kinds/storage-class";
import { controllerRef } from "../../../kubernetes/api/objects/meta";
import { claimNameOf } from "../../../kubernetes/api/objects/pod-claims";
import { NO_PROVISIONER } from "../../../kubernetes/api/objects/volume-binding";
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StoredObject,
  Volume,
} from "../../../kubernetes/api/types";
import { syntheticUid, titleOf, type Repair } from "./twin-draft";
import { normalizeSynthetic } from "./normalize";
import { containersOf, templateOf, withTemplate } from "./templates";

const ZONE = "topology.kubernetes.io/zone";

/** Volume sources that the simulation mounts unchanged, in pods and in PersistentVolumes. */
const SUPPORTED_POD_VOLUMES =
  "emptyDir configMap secret projected downwardAPI image hostPath persistentVolumeClaim ephemeral nfs".split(
    " ",
  );
const SUPPORTED_PV_SOURCES = ["hostPath", "local", "nfs"];
const KEPT_CLASSES: ReadonlySet<string> = new Set([NO_PROVISIONER, DISK_DRIVER]);

export const convertToCloudDisks: Repair = (cluster) => {
  const put = cluster.of(persistentVolumes).flatMap((volume) => {
    if (SUPPORTED_PV_SOURCES.some((kind) => kind in volume.spec)) return [];
    const { name, labels } = volume.metadata;
    const { capacity, accessModes, claimRef, storageClassName, persistentVolumeReclaimPolicy, volumeMode } =
      volume.spec;
    const zones =
      zonesOf(volume) ??
      labels?.[ZONE]?.split("__") ??
      labels?.["failure-domain.beta.kubernetes.io/zone"]?.split("__");
    const kept = {
      capacity,
      accessModes,
      claimRef,
      storageClassName,
      persistentVolumeReclaimPolicy,
      volumeMode,
    };
    const isShared = accessModes?.some((mode) => mode.endsWith("Many")) === true;
    const place = isShared ? folderOf(name) : diskOf(name, zones);
    const spec = {
      ...Object.fromEntries(Object.entries(kept).filter(([, value]) => value !== undefined)),
      ...place,
    };
    return [{ ...volume, spec }];
  });
  return { put, guesses: { disksRented: put.map(titleOf) } };
};

/** Only the zones of a volume's node affinity matter. Each driver uses its own zone label. */
export function zonesOf({ spec }: PersistentVolume): readonly string[] | undefined {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const zones = terms.flatMap(({ matchExpressions = [] }) =>
    matchExpressions.flatMap(({ key, values = [] }) => (/(?:^|[./])zone$/.test(key) ? values : [])),
  );
  return zones.length === 0 ? undefined : zones;
}

export const folderOf = (name: string): PersistentVolume["spec"] => ({
  hostPath: { path: `/mnt/${name}`, type: "" },
});

export function diskOf(name: string, zones: readonly string[] | undefined): PersistentVolume["spec"] {
  const disk = { csi: { driver: DISK_DRIVER, volumeHandle: name, fsType: "ext4" } };
  if (zones === undefined) return disk;
  const matchExpressions = [{ key: ZONE, operator: "In", values: [...zones] }];
  return { ...disk, nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
}

/** Points StorageClasses at the simulated driver, except those that had stopped provisioning. */
export const convertStorageClasses: Repair = (cluster) => {
  const stuck = new Set(
    cluster
      .of(persistentVolumeClaims)
      .flatMap(({ spec, status }) => (status.phase === "Pending" ? [spec.storageClassName] : [])),
  );
  const put = cluster.of(storageClasses).flatMap((one) => {
    const waits = one.volumeBindingMode === "WaitForFirstConsumer";
    if (KEPT_CLASSES.has(one.provisioner) || (!waits && stuck.has(one.metadata.name))) return [];
    const { parameters: _own, allowedTopologies: _places, mountOptions: _options, ...rest } = one;
    return [{ ...rest, provisioner: DISK_DRIVER }];
  });
  return { put };
};

/** Creates the claims and volumes of scheduled pods where the dump lacks them. */
export const createMissingClaims: Repair = (cluster) => {
  const created: StoredObject[] = [];
  const make = (claim: PersistentVolumeClaim): void => {
    const { namespace, name, uid, creationTimestamp } = claim.metadata;
    const volumeName = claim.spec.volumeName ?? `pvc-${uid}`;
    if (cluster.find(persistentVolumes, undefined, volumeName) !== undefined) return;
    const { apiVersion, kind } = persistentVolumes;
    const spec = {
      ...diskOf(volumeName, undefined),
      capacity: { storage: claim.spec.resources?.requests?.["storage"] ?? "1Gi" },
      accessModes: claim.spec.accessModes,
      volumeMode: claim.spec.volumeMode,
      storageClassName: claim.spec.storageClassName ?? "",
      claimRef: { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name, uid },
    };
    const body = { apiVersion, kind, metadata: { creationTimestamp }, spec, status: { phase: "Bound" } };
    created.push(normalizeSynthetic(persistentVolumes, body, undefined, volumeName));
  };
  const seen = new Set<string>();
  for (const pod of cluster.of(pods)) {
    if (!pod.spec.nodeName) continue;
    const { namespace, creationTimestamp } = pod.metadata;
    for (const volume of pod.spec.volumes ?? []) {
      const name = claimNameOf(pod, volume);
      if (name === undefined || seen.has(`${namespace}/${name}`)) continue;
      seen.add(`${namespace}/${name}`);
      let claim = cluster.find(persistentVolumeClaims, namespace, name);
      if (claim === undefined) {
        const uid = syntheticUid("PersistentVolumeClaim", namespace, name);
        const { apiVersion, kind } = persistentVolumeClaims;
        const isDevice = containersOf(pod.spec).some(({ volumeDevices }) =>
          volumeDevices?.some((device) => device.name === volume.name),
        );
        const requests = { storage: "1Gi" };
        const spec = {
          accessModes: ["ReadWriteOnce"],
          resources: { requests },
          storageClassName: "",
          volumeMode: isDevice ? "Block" : "Filesystem",
          volumeName: `pvc-${uid}`,
        };
        const status = { phase: "Bound", accessModes: spec.accessModes, capacity: requests };
        const owner = volume.ephemeral === undefined ? {} : { ownerReferences: [controllerRef(pod)] };
        const body = { apiVersion, kind, metadata: { uid, creationTimestamp, ...owner }, spec, status };
        claim = normalizeSynthetic(persistentVolumeClaims, body, namespace, name);
        created.push(claim);
      }
      if (claim.status.phase === "Bound") make(claim);
    }
  }
  return { put: created, guesses: { made: created.map(titleOf) } };
};

/** Replaces volumes of unsupported types with emptyDirs. */
export const replaceUnsupportedVolumes: Repair = (cluster) => {
  const isUnsupported = (volume: Volume): boolean => !SUPPORTED_POD_VOLUMES.some((kind) => kind in volume);
  const put = cluster.all.flatMap((object) => {
    const template = templateOf(object);
    const { spec } = template ?? {};
    if (template === undefined || spec?.volumes?.some(isUnsupported) !== true) return [];
    const volumes = spec.volumes.map((volume) =>
      isUnsupported(volume) ? { name: volume.name, emptyDir: {} } : volume,
    );
    return [withTemplate(object, { ...template, spec: { ...spec, volumes } })];
  });
  return { put, guesses: { emptyVolumes: put.map(titleOf) } };
};
