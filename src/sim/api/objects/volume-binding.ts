/**
 * Matches claims to volumes (`staging/src/k8s.io/component-helpers/storage/volume`). Shared by the binding
 * controller and the scheduler.
 */
import { compareText } from "../../../shared/text/compare";
import { accessModesCell, storageClassOf } from "../kinds/volume-parts";
import { isDeleting } from "./meta";
import { matchesNodeSelectorTerm } from "./node-affinity";
import { compareQuantities } from "../notation/quantity";
import { compileLabelSelector } from "../requests/selector";
import type { Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from "../types";
import { requestedStorage } from "./requested-storage";

/** Annotations through which the binder, scheduler and provisioners track a claim's progress. */
export const BINDING = {
  /** Of claims: a volume was found once, so that its absence now is a loss. */
  completed: "pv.kubernetes.io/bind-completed",
  /** Not a person's wish: it may be taken back. */
  byController: "pv.kubernetes.io/bound-by-controller",
  /** Of claims: the scheduler wants a volume for a pod on this node. */
  selectedNode: "volume.kubernetes.io/selected-node",
  /** Of claims: who is to make the volume. */
  provisioner: "volume.kubernetes.io/storage-provisioner",
  betaProvisioner: "volume.beta.kubernetes.io/storage-provisioner",
  /** Of volumes: who made it. */
  provisionedBy: "pv.kubernetes.io/provisioned-by",
} as const;

/** The provisioner of classes whose volumes people make themselves. */
export const NO_PROVISIONER = "kubernetes.io/no-provisioner";

export function annotationOf(obj: PersistentVolume | PersistentVolumeClaim, key: string): string | undefined {
  return obj.metadata.annotations?.[key];
}

export function capacityOf({ spec }: PersistentVolume): string {
  return spec.capacity?.["storage"] ?? "0";
}

/** Whether claims of a class wait for the first pod that uses them. */
export function waitsForConsumer(storageClass: StorageClass | undefined): boolean {
  return storageClass?.volumeBindingMode === "WaitForFirstConsumer";
}

/** Whether a volume is kept for this claim, or is its own already. */
export function isBoundTo({ spec: { claimRef } }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { namespace, name, uid } = claim.metadata;
  if (claimRef === undefined || claimRef.name !== name || claimRef.namespace !== namespace) return false;
  return (claimRef.uid ?? "") === "" || claimRef.uid === uid;
}

export function sameVolumeMode(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeMode ?? "Filesystem") === (claim.spec.volumeMode ?? "Filesystem");
}

function hasAccessModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (claim.spec.accessModes ?? []).every((mode) => volume.spec.accessModes?.includes(mode));
}

function sameAttributesClass(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (volume.spec.volumeAttributesClassName ?? "") === (claim.spec.volumeAttributesClassName ?? "");
}

/** Why a volume that a claim names cannot be its own; undefined if it can. */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (isDeleting(volume)) return `the volume is marked for deletion "${volume.metadata.name}"`;
  if (compareQuantities(capacityOf(volume), requestedStorage(claim)) < 0) return "requested PV is too small";
  if ((storageClassOf(volume) ?? "") !== (storageClassOf(claim) ?? ""))
    return "storageClassName does not match";
  if (!sameAttributesClass(volume, claim)) return "volumeAttributesClassName does not match";
  if (!sameVolumeMode(volume, claim)) return "incompatible volumeMode";
  return hasAccessModes(volume, claim) ? undefined : "incompatible accessMode";
}

/** Whether a volume can be reached from a node. */
export function isReachableFrom(volume: PersistentVolume, node: Node): boolean {
  const required = volume.spec.nodeAffinity?.required;
  if (required === undefined) return true;
  return required.nodeSelectorTerms.some((term) => matchesNodeSelectorTerm(term, node));
}

/** For whom a volume is sought. */
export interface Search {
  /** The node of the pod that needs it; undefined: no pod does yet. */
  readonly node?: Node;
  /** The claim waits for a pod: only a volume that is kept for it will do. */
  readonly delayed?: boolean;
  /** Volumes that other claims of the same pod get. */
  readonly taken?: ReadonlySet<string>;
}

/**
 * The volume for a claim: one that is kept for it, otherwise the smallest that is large enough, of those with the
 * fewest access modes.
 */
export function findVolume(
  claim: PersistentVolumeClaim,
  volumes: Iterable<PersistentVolume>,
  { node, delayed = false, taken }: Search = {},
): PersistentVolume | undefined {
  const selector = claim.spec.selector === undefined ? undefined : compileLabelSelector(claim.spec.selector);
  const fits = (volume: PersistentVolume): boolean => {
    if (volume.status.phase !== "Available" || mismatch(volume, claim) !== undefined) return false;
    if (selector !== undefined && !selector.matches(volume.metadata.labels)) return false;
    return node === undefined || isReachableFrom(volume, node);
  };
  let best: PersistentVolume | undefined;
  for (const volume of volumes) {
    if (taken?.has(volume.metadata.name) === true) continue;
    if (volume.spec.claimRef !== undefined) {
      if (!isBoundTo(volume, claim) || !hasAccessModes(volume, claim) || !canHold(volume, claim)) continue;
      return node === undefined || isReachableFrom(volume, node) ? volume : undefined;
    }
    if (delayed || !fits(volume)) continue;
    if (best === undefined || compareFit(volume, best) < 0) best = volume;
  }
  return best;
}

/** What a volume must have that somebody keeps for a claim; its class does not matter. */
function canHold(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const isLargeEnough = compareQuantities(capacityOf(volume), requestedStorage(claim)) >= 0;
  return isLargeEnough && sameVolumeMode(volume, claim) && !isDeleting(volume);
}

function compareFit(a: PersistentVolume, b: PersistentVolume): number {
  const modes = (volume: PersistentVolume): number =>
    accessModesCell(volume.spec.accessModes).split(",").length;
  return (
    modes(a) - modes(b) ||
    compareQuantities(capacityOf(a), capacityOf(b)) ||
    compareText(a.metadata.name, b.metadata.name)
  );
}

/** The volume as it is once it belongs to the claim; the same object if it does already. */
export function boundVolume(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  if (isBoundTo(volume, claim) && volume.spec.claimRef?.uid === uid) return volume;
  const claimRef = { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name, uid, resourceVersion };
  const spec = { ...volume.spec, claimRef };
  if (isBoundTo(volume, claim)) return { ...volume, spec };
  const annotations = { ...volume.metadata.annotations, [BINDING.byController]: "yes" };
  return { ...volume, spec, metadata: { ...volume.metadata, annotations } };
}
