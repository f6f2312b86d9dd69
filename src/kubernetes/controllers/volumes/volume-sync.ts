/**
 * One sync of a volume: checks its binding, and reclaims it once its claim is gone
 * (`pkg/controller/volume/persistentvolume/pv_controller.go`, `syncVolume`).
 */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { joinKey } from "../../api/objects/meta";
import type { PersistentVolume, PersistentVolumeClaim, Status } from "../../api/types";
import { annotationOf, BINDING, sameVolumeMode } from "../../api/objects/volume-binding";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import type { Engine, SyncError } from "../framework/engine";
import type { BinderTools } from "./claim-sync";

export interface VolumeTools extends BinderTools {
  readonly client: RestClient;
  /** Enqueues a claim. */
  readonly wake: (claimKey: string) => void;
}

export function* syncVolume(tools: VolumeTools, engine: Engine, volume: PersistentVolume): Task<SyncError> {
  const { bindings, recorder, wake } = tools;
  const { claimRef } = volume.spec;
  if (claimRef === undefined || (claimRef.uid ?? "") === "")
    return yield* setPhase(tools, volume, "Available");
  const claim = yield* claimOf(tools, volume);
  if (claim !== undefined && "code" in claim) return claim;
  if (claim === undefined) return yield* release(tools, engine, volume);
  const { name } = claim.metadata;
  const bound = claim.spec.volumeName ?? "";
  if (bound === "") {
    if (sameVolumeMode(volume, claim)) {
      wake(joinKey(claimRef.namespace, name));
      return undefined;
    }
    const why = "due to incompatible volumeMode.";
    const toVolume = `Cannot bind PersistentVolume to requested PersistentVolumeClaim "${name}" ${why}`;
    const toClaim = `Cannot bind PersistentVolume "${volume.metadata.name}" to requested PersistentVolumeClaim ${why}`;
    recorder.event(volume, "Warning", "VolumeMismatch", toVolume);
    recorder.event(claim, "Warning", "VolumeMismatch", toClaim);
    return undefined;
  }
  if (bound === volume.metadata.name) return yield* setPhase(tools, volume, "Bound");
  // The claim is bound elsewhere, so a volume provisioned for it is no longer needed.
  const wasMade = annotationOf(volume, BINDING.provisionedBy) !== undefined;
  if (wasMade && volume.spec.persistentVolumeReclaimPolicy === "Delete")
    return yield* release(tools, engine, volume);
  return yield* bindings.unbind(volume);
}

function* setPhase(
  { bindings }: BinderTools,
  volume: PersistentVolume,
  phase: "Available" | "Bound",
): Task<SyncError> {
  const written = yield* bindings.setPhase(volume, phase);
  return written.ok ? undefined : written.error;
}

/** Returns the volume's claim, or undefined if it was deleted. */
function* claimOf(
  { claims, client }: VolumeTools,
  { spec: { claimRef = {} }, status }: PersistentVolume,
): Task<PersistentVolumeClaim | Status | undefined> {
  const { namespace, name = "", uid } = claimRef;
  const known = claims.get(joinKey(namespace, name));
  if (known?.metadata.uid === uid) return known;
  if (known === undefined && (status.phase === "Released" || status.phase === "Failed")) return undefined;
  // The claim may not be cached yet.
  const live = yield* client.get(persistentVolumeClaims, namespace, name);
  if (!live.ok) return isNotFound(live.error) ? undefined : live.error;
  return live.value.metadata.uid === uid ? live.value : undefined;
}

/** Applies the reclaim policy to a volume whose claim is gone. */
function* release(tools: VolumeTools, engine: Engine, original: PersistentVolume): Task<SyncError> {
  let volume = original;
  if (volume.status.phase !== "Failed") {
    const released = yield* tools.bindings.setPhase(volume, "Released");
    if (!released.ok) return released.error;
    volume = released.value;
  }
  const { name } = volume.metadata;
  const policy = volume.spec.persistentVolumeReclaimPolicy;
  if (policy === "Retain") {
    engine.decide(name, "a claim", "none", "keep it with its data");
    return undefined;
  }
  if (policy === "Recycle") return yield* fail(tools, volume, "VolumeFailedRecycle", NO_RECYCLER);
  engine.decide(name, "a claim", "none", "delete it");
  if (volume.spec.csi !== undefined || annotationOf(volume, BINDING.provisionedBy) !== undefined)
    return undefined;
  const why = whyNotDeletable(volume);
  if (why !== undefined) return yield* fail(tools, volume, "VolumeFailedDelete", why);
  const gone = yield* tools.client.delete(persistentVolumes, undefined, name);
  return gone.ok || isNotFound(gone.error) ? undefined : gone.error;
}

const NO_RECYCLER = "No recycler plugin found for the volume!";

/** The controller itself can only delete hostPath volumes on its own machine. */
function whyNotDeletable({ metadata, spec }: PersistentVolume): string | undefined {
  const path = spec.hostPath?.path;
  if (path === undefined) {
    return `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`;
  }
  if (/\/tmp\/.+/.test(path)) return undefined;
  return `host_path deleter only supports /tmp/.+ but received provided ${path}`;
}

function* fail(tools: VolumeTools, volume: PersistentVolume, reason: string, why: string): Task<SyncError> {
  const failed = yield* tools.bindings.setPhase(volume, "Failed", ["Warning", reason, why]);
  return failed.ok ? undefined : failed.error;
}
