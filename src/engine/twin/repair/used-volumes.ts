/** A twin attaches and mounts every volume again. These repairs make that possible for volumes that were in use. */
import { nodes } from "../../../kubernetes/api/kinds/node";
import { persistentVolumes } from "../../../kubernetes/api/kinds/persistent-volume";
import { persistentVolumeClaims } from "../../../kubernetes/api/kinds/persistent-volume-claim";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { DISK_DRIVER, DISKS_PER_MACHINE } from "../../../kubernetes/api/kinds/storage-class";
import { isDeleting, isPodTerminal } from "../../../kubernetes/api/objects/meta";
import { claimNameOf } from "../../../kubernetes/api/objects/pod-claims";
import type { PersistentVolume, PersistentVolumeClaim } from "../../../kubernetes/api/types";
import { syntheticUid, type TwinDraft, type Repair, type DraftObject } from "./twin-draft";
import { zoneOf } from "./nodes";
import { diskOf, folderOf, zonesOf } from "./volumes";

interface VolumeUse {
  readonly volume: PersistentVolume;
  readonly claim: PersistentVolumeClaim;
  readonly nodeName: string;
}

/** The bound volumes of scheduled pods, each once. A running pod takes precedence over a pending one. */
function volumeUses(cluster: TwinDraft): readonly VolumeUse[] {
  const uses = new Map<PersistentVolume, VolumeUse>();
  for (const pod of cluster.of(pods)) {
    const { nodeName, volumes = [] } = pod.spec;
    if (!nodeName || isPodTerminal(pod)) continue;
    for (const name of volumes.flatMap((one) => claimNameOf(pod, one) ?? [])) {
      const claim = cluster.find(persistentVolumeClaims, pod.metadata.namespace, name);
      const volume = cluster.find(persistentVolumes, undefined, claim?.spec.volumeName ?? "");
      if (volume === undefined || claim?.status.phase !== "Bound") continue;
      if (!uses.has(volume) || pod.status.phase === "Running") uses.set(volume, { volume, claim, nodeName });
    }
  }
  return [...uses.values()];
}

/** The claim of a running pod was bound, even if the dump omits its status or hides the name of its volume. */
export const rebindClaims: Repair = (cluster) => {
  const running = cluster.of(pods).filter(({ status }) => status.phase === "Running");
  const claims = running.flatMap((pod) =>
    (pod.spec.volumes ?? []).flatMap(
      (volume) =>
        cluster.find(persistentVolumeClaims, pod.metadata.namespace, claimNameOf(pod, volume) ?? "") ?? [],
    ),
  );
  const put = claims.flatMap((claim): readonly DraftObject[] => {
    const { metadata, spec, status } = claim;
    const validName = /^[a-z\d.-]+$/.exec(spec.volumeName ?? "")?.[0];
    if (validName !== undefined && status.phase === "Bound") return [];
    const volume = cluster
      .of(persistentVolumes)
      .find(
        ({ spec: { claimRef } }) =>
          claimRef?.name === metadata.name && claimRef.namespace === metadata.namespace,
      );
    const volumeName =
      validName ??
      volume?.metadata.name ??
      `pvc-${syntheticUid(claim.kind, metadata.namespace, metadata.name)}`;
    return [{ ...claim, spec: { ...spec, volumeName }, status: { ...status, phase: "Bound" } }];
  });
  return { put };
};

/** Exports and redactors drop or change uids, and a kubelet mounts a volume only if its claimRef matches. */
export const rebindVolumes: Repair = (cluster) => ({
  put: volumeUses(cluster).flatMap(({ volume, claim: { apiVersion, kind, metadata } }) => {
    const { namespace, name, uid } = metadata;
    const known = volume.spec.claimRef;
    if (known?.uid === uid && known.name === name && known.namespace === namespace) return [];
    return { ...volume, spec: { ...volume.spec, claimRef: { apiVersion, kind, namespace, name, uid } } };
  }),
});

/** Replaces a disk that the cloud's driver would refuse with a folder, or moves it to the zone of its node. */
export const replaceUnattachableDisks: Repair = (cluster) => {
  const attached = new Map<string, number>();
  const put = volumeUses(cluster).flatMap(({ volume, nodeName }): readonly DraftObject[] => {
    const { csi, nodeAffinity: _affinity, ...spec } = volume.spec;
    if (csi?.driver !== DISK_DRIVER) return [];
    const { name } = volume.metadata;
    const count = attached.get(nodeName) ?? 0;
    if (count >= DISKS_PER_MACHINE || isDeleting(volume))
      return [{ ...volume, spec: { ...spec, ...folderOf(name) } }];
    attached.set(nodeName, count + 1);
    // A driver's own topology label need not match the node's standard zone label.
    const node = cluster.find(nodes, undefined, nodeName);
    const zone = node && zoneOf(node);
    if (zonesOf(volume)?.includes(zone ?? "") !== false) return [];
    return [{ ...volume, spec: { ...spec, ...diskOf(name, zone === undefined ? undefined : [zone]) } }];
  });
  return { put };
};
