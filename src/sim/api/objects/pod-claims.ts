/** The PersistentVolumeClaims that a pod references, directly or through an ephemeral volume. */
import { isControlledBy, objectKey } from "./meta";
import type { PersistentVolumeClaim, Pod, Volume } from "../types";

/** The name of the claim of a volume; undefined for volumes that need none. */
export function claimNameOf(pod: Pod, volume: Volume): string | undefined {
  if (volume.persistentVolumeClaim !== undefined) return volume.persistentVolumeClaim.claimName;
  return volume.ephemeral === undefined ? undefined : `${pod.metadata.name}-${volume.name}`;
}

export function hasClaims({ spec: { volumes } }: Pod): boolean {
  if (volumes === undefined) return false;
  for (const volume of volumes) {
    if (volume.persistentVolumeClaim !== undefined || volume.ephemeral !== undefined) return true;
  }
  return false;
}

/** Whether a pod brings volumes along that are made for it alone. */
export function hasEphemeralVolumes({ spec: { volumes } }: Pod): boolean {
  return volumes?.some(({ ephemeral }) => ephemeral !== undefined) === true;
}

/** Keys of all claims that a pod names. */
export function claimKeysOf(pod: Pod): string[] {
  const keys: string[] = [];
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name !== undefined) keys.push(`${pod.metadata.namespace}/${name}`);
  }
  return keys;
}

/** Why a claim of the right name is not the one that was made for the pod's ephemeral volume; undefined if it is. */
export function notMadeFor(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  if (isControlledBy(claim, pod)) return undefined;
  const forPod = `pod ${objectKey(pod)} (pod is not owner)`;
  return `PVC ${objectKey(claim)} was not created for ${forPod}`;
}
