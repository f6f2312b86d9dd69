/**
 * Provisions volumes for claims of its StorageClasses, and deletes them once released. Models
 * `sig-storage-lib-external-provisioner`, the base of external provisioners.
 */
import { nodes } from "../api/kinds/node";
import { persistentVolumeClaims } from "../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../api/kinds/persistent-volume";
import { storageClasses } from "../api/kinds/storage-class";
import { storageClassOf } from "../api/kinds/volume-parts";
import { isDeleting, objectKey } from "../api/objects/meta";
import type { Node, PersistentVolume, PersistentVolumeClaim, StorageClass } from "../api/types";
import { annotationOf, BINDING, boundVolume, requestedStorage } from "../api/objects/volume-binding";
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import { MINUTE, SECOND } from "../kernel/time";
import type { Result } from "../../shared/result";
import type { EventRecorder } from "./event-recorder";
import type { Informer } from "./informer";
import type { InformerFactory } from "./informer-factory";
import { ExponentialLimiter } from "./rate-limiter";
import type { RestClient } from "./rest-client";
import { isAlreadyExists, isNotFound } from "./transport-error";
import { WorkQueue } from "./work-queue";

export interface Order {
  /** The name of the new PersistentVolume. */
  readonly name: string;
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  /** The node selected for the first consuming pod, if any. */
  readonly node: Node | undefined;
  /** The requested size, e.g. `5Gi`. */
  readonly storage: string;
}

export interface NotMade {
  readonly message: string;
  /** The result is unknown, so the volume may have been created. */
  readonly isOpen?: boolean;
}

/** Creates and deletes the backing storage: a driver, or a script that creates folders. */
export interface VolumeMaker {
  /** The provisioner name in StorageClasses. */
  readonly name: string;
  /** Additional provisioner names that it handles. */
  readonly aliases?: ReadonlySet<string>;
  /** Creates the storage, and returns its specific spec fields: source, size and node affinity. */
  make(order: Order): Task<Result<Partial<PersistentVolume["spec"]>, NotMade>>;
  remove(volume: PersistentVolume): Task<Result<unknown, string>>;
}

export interface ProvisionerTools {
  readonly process: Process;
  readonly client: RestClient;
  readonly recorder: EventRecorder;
  readonly informers: InformerFactory;
}

/** Stays on a volume until its backing storage is deleted. */
const FINALIZER = "external-provisioner.volume.kubernetes.io/finalizer";
const FIRST_RETRY = SECOND;
const LAST_RETRY = 5 * MINUTE;
/** Distinguishes queue keys of volumes (names) from those of claims (UIDs). */
const VOLUME = "/";
const BY_UID = "uid";

export class Provisioner {
  readonly queue: WorkQueue;
  readonly #maker: VolumeMaker;
  readonly #tools: ProvisionerTools;
  readonly #claims: Informer<PersistentVolumeClaim>;
  readonly #volumes: Informer<PersistentVolume>;
  readonly #classes: Informer<StorageClass>;
  readonly #nodes: Informer<Node>;
  /** Claims, by UID, whose storage may already exist. Provisioning finishes even if the claim is deleted. */
  readonly #open = new Map<string, PersistentVolumeClaim>();

  constructor(maker: VolumeMaker, tools: ProvisionerTools) {
    const { informers, process } = tools;
    this.#maker = maker;
    this.#tools = tools;
    this.#claims = informers.informer(persistentVolumeClaims);
    this.#volumes = informers.informer(persistentVolumes);
    this.#classes = informers.informer(storageClasses);
    this.#nodes = informers.informer(nodes);
    this.queue = new WorkQueue(process, maker.name, new ExponentialLimiter(FIRST_RETRY, LAST_RETRY));
    this.#claims.index(BY_UID, ({ metadata }) => metadata.uid);
    const claim = (obj: PersistentVolumeClaim): void => {
      if (this.#isWanted(obj)) this.queue.add(obj.metadata.uid);
    };
    const volume = (obj: PersistentVolume): void => {
      if (this.#isLeft(obj) || this.#isKept(obj)) this.queue.add(VOLUME + obj.metadata.name);
    };
    this.#claims.addHandler({ onAdd: claim, onUpdate: (_old, obj) => claim(obj) });
    this.#volumes.addHandler({ onAdd: volume, onUpdate: (_old, obj) => volume(obj) });
  }

  start(): void {
    this.#tools.process.spawn(this.#maker.name, this.#begin());
  }

  *#begin(): Task {
    for (const { synced } of [this.#claims, this.#volumes, this.#classes, this.#nodes]) yield* synced;
    // Provisioning is slow, so several workers run concurrently.
    for (let i = 0; i < 4; i++)
      this.#tools.process.spawn(
        this.#maker.name,
        this.queue.work((key) => this.#sync(key)),
      );
  }

  /** Returns false to retry. */
  *#sync(key: string): Task<boolean> {
    if (key.startsWith(VOLUME)) {
      const volume = this.#volumes.get(key.slice(VOLUME.length));
      if (volume === undefined) return true;
      if (this.#isKept(volume)) return yield* this.#free(volume.metadata.name);
      return !this.#isLeft(volume) || (yield* this.#remove(volume));
    }
    const claim = this.#claims.byIndex(BY_UID, key)[0] ?? this.#open.get(key);
    const isDone = claim === undefined || !this.#isWanted(claim) || (yield* this.#provision(claim));
    if (isDone) this.#open.delete(key);
    return isDone;
  }

  #isWanted(claim: PersistentVolumeClaim): boolean {
    if (isDeleting(claim) && !this.#open.has(claim.metadata.uid)) return false;
    if ((claim.spec.volumeName ?? "") !== "") return false;
    if (!this.#answersTo(annotationOf(claim, BINDING.provisioner))) return false;
    // The volume may exist but not be bound yet.
    return this.#volumes.get(nameFor(claim)) === undefined;
  }

  #answersTo(provisioner: string | undefined): boolean {
    const { name, aliases } = this.#maker;
    return provisioner !== undefined && (provisioner === name || aliases?.has(provisioner) === true);
  }

  #isLeft(volume: PersistentVolume): boolean {
    const isOurs = this.#answersTo(annotationOf(volume, BINDING.provisionedBy));
    const isFree = volume.status.phase === "Released" || volume.status.phase === "Failed";
    return isOurs && isFree && volume.spec.persistentVolumeReclaimPolicy === "Delete";
  }

  /** True if the volume has the finalizer but its data is to be kept, so it may be deleted without its storage. */
  #isKept(volume: PersistentVolume): boolean {
    const isMarked = volume.metadata.finalizers?.includes(FINALIZER) === true;
    const isOurs = this.#answersTo(annotationOf(volume, BINDING.provisionedBy));
    return isOurs && isMarked && volume.spec.persistentVolumeReclaimPolicy !== "Delete";
  }

  *#provision(claim: PersistentVolumeClaim): Task<boolean> {
    const { recorder, client } = this.#tools;
    const className = storageClassOf(claim) ?? "";
    const storageClass = this.#classes.get(className);
    if (storageClass === undefined) return true;
    const selected = annotationOf(claim, BINDING.selectedNode);
    const node = selected === undefined ? undefined : this.#nodes.get(selected);
    if (selected !== undefined && node === undefined) return yield* this.#reschedule(claim);
    const about = `External provisioner is provisioning volume for claim "${objectKey(claim)}"`;
    recorder.event(claim, "Normal", "Provisioning", about);
    const name = nameFor(claim);
    const order: Order = { name, claim, storageClass, node, storage: requestedStorage(claim) };
    const { uid } = claim.metadata;
    const made = yield* this.#maker.make(order);
    if (made.ok || made.error.isOpen === true) this.#open.set(uid, claim);
    else this.#open.delete(uid);
    if (!made.ok) {
      const why = `failed to provision volume with StorageClass "${className}": ${made.error.message}`;
      recorder.event(claim, "Warning", "ProvisioningFailed", why);
      return false;
    }
    const created = yield* client.create(persistentVolumes, undefined, this.#volumeFor(order, made.value));
    if (!created.ok && !isAlreadyExists(created.error)) return false;
    if (this.#claims.countIndex(BY_UID, uid) > 0)
      recorder.event(claim, "Normal", "ProvisioningSucceeded", `Successfully provisioned volume ${name}`);
    return true;
  }

  #volumeFor(order: Order, own: Partial<PersistentVolume["spec"]>): PersistentVolume {
    const { name, claim, storageClass, storage } = order;
    const policy = storageClass.reclaimPolicy ?? "Delete";
    const draft = {
      apiVersion: "v1",
      kind: "PersistentVolume",
      metadata: {
        name,
        annotations: {
          [BINDING.provisionedBy]: annotationOf(claim, BINDING.provisioner) ?? this.#maker.name,
        },
        ...(policy === "Delete" && { finalizers: [FINALIZER] }),
      },
      spec: {
        capacity: { storage },
        accessModes: claim.spec.accessModes ?? [],
        persistentVolumeReclaimPolicy: policy,
        storageClassName: storageClass.metadata.name,
        volumeMode: claim.spec.volumeMode ?? "Filesystem",
        ...(storageClass.mountOptions !== undefined && { mountOptions: storageClass.mountOptions }),
        ...own,
      },
      status: {},
    } as unknown as PersistentVolume;
    // The volume is pre-bound to the claim, not matched from a pool, so it keeps the draft's metadata.
    return { ...boundVolume(draft, claim), metadata: draft.metadata };
  }

  /** Clears the selected node, which no longer exists, so that the scheduler chooses again. */
  *#reschedule(claim: PersistentVolumeClaim): Task<boolean> {
    const { namespace, name, resourceVersion } = claim.metadata;
    const annotations = { [BINDING.selectedNode]: null };
    const body = { metadata: { resourceVersion, annotations } };
    const patched = yield* this.#tools.client.patch(persistentVolumeClaims, namespace, name, {
      type: "merge",
      body,
    });
    return patched.ok || isNotFound(patched.error);
  }

  *#remove(volume: PersistentVolume): Task<boolean> {
    const { recorder, client } = this.#tools;
    const { name } = volume.metadata;
    const removed = yield* this.#maker.remove(volume);
    if (!removed.ok) {
      recorder.event(volume, "Warning", "VolumeFailedDelete", removed.error);
      return false;
    }
    if (!isDeleting(volume)) {
      const gone = yield* client.delete(persistentVolumes, undefined, name);
      if (!gone.ok) return isNotFound(gone.error);
    }
    return yield* this.#free(name);
  }

  *#free(name: string): Task<boolean> {
    const { client } = this.#tools;
    const live = yield* client.get(persistentVolumes, undefined, name);
    if (!live.ok) return isNotFound(live.error);
    const { finalizers = [], resourceVersion } = live.value.metadata;
    const left = finalizers.filter((finalizer) => finalizer !== FINALIZER);
    const body = { metadata: { resourceVersion, finalizers: left } };
    const freed = yield* client.patch(persistentVolumes, undefined, name, { type: "merge", body });
    return freed.ok || isNotFound(freed.error);
  }
}

function nameFor({ metadata: { uid } }: PersistentVolumeClaim): string {
  return `pvc-${uid}`;
}
