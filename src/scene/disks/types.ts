/** Plain data for the disks and folders in the picture of the nodes. */
import type { NamespacedName } from "../../shared/kubernetes/namespaced-name";

export interface StorageMount {
  /** The pod's UID. Its object may be gone. */
  readonly uid: string;
  readonly pod: string;
  readonly node: string;
  /** The paths in the pod's containers. */
  readonly paths: readonly string[];
}

/**
 * `terminating` is said of the claim. A `released` volume has lost its claim, and a `retained` one also keeps its data.
 * An `unclaimed` one has not been bound yet.
 */
export type StorageState = "bound" | "terminating" | "unclaimed" | "released" | "retained" | "no-volume";

/** A disk of the provider, or a persistent volume's folder on one node. */
export interface StorageView {
  readonly id: string;
  readonly type: "disk" | "folder";
  /** The provider's name, or the folder's path. */
  readonly name: string;
  readonly size: string;
  /** Undefined for a regional disk, and for a folder. */
  readonly zone: string | undefined;
  readonly state: StorageState;
  readonly volume: { readonly name: string; readonly shortName: string } | undefined;
  /** Set while the volume is bound to it. */
  readonly claim: NamespacedName | undefined;
  /** The deleted claim that the volume still names. */
  readonly formerClaim: NamespacedName | undefined;
  /** The names by which a step can point at it. They include a deleted claim. */
  readonly names: readonly string[];
  /** The machines that have the disk as a device, or the one with the folder. */
  readonly nodes: readonly string[];
  /** The first of those machines that it ever had, or "". */
  readonly firstNode: string;
  readonly mounts: readonly StorageMount[];
  /** The first files, and then the empty folders, which end with a slash. Undefined if they are not on record. */
  readonly files: readonly string[] | undefined;
  readonly hasMoreFiles: boolean;
}

export interface ChainClaim extends NamespacedName {
  readonly uid: string;
  /** The requested size. Empty once the claim is deleted. */
  readonly size: string;
  /** As in `kubectl get`. Undefined for a deleted claim that its volume still names. */
  readonly status: string | undefined;
}

export interface ChainVolume {
  readonly name: string;
  readonly shortName: string;
  readonly status: string;
  readonly reclaimPolicy: string;
}

/** A claim with its pods, its volume and that volume's data. Each part can exist without the others. */
export interface Chain {
  /** The UIDs of the pods that name the claim, and have not ended. */
  readonly pods: readonly string[];
  readonly claim: ChainClaim | undefined;
  readonly volume: ChainVolume | undefined;
  /** The claim and the volume name each other. */
  readonly isBound: boolean;
  readonly storage: StorageView | undefined;
}

export interface DisksView {
  /** The disks in the order of their creation, and then the folders. */
  readonly storage: readonly StorageView[];
  /** Only on request. */
  readonly chains?: readonly Chain[];
}
