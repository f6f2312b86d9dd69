/**
 * Expands disks whose claims request more than their capacity; the kubelet resizes the file system
 * (`kubernetes-csi/external-resizer`).
 */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { findCondition, objectKey, removeCondition, setCondition } from "../../api/objects/meta";
import { compareQuantities } from "../../api/notation/quantity";
import { formatTime } from "../../../shared/time/time";
import type { PersistentVolume, PersistentVolumeClaim } from "../../api/types";
import { requestedStorage } from "../../api/objects/requested-storage";
import { capacityOf } from "../../api/objects/volume-binding";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { InformerFactory } from "../../client/informer-factory";
import { ExponentialLimiter } from "../../client/rate-limiter";
import { isNotFound } from "../../client/transport-error";
import { WorkQueue } from "../../client/work-queue";
import type { Task } from "../../../machine/kernel/task";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import type { CloudTools } from "../tools";
import { DISK_DRIVER } from "../../api/kinds/storage-class";
import { cloudError, diskOf, gibFor } from "./disks";

const PENDING = "FileSystemResizePending";

export class Resizer {
  readonly #tools: CloudTools;
  readonly #recorder: EventRecorder;
  readonly #queue: WorkQueue;
  readonly #claims: Informer<PersistentVolumeClaim>;
  readonly #volumes: Informer<PersistentVolume>;

  constructor(tools: CloudTools, informers: InformerFactory, recorder: EventRecorder) {
    this.#tools = tools;
    this.#recorder = recorder;
    this.#queue = new WorkQueue(tools.process, "csi-resizer", new ExponentialLimiter(SECOND, 5 * MINUTE));
    this.#claims = informers.informer(persistentVolumeClaims);
    this.#volumes = informers.informer(persistentVolumes);
    const look = (claim: PersistentVolumeClaim): void => {
      const had = claim.status.capacity?.["storage"];
      if (had !== undefined && compareQuantities(requestedStorage(claim), had) > 0)
        this.#queue.add(objectKey(claim));
    };
    this.#claims.addHandler({ onAdd: look, onUpdate: (_old, claim) => look(claim) });
  }

  *run(): Task {
    yield* this.#claims.synced;
    yield* this.#volumes.synced;
    for (;;) {
      const key = yield* this.#queue.get();
      if (yield* this.#sync(key)) this.#queue.forget(key);
      else this.#queue.addRateLimited(key);
      this.#queue.done(key);
    }
  }

  /** Returns false to retry. */
  *#sync(key: string): Task<boolean> {
    const claim = this.#claims.get(key);
    const volume = this.#volumes.get(claim?.spec.volumeName ?? "");
    const disk = volume === undefined ? undefined : diskOf(volume);
    if (claim === undefined || volume === undefined || disk === undefined) return true;
    const storage = `${gibFor(requestedStorage(claim))}Gi`;
    if (compareQuantities(capacityOf(volume), storage) < 0) {
      if (!(yield* this.#grow(claim, volume, disk, storage))) return false;
    }
    if (findCondition(claim.status.conditions, PENDING) !== undefined) return true;
    const message = "Waiting for user to (re-)start a pod to finish file system resize of volume on node.";
    if (!(yield* this.#setCondition(claim, PENDING, message))) return false;
    const text = "Require file system resize of volume on node";
    this.#recorder.event(claim, "Normal", "FileSystemResizeRequired", text);
    return true;
  }

  *#grow(
    claim: PersistentVolumeClaim,
    volume: PersistentVolume,
    disk: string,
    storage: string,
  ): Task<boolean> {
    const { name } = volume.metadata;
    this.#recorder.event(claim, "Normal", "Resizing", `External resizer is resizing volume ${name}`);
    yield* this.#setCondition(claim, "Resizing", "");
    const grown = yield* this.#tools.cloud.resizeDisk(disk, gibFor(storage));
    if (!grown.ok) {
      const why = `resize volume "${name}" by resizer "${DISK_DRIVER}" failed: ${cloudError(grown.error)}`;
      this.#recorder.event(claim, "Warning", "VolumeResizeFailed", why);
      return false;
    }
    const body = { spec: { capacity: { storage } } };
    const written = yield* this.#tools.client.patch(persistentVolumes, undefined, name, {
      type: "merge",
      body,
    });
    return written.ok || isNotFound(written.error);
  }

  /** Reports the claim's progress. The two resize conditions are mutually exclusive. */
  *#setCondition(claim: PersistentVolumeClaim, type: string, message: string): Task<boolean> {
    const { namespace, name } = claim.metadata;
    const live = yield* this.#tools.client.get(persistentVolumeClaims, namespace, name);
    if (!live.ok) return isNotFound(live.error);
    const lastTransitionTime = formatTime(this.#tools.process.wallTime);
    const others = removeCondition(live.value.status.conditions, type === PENDING ? "Resizing" : PENDING);
    const condition = { type, status: "True", lastTransitionTime, ...(message !== "" && { message }) };
    const status = { ...live.value.status, conditions: setCondition(others, condition) };
    const written = yield* this.#tools.client.update(
      persistentVolumeClaims,
      { ...live.value, status },
      { subresource: "status" },
    );
    return written.ok;
  }
}
