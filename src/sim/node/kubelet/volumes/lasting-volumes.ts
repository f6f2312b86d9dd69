/**
 * Volumes that outlive their pods: claims, NFS exports and unsupported types. Few clusters use them, so the
 * implementation loads lazily and is instantiated for the first pod that has one.
 */
import { Lazy } from "../../../../shared/lazy";
import type { Pod, Volume } from "../../../api/types";
import type { Task } from "../../../kernel/task";
import type { VolumeParts } from "./volume-parts";
import { volumePath } from "./volume-paths";

/** Why a volume is not there yet. */
export type MountProblem =
  /** It went wrong, in the words of its Event. */
  | { readonly kind: "failed"; readonly text: string }
  /** What it is cannot even be looked up: its pod is tried again later. */
  | { readonly kind: "unknown"; readonly text: string }
  /** The volume must be attached first. `asked` is true once attachment has been requested. */
  | { readonly kind: "unattached"; readonly asked: boolean; readonly hasNoDriver?: true };

/** Where a volume lies on its node. */
export interface MountPlace {
  readonly path: string;
  readonly readOnly: boolean;
  /** The group with write access, in addition to the files' own permissions. */
  readonly group?: number;
}

export interface LastingVolumes {
  /** Value of `node.status.volumesInUse`: attachable volumes that pods use or await. Replaced on change. */
  readonly inUse: readonly string[];
  /** Mounts a volume for a pod; undefined: it is there. */
  mount(pod: Pod, volume: Volume): Task<MountProblem | undefined>;
  /** Where a volume is mounted for a pod. */
  placeOf(uid: string, volume: string): MountPlace | undefined;
  /** Lets file systems grow with their disks. */
  grow(pod: Pod): Task;
  /** A pod needs its volumes no more. */
  release(uid: string): void;
  /** Lets go of disks that are open for pods that went while no kubelet ran. */
  settle(): void;
}

/** The code of it. */
export const lastingVolumes = new Lazy<(parts: VolumeParts) => LastingVolumes>(
  "the code of volumes that outlive their pods",
);

/** True unless the kubelet creates the volume itself, empty or from API objects. */
export const isLasting = (volume: Volume): boolean => volumePath("", volume) === undefined;
