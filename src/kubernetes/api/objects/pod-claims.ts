/** The PersistentVolumeClaims that a pod references, directly or through an ephemeral volume. */
import { isControlledBy, objectKey } from "./meta";
import type { PersistentVolumeClaim, Pod, Volume } from "../types";

/** Returns a volume's PVC name; undefined if it uses no PVC. */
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

/** Whether a pod has generic ephemeral volumes. */
export function hasEphemeralVolumes({ spec: { volumes } }: Pod): boolean {
  return volumes?.some(({ ephemeral }) => ephemeral !== undefined) === true;
}

/** The keys of all PVCs that a pod references. */
export function claimKeysOf(pod: Pod): string[] {
  const keys: string[] = [];
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name !== undefined) keys.push(`${pod.metadata.namespace}/${name}`);
  }
  return keys;
}

/** Returns an error if an ephemeral volume's PVC is not owned by the pod. */
export function notMadeFor(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  if (isControlledBy(claim, pod)) return undefined;
  const forPod = `pod ${objectKey(pod)} (pod is not owner)`;
  return `PVC ${objectKey(claim)} was not created for ${forPod}`;
}
