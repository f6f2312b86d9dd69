/**
 * Plans the binding and provisioning of a pod's volumes on a node (upstream `plugins/volumebinding/binder.go`,
 * `FindPodVolumes`).
 */
import { storageClassOf } from "../../api/kinds/volume-parts";
import { own } from "../../../shared/data/own";
import { claimNameOf, notMadeFor } from "../../api/objects/pod-claims";
import { compareQuantities } from "../../api/notation/quantity";
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from "../../api/types";
import { requestedStorage } from "../../api/objects/requested-storage";
import {
  annotationOf,
  BINDING,
  findVolume,
  isReachableFrom,
  NO_PROVISIONER,
  waitsForConsumer,
} from "../../api/objects/volume-binding";
import type { Informer } from "../../client/informer";
import type { AssumeCache } from "../../client/assume-cache";

export interface Stores {
  readonly claims: AssumeCache<PersistentVolumeClaim>;
  readonly volumes: AssumeCache<PersistentVolume>;
  readonly classes: Informer<StorageClass>;
}

/** A pod's claims, grouped by binding state. */
export interface PodClaims {
  readonly bound: readonly PersistentVolumeClaim[];
  /** Unbound WaitForFirstConsumer claims. */
  readonly open: readonly PersistentVolumeClaim[];
}

export interface VolumePlan {
  /** The reasons for rejecting the node; empty if it fits. */
  readonly reasons: readonly string[];
  readonly bindings: readonly (readonly [PersistentVolume, PersistentVolumeClaim])[];
  /** Claims that need dynamic provisioning. */
  readonly provisions: readonly PersistentVolumeClaim[];
}

export function isFullyBound(claim: PersistentVolumeClaim): boolean {
  return (claim.spec.volumeName ?? "") !== "" && annotationOf(claim, BINDING.completed) !== undefined;
}

/** Groups a pod's claims, or returns the reason that it is unschedulable on every node. */
export function claimsOf(pod: Pod, { claims, classes }: Stores): PodClaims | string {
  const bound: PersistentVolumeClaim[] = [];
  const open: PersistentVolumeClaim[] = [];
  let isWaiting = false;
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) continue;
    const claim = claims.get(`${pod.metadata.namespace}/${name}`);
    if (claim === undefined) {
      return volume.ephemeral === undefined
        ? `persistentvolumeclaim "${name}" not found`
        : `waiting for ephemeral volume controller to create the persistentvolumeclaim "${name}"`;
    }
    if (claim.status.phase === "Lost") {
      return `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec.volumeName ?? ""}"`;
    }
    if (claim.metadata.deletionTimestamp !== undefined)
      return `persistentvolumeclaim "${name}" is being deleted`;
    const stranger = volume.ephemeral === undefined ? undefined : notMadeFor(pod, claim);
    if (stranger !== undefined) return stranger;
    if (isFullyBound(claim)) bound.push(claim);
    else if (
      (claim.spec.volumeName ?? "") === "" &&
      waitsForConsumer(classes.get(storageClassOf(claim) ?? ""))
    )
      open.push(claim);
    else isWaiting = true;
  }
  return isWaiting ? "pod has unbound immediate PersistentVolumeClaims" : { bound, open };
}

export const CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
const NOTHING_FREE = "node(s) didn't find available persistent volumes to bind";
const GONE = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)";

export function planVolumes({ bound, open }: PodClaims, node: Node, stores: Stores): VolumePlan {
  const reasons: string[] = [];
  const volumes = bound.map((claim) => stores.volumes.get(claim.spec.volumeName ?? ""));
  if (volumes.some((volume) => volume !== undefined && !isReachableFrom(volume, node)))
    reasons.push(CONFLICT);
  const found = planOpen(open, node, stores);
  if (found === undefined) reasons.push(NOTHING_FREE);
  if (volumes.includes(undefined)) reasons.push(GONE);
  return { reasons, ...(found ?? { bindings: [], provisions: [] }) };
}

/** Plans volumes for unbound claims, smallest first. Returns undefined if one cannot be satisfied on this node. */
function planOpen(
  open: readonly PersistentVolumeClaim[],
  node: Node,
  stores: Stores,
): Pick<VolumePlan, "bindings" | "provisions"> | undefined {
  const bindings: [PersistentVolume, PersistentVolumeClaim][] = [];
  const provisions: PersistentVolumeClaim[] = [];
  const taken = new Set<string>();
  const bySize = open.toSorted((a, b) => compareQuantities(requestedStorage(a), requestedStorage(b)));
  for (const claim of bySize) {
    const selected = annotationOf(claim, BINDING.selectedNode);
    if (selected !== undefined && selected !== node.metadata.name) return undefined;
    const volume =
      selected === undefined ? findVolume(claim, stores.volumes.values(), { node, taken }) : undefined;
    if (volume !== undefined) {
      taken.add(volume.metadata.name);
      bindings.push([volume, claim]);
    } else if (canBeMade(stores.classes.get(storageClassOf(claim) ?? ""), node)) provisions.push(claim);
    else return undefined;
  }
  return { bindings, provisions };
}

/** Whether a StorageClass can provision a volume accessible from the node. */
function canBeMade(storageClass: StorageClass | undefined, { metadata: { labels } }: Node): boolean {
  if (storageClass === undefined || storageClass.provisioner === NO_PROVISIONER) return false;
  const terms = storageClass.allowedTopologies ?? [];
  if (terms.length === 0) return true;
  return terms.some(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.every(({ key, values }) => values.includes(own(labels, key) ?? "")),
  );
}
