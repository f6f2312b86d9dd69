/** Follows the references from pods to claims, volumes and disks. */
import { isDeleting, isPodTerminal } from "../../kubernetes/api/objects/meta";
import { claimKeysOf } from "../../kubernetes/api/objects/pod-claims";
import type { PersistentVolume, PersistentVolumeClaim } from "../../kubernetes/api/types";
import { namespacedKey } from "../../shared/kubernetes/namespaced-name";
import { isClaim, isVolume } from "../captions/volume-caption";
import { shortVolumeName } from "../loops/storage-values";
import { isKind, type StoredObjects } from "../objects/stored";
import type { Chain, ChainClaim, ChainVolume, StorageView } from "./types";

const statusOf = (object: PersistentVolume | PersistentVolumeClaim): string =>
  isDeleting(object) ? "Terminating" : (object.status.phase ?? "Pending");

function claimOf(claim: PersistentVolumeClaim): ChainClaim {
  const { namespace, name, uid } = claim.metadata;
  return {
    namespace,
    name,
    uid,
    size: claim.spec.resources?.requests?.["storage"] ?? "",
    status: statusOf(claim),
  };
}

const volumeOf = (volume: PersistentVolume): ChainVolume => ({
  name: volume.metadata.name,
  shortName: shortVolumeName(volume.metadata.name),
  status: statusOf(volume),
  reclaimPolicy: volume.spec.persistentVolumeReclaimPolicy ?? "Retain",
});

function formerClaimOf({ spec: { claimRef } }: PersistentVolume): ChainClaim | undefined {
  const { namespace = "", name = "", uid } = claimRef ?? {};
  return uid ? { namespace, name, uid, size: "", status: undefined } : undefined;
}

export function chainsOf(stored: StoredObjects, storage: readonly StorageView[]): Chain[] {
  const objects = [...stored.values()];
  const uses = objects.flatMap((pod) =>
    isKind(pod, "Pod") && !isPodTerminal(pod)
      ? [...new Set(claimKeysOf(pod))].map((key) => ({ key, uid: pod.metadata.uid }))
      : [],
  );
  const usesOf = Map.groupBy(uses, ({ key }) => key);
  const dataOf = Map.groupBy(storage, ({ volume }) => volume?.name ?? "");
  const unused = new Set(objects.filter(isVolume));
  const volumesOf = Map.groupBy([...unused], ({ spec }) => spec.claimRef?.uid ?? "");
  const claims = objects.filter(isClaim);
  const uids = new Set(claims.map(({ metadata }) => metadata.uid));
  const endOf = (volume: PersistentVolume | undefined): Pick<Chain, "volume" | "storage"> => ({
    volume: volume && volumeOf(volume),
    storage: volume && dataOf.get(volume.metadata.name)?.[0],
  });
  const ofClaims = claims.map((claim): Chain => {
    const naming = volumesOf.get(claim.metadata.uid);
    const bound = naming?.find(({ metadata }) => metadata.name === claim.spec.volumeName);
    const volume = bound ?? naming?.[0];
    if (volume) unused.delete(volume);
    const pods = usesOf.get(namespacedKey(claim.metadata))?.map(({ uid }) => uid) ?? [];
    return { pods, claim: claimOf(claim), isBound: bound !== undefined, ...endOf(volume) };
  });
  const none = { pods: [], claim: undefined, volume: undefined, isBound: false };
  const ofVolumes = Array.from(unused, (volume): Chain => {
    const claim = uids.has(volume.spec.claimRef?.uid ?? "") ? undefined : formerClaimOf(volume);
    return { ...none, claim, ...endOf(volume) };
  });
  return [...ofClaims, ...ofVolumes, ...(dataOf.get("") ?? []).map((one) => ({ ...none, storage: one }))];
}
