import { claimKeysOf } from "../../api/objects/pod-claims";
import { Rejection, type NodeFilter } from "../framework/plugin";
import type { PodInfo } from "../pod-info";
import type { Stores } from "../volumes/volume-plan";

const ZONE_LABELS = ["topology.kubernetes.io/zone", "topology.kubernetes.io/region"];
const ELSEWHERE = new Rejection(
  "VolumeZone",
  "UnschedulableAndUnresolvable",
  "node(s) had no available volume zone",
);

/** Requires a node in the zone that each volume's labels name (upstream `plugins/volumezone`). */
export function volumeZone({ pod }: PodInfo, stores: Stores): NodeFilter | undefined {
  const wanted: { readonly key: string; readonly values: readonly string[] }[] = [];
  for (const key of claimKeysOf(pod)) {
    const volume = stores.volumes.get(stores.claims.get(key)?.spec.volumeName ?? "");
    for (const label of ZONE_LABELS) {
      const value = volume?.metadata.labels?.[label];
      if (value !== undefined) wanted.push({ key: label, values: value.split("__") });
    }
  }
  if (wanted.length === 0) return undefined;
  return {
    check({ labels }) {
      // A node without zone labels matches any volume.
      if (ZONE_LABELS.every((key) => labels[key] === undefined)) return undefined;
      return wanted.every(({ key, values }) => values.includes(labels[key] ?? "")) ? undefined : ELSEWHERE;
    },
  };
}
