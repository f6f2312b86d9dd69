/**
 * One sync of a claim: finds a volume, requests provisioning, or detects a lost volume
 * (`pkg/controller/volume/persistentvolume/pv_controller.go`, `syncClaim`).
 */
import { defaultClass } from "../../api/kinds/storage-class";
import { storageClassOf } from "../../api/kinds/volume-parts";
import { isPodTerminal, objectKey } from "../../api/objects/meta";
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from "../../api/types";
import {
  annotationOf,
  BINDING,
  findVolume,
  isBoundTo,
  mismatch,
  waitsForConsumer,
} from "../../api/objects/volume-binding";
import type { EventRecorder } from "../../client/event-recorder";
import type { AssumeCache } from "../../client/assume-cache";
import type { Informer } from "../../client/informer";
import type { Task } from "../../../machine/kernel/task";
import type { Engine, SyncError } from "../framework/engine";
import type { Bindings, BinderEvent } from "./bindings";
import { podsOfClaim } from "./claims-of-pods";
import { provisionerOf } from "./provisioners";

export interface BinderTools {
  readonly bindings: Bindings;
  readonly recorder: EventRecorder;
  readonly volumes: AssumeCache<PersistentVolume>;
  readonly claims: AssumeCache<PersistentVolumeClaim>;
  readonly classes: Informer<StorageClass>;
  readonly pods: Informer<Pod>;
}

const NOTHING_SET = "no persistent volumes available for this claim and no storage class is set";

export function* syncClaim(
  tools: BinderTools,
  engine: Engine,
  claim: PersistentVolumeClaim,
): Task<SyncError> {
  const look = new ClaimSync(tools, engine, claim);
  return yield* annotationOf(claim, BINDING.completed) === undefined ? look.unbound() : look.bound();
}

class ClaimSync {
  readonly #tools: BinderTools;
  readonly #engine: Engine;
  readonly #claim: PersistentVolumeClaim;

  constructor(tools: BinderTools, engine: Engine, claim: PersistentVolumeClaim) {
    this.#tools = tools;
    this.#engine = engine;
    this.#claim = claim;
  }

  *unbound(): Task<SyncError> {
    const wanted = this.#claim.spec.volumeName ?? "";
    return yield* wanted === "" ? this.#findAny() : this.#takeNamed(wanted);
  }

  *#findAny(): Task<SyncError> {
    const claim = this.#claim;
    const { volumes, classes } = this.#tools;
    const className = storageClassOf(claim);
    const storageClass = className === undefined ? undefined : classes.get(className);
    const delayed = waitsForConsumer(storageClass);
    const volume = findVolume(claim, volumes.values(), { delayed });
    if (volume !== undefined) return yield* this.#bind(volume);
    if (className === undefined) {
      const chosen = defaultClass(classes.values());
      if (chosen !== undefined) return yield* this.#setClass(chosen.metadata.name);
    }
    if (delayed && annotationOf(claim, BINDING.selectedNode) === undefined) this.#recordWaiting();
    else if ((className ?? "") !== "") return yield* this.#provision(className ?? "", storageClass);
    else this.#recordEvent("Normal", "FailedBinding", NOTHING_SET);
    return yield* this.#stayPending();
  }

  *#bind(volume: PersistentVolume): Task<SyncError> {
    this.#engine.decide(objectKey(this.#claim), "a volume", "none", ["give", volume.metadata.name]);
    return yield* this.#tools.bindings.bind(volume, this.#claim);
  }

  /** Assigns the default StorageClass retroactively. */
  *#setClass(storageClassName: string): Task<SyncError> {
    const claim = this.#claim;
    const written = yield* this.#tools.bindings.writeClaim({
      ...claim,
      spec: { ...claim.spec, storageClassName },
    });
    return written.ok ? undefined : written.error;
  }

  #recordWaiting(): void {
    const names = podsOfClaim(this.#tools.pods, objectKey(this.#claim))
      .filter((pod) => !isPodTerminal(pod) && (pod.spec.nodeName ?? "") === "")
      .map((pod) => pod.metadata.name);
    const [first] = names;
    this.#engine.decide(objectKey(this.#claim), "a volume", "none", "wait for a pod that uses it");
    if (first === undefined) {
      this.#recordEvent(
        "Normal",
        "WaitForFirstConsumer",
        "waiting for first consumer to be created before binding",
      );
    } else {
      const pods = names.length === 1 ? `pod ${first}` : `pods ${names.join(",")}`;
      this.#recordEvent("Normal", "WaitForPodScheduled", `waiting for ${pods} to be scheduled`);
    }
  }

  /** Requests a volume from the class's provisioner. */
  *#provision(className: string, storageClass: StorageClass | undefined): Task<SyncError> {
    const found = provisionerOf(className, storageClass);
    if (!found.ok) {
      this.#recordEvent("Warning", "ProvisioningFailed", found.error);
      return undefined;
    }
    const provisioner = found.value;
    const claim = this.#claim;
    this.#engine.decide(objectKey(claim), "a volume", "none", ["await", provisioner]);
    if (annotationOf(claim, BINDING.provisioner) !== provisioner) {
      const annotations = {
        ...claim.metadata.annotations,
        [BINDING.betaProvisioner]: provisioner,
        [BINDING.provisioner]: provisioner,
      };
      const metadata = { ...claim.metadata, annotations };
      const written = yield* this.#tools.bindings.writeClaim({ ...claim, metadata });
      if (!written.ok) return written.error;
    }
    const message =
      `Waiting for a volume to be created either by the external provisioner '${provisioner}' ` +
      "or manually by the system administrator. If volume creation is delayed, please verify that " +
      "the provisioner is running and correctly registered.";
    this.#recordEvent("Normal", "ExternalProvisioning", message);
    return undefined;
  }

  *#takeNamed(name: string): Task<SyncError> {
    const claim = this.#claim;
    const volume = this.#tools.volumes.get(name);
    if (volume === undefined) return yield* this.#stayPending();
    if (isBoundTo(volume, claim)) return yield* this.#bind(volume);
    if (volume.spec.claimRef !== undefined) {
      this.#recordEvent("Warning", "FailedBinding", `volume "${name}" already bound to a different claim.`);
      return yield* this.#stayPending();
    }
    const why = mismatch(volume, claim);
    if (why === undefined) return yield* this.#bind(volume);
    this.#recordEvent("Warning", "VolumeMismatch", `Cannot bind to requested volume "${name}": ${why}`);
    return yield* this.#stayPending();
  }

  /** Syncs a claim whose binding has completed. */
  *bound(): Task<SyncError> {
    const claim = this.#claim;
    const name = claim.spec.volumeName ?? "";
    if (name === "") {
      const text = "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!";
      return yield* this.#lose(["Warning", "ClaimLost", text]);
    }
    const volume = this.#tools.volumes.get(name);
    if (volume === undefined) {
      const text = "Bound claim has lost its PersistentVolume. Data on the volume is lost!";
      return yield* this.#lose(["Warning", "ClaimLost", text]);
    }
    const { claimRef } = volume.spec;
    if (claimRef === undefined || claimRef.uid === claim.metadata.uid) {
      return yield* this.#tools.bindings.bind(volume, claim);
    }
    const text = "Two claims are bound to the same volume, this one is bound incorrectly";
    return yield* this.#lose(["Warning", "ClaimMisbound", text]);
  }

  *#lose(event: BinderEvent): Task<SyncError> {
    const written = yield* this.#tools.bindings.setClaimPhase(this.#claim, "Lost", undefined, event);
    return written.ok ? undefined : written.error;
  }

  *#stayPending(): Task<SyncError> {
    const written = yield* this.#tools.bindings.setClaimPhase(this.#claim, "Pending");
    return written.ok ? undefined : written.error;
  }

  #recordEvent(...event: BinderEvent): void {
    this.#tools.recorder.event(this.#claim, ...event);
  }
}
