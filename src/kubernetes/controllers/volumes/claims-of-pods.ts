/** Finds the pods that use a claim. */
import { isControlledBy } from "../../api/objects/meta";
import { claimKeysOf, claimNameOf } from "../../api/objects/pod-claims";
import type { PersistentVolumeClaim, Pod } from "../../api/types";
import type { Informer } from "../../client/informer";

const PODS_BY_CLAIM = "claim";

/** Adds the index used by `podsOfClaim`. */
export function indexByClaim(pods: Informer<Pod>): void {
  pods.index(PODS_BY_CLAIM, claimKeysOf);
}

/** Returns the pods that reference a claim. */
export function podsOfClaim(pods: Informer<Pod>, claimKey: string): Pod[] {
  return pods.byIndex(PODS_BY_CLAIM, claimKey);
}

/** Whether a scheduled pod uses a claim. Terminated pods count until they are deleted. */
export function usesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if ((pod.spec.nodeName ?? "") === "") return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  const isShutDown = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0;
  return (pod.spec.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata.name) return false;
    return volume.persistentVolumeClaim !== undefined || (!isShutDown && isControlledBy(claim, pod));
  });
}
