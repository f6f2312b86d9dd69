import { Rejection, type NodeFilter } from "../framework/plugin";
import type { PodInfo } from "../pod-info";
import { claimsOf, planVolumes, type Stores } from "../volumes/volume-plan";

const NAME = "VolumeBinding";

/** Selects nodes that can satisfy all of a pod's claims (upstream `plugins/volumebinding`). */
export function volumeBinding({ pod }: PodInfo, stores: Stores): NodeFilter | Rejection {
  const claims = claimsOf(pod, stores);
  if (typeof claims === "string") return new Rejection(NAME, "UnschedulableAndUnresolvable", claims);
  return {
    check({ node }) {
      if (node === undefined) return undefined;
      const { reasons } = planVolumes(claims, node, stores);
      return reasons.length === 0
        ? undefined
        : new Rejection(NAME, "UnschedulableAndUnresolvable", ...reasons);
    },
  };
}
