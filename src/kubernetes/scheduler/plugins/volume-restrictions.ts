import { claimKeysOf } from "../../api/objects/pod-claims";
import { Rejection, type NodeFilter } from "../framework/plugin";
import type { PodInfo } from "../pod-info";
import type { Snapshot } from "../snapshot";
import type { Stores } from "../volumes/volume-plan";

const NAME = "VolumeRestrictions";
const IN_USE = new Rejection(
  NAME,
  "Unschedulable",
  "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod",
);

/** Rejects a pod whose claim is missing, or is ReadWriteOncePod and in use (upstream `plugins/volumerestrictions`). */
class OnePodFilter implements NodeFilter {
  readonly #claims: readonly string[];
  /** Uses of the claims in the whole cluster. */
  #uses: number;

  constructor(claims: readonly string[], uses: number) {
    this.#claims = claims;
    this.#uses = uses;
  }

  check(): Rejection | undefined {
    return this.#uses > 0 ? IN_USE : undefined;
  }

  addPod(pod: PodInfo): void {
    this.#uses += usesOf(pod, this.#claims);
  }

  removePod(pod: PodInfo): void {
    this.#uses -= usesOf(pod, this.#claims);
  }

  clone(): NodeFilter {
    return new OnePodFilter(this.#claims, this.#uses);
  }
}

function usesOf({ pod }: PodInfo, claims: readonly string[]): number {
  return claimKeysOf(pod).filter((key) => claims.includes(key)).length;
}

export function volumeRestrictions(
  { pod }: PodInfo,
  snapshot: Snapshot,
  stores: Stores,
): NodeFilter | Rejection | undefined {
  for (const { persistentVolumeClaim: source } of pod.spec.volumes ?? []) {
    if (source === undefined || stores.claims.get(`${pod.metadata.namespace}/${source.claimName}`)) continue;
    return new Rejection(
      NAME,
      "UnschedulableAndUnresolvable",
      `persistentvolumeclaim "${source.claimName}" not found`,
    );
  }
  const exclusive = claimKeysOf(pod).filter(
    (key) => stores.claims.get(key)?.spec.accessModes?.includes("ReadWriteOncePod") === true,
  );
  if (exclusive.length === 0) return undefined;
  let uses = 0;
  for (const node of snapshot.nodes) for (const other of node.pods.values()) uses += usesOf(other, exclusive);
  return new OnePodFilter(exclusive, uses);
}
