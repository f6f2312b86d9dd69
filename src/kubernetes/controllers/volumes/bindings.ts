/**
 * The binder's writes. Each step of a binding is a separate write and may be the last to succeed, so each leaves a
 * state that the next sync can resume from.
 */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { deepEqual } from "../../../shared/data/deep-equal";
import { formatTime } from "../../../shared/time/time";
import type { ApiObject, PersistentVolume, PersistentVolumeClaim, Status } from "../../api/types";
import { annotationOf, BINDING, boundVolume } from "../../api/objects/volume-binding";
import type { EventRecorder } from "../../client/event-recorder";
import type { AssumeCache } from "../../client/assume-cache";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import { ok, type Result } from "../../../shared/result";
import type { SyncError } from "../framework/engine";

type VolumePhase = "Available" | "Bound" | "Released" | "Failed";
type ClaimPhase = "Pending" | "Bound" | "Lost";
type Written<T> = Task<Result<T, Status>>;

/** The Event to record for a change. */
export type BinderEvent = readonly [type: "Normal" | "Warning", reason: string, message: string];

export class Bindings {
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;
  readonly #volumes: AssumeCache<PersistentVolume>;
  readonly #claims: AssumeCache<PersistentVolumeClaim>;

  constructor(
    client: RestClient,
    recorder: EventRecorder,
    volumes: AssumeCache<PersistentVolume>,
    claims: AssumeCache<PersistentVolumeClaim>,
  ) {
    this.#client = client;
    this.#recorder = recorder;
    this.#volumes = volumes;
    this.#claims = claims;
  }

  *writeVolume(volume: PersistentVolume, subresource?: "status"): Written<PersistentVolume> {
    const written = yield* this.#client.update(persistentVolumes, volume, { subresource });
    return written.ok ? ok(this.#volumes.recordWrite(written.value)) : written;
  }

  *writeClaim(claim: PersistentVolumeClaim, subresource?: "status"): Written<PersistentVolumeClaim> {
    const written = yield* this.#client.update(persistentVolumeClaims, claim, { subresource });
    return written.ok ? ok(this.#claims.recordWrite(written.value)) : written;
  }

  /** Sets a volume's phase, and records the event only if the phase changes. */
  *setPhase(volume: PersistentVolume, phase: VolumePhase, event?: BinderEvent): Written<PersistentVolume> {
    if (volume.status.phase === phase) return ok(volume);
    const status: PersistentVolume["status"] = { ...volume.status, phase };
    delete status.message;
    if (event?.[0] === "Warning") status.message = event[2];
    Object.assign(status, { lastPhaseTransitionTime: formatTime(this.#client.process.wallTime) });
    const written = yield* this.writeVolume({ ...volume, status }, "status");
    if (written.ok) this.#recordEvent(written.value, event);
    return written;
  }

  /** Sets a claim's phase, and the status fields derived from its volume. */
  *setClaimPhase(
    claim: PersistentVolumeClaim,
    phase: ClaimPhase,
    volume?: PersistentVolume,
    event?: BinderEvent,
  ): Written<PersistentVolumeClaim> {
    const status: PersistentVolumeClaim["status"] = { ...claim.status, phase };
    const changes = claim.status.phase !== phase;
    if (volume === undefined) {
      delete status.accessModes;
      delete status.capacity;
    } else {
      if (volume.spec.accessModes !== undefined) status.accessModes = volume.spec.accessModes;
      // A bound claim reports its file system's size, which can lag behind a volume expansion.
      if (changes && volume.spec.capacity !== undefined) status.capacity = volume.spec.capacity;
    }
    if (deepEqual(status, claim.status)) return ok(claim);
    const written = yield* this.writeClaim({ ...claim, status }, "status");
    if (written.ok && changes) this.#recordEvent(written.value, event);
    return written;
  }

  /** Binds a volume and a claim, volume first. Idempotent. */
  *bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Task<SyncError> {
    const kept = boundVolume(volume, claim);
    // Resyncs are quiet, but a new binding is traced.
    if (kept !== volume) this.#client.process.kernel.setQuiet(false);
    const reserved = kept === volume ? ok(volume) : yield* this.writeVolume(kept);
    if (!reserved.ok) return reserved.error;
    const phased = yield* this.setPhase(reserved.value, "Bound");
    if (!phased.ok) return phased.error;
    const named = yield* this.#nameVolume(claim, volume.metadata.name);
    if (!named.ok) return named.error;
    const done = yield* this.setClaimPhase(named.value, "Bound", phased.value);
    return done.ok ? undefined : done.error;
  }

  *#nameVolume(claim: PersistentVolumeClaim, volumeName: string): Written<PersistentVolumeClaim> {
    const isNamed = claim.spec.volumeName === volumeName;
    if (isNamed && annotationOf(claim, BINDING.completed) !== undefined) return ok(claim);
    const annotations: Record<string, string> = { ...claim.metadata.annotations };
    annotations[BINDING.completed] = "yes";
    if (!isNamed) annotations[BINDING.byController] = "yes";
    const metadata = { ...claim.metadata, annotations };
    return yield* this.writeClaim({ ...claim, metadata, spec: { ...claim.spec, volumeName } });
  }

  /** Unbinds a volume. A volume pre-bound by the user stays reserved for the claim's name. */
  *unbind(volume: PersistentVolume): Task<SyncError> {
    const spec = { ...volume.spec };
    const annotations = { ...volume.metadata.annotations };
    const metadata = { ...volume.metadata };
    if (annotations[BINDING.byController] === undefined) {
      spec.claimRef = { ...spec.claimRef };
      delete spec.claimRef.uid;
    } else {
      delete spec.claimRef;
      delete annotations[BINDING.byController];
      metadata.annotations = annotations;
      if (Object.keys(annotations).length === 0) delete metadata.annotations;
    }
    const written = yield* this.writeVolume({ ...volume, spec, metadata });
    if (!written.ok) return written.error;
    const phased = yield* this.setPhase(written.value, "Available");
    return phased.ok ? undefined : phased.error;
  }

  #recordEvent(about: ApiObject, event: BinderEvent | undefined): void {
    if (event !== undefined) this.#recorder.event(about, ...event);
  }
}
