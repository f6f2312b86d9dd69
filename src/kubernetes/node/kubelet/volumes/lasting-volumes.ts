/**
 * Volumes that outlive their pods: claims, NFS exports and unsupported types. Few clusters use them, so the
 * implementation loads lazily and is instantiated for the first pod that has one.
 */
import { Lazy } from "../../../../shared/lazy";
import type { Pod, Volume } from "../../../api/types";
import type { Task } from "../../../../machine/kernel/task";
import type { VolumeParts } from "./volume-parts";
import { volumePath } from "./volume-paths";

/** The reason that a volume is not mounted yet. */
export type MountProblem =
  /** The mount failed. `text` is the Event message. */
  | { readonly kind: "failed"; readonly text: string }
  /** The volume could not be resolved, so the pod sync is retried. */
  | { readonly kind: "unknown"; readonly text: string }
  /** The volume must be attached first. `isReportedInUse` is true once attachment has been requested. */
  | { readonly kind: "unattached"; readonly isReportedInUse: boolean; readonly hasNoDriver?: true };

/** A volume's mount point on the node. */
export interface MountPlace {
  readonly path: string;
  readonly readOnly: boolean;
  /** The group with write access, in addition to the files' own permissions. */
  readonly group?: number;
}

export interface LastingVolumes {
  /** Value of `node.status.volumesInUse`: attachable volumes that pods use or await. Replaced on change. */
  readonly inUse: readonly string[];
  /** Mounts a volume for a pod. Returns undefined on success. */
  mount(pod: Pod, volume: Volume): Task<MountProblem | undefined>;
  /** Where a volume is mounted for a pod. */
  placeOf(uid: string, volume: string): MountPlace | undefined;
  /** Expands file systems after a disk resize. */
  grow(pod: Pod): Task;
  /** Unmounts a pod's volumes. */
  release(uid: string): void;
  /** Releases the disks of pods deleted while the kubelet was down. */
  settle(): void;
}

/** The lazily loaded implementation. */
export const lastingVolumes = new Lazy<(parts: VolumeParts) => LastingVolumes>(
  "the code of volumes that outlive their pods",
);

/** True unless the kubelet creates the volume itself, empty or from API objects. */
export const isLasting = (volume: Volume): boolean => volumePath("", volume) === undefined;
