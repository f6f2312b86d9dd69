/**
 * Maps the owners of one kind to their pods, and pod changes to the affected owners. Shared by all pod controllers,
 * so that each contains only its own logic.
 */
import { pods } from "../../api/kinds/pod";
import { controllerOf, isDeleting, isPodReady, objectKey } from "../../api/objects/meta";
import type { ResourceDefinition } from "../../api/resource";
import type { Selector } from "../../api/requests/selector";
import type { ApiObject, NamespacedMeta, Pod, PodTemplateSpec } from "../../api/types";
import type { Expectations } from "../../client/expectations";
import type { Informer } from "../../client/informer";
import { BY_CONTROLLER, indexByController, indexByNamespace, orphansOf } from "../../client/lister";
import type { RestClient } from "../../client/rest-client";
import type { Future } from "../../../machine/kernel/future";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { adoptAll, releaseAll } from "./claim";
import type { ControllerContext } from "../framework/context";
import type { Engine, SyncError } from "../framework/engine";
import { OwnedPods, type PodSet } from "./owned-pods";
import { ownerOf, wakeMatching } from "./owners";

/** A workload with a pod template. */
export interface PodOwner extends ApiObject {
  metadata: NamespacedMeta;
  spec: { minReadySeconds?: number; template?: PodTemplateSpec };
}

export interface ManagedPodsOptions<T extends PodOwner> {
  readonly def: ResourceDefinition<T>;
  readonly selectorOf: (owner: T) => Selector;
  readonly client: RestClient;
  /** The engine that receives the owners' keys. */
  readonly engine: Engine;
  /** Notified of pod creations and deletions. */
  readonly expectations?: Expectations | undefined;
  /** Batches pod changes into one sync for this period. Off by default. */
  readonly batch?: Micros | undefined;
}

export class ManagedPods<T extends PodOwner> {
  readonly owners: Informer<T>;
  readonly pods: Informer<Pod>;
  readonly #options: ManagedPodsOptions<T>;
  readonly #owned: OwnedPods;

  constructor({ informers }: ControllerContext, options: ManagedPodsOptions<T>) {
    this.#options = options;
    this.owners = informers.informer(options.def);
    this.pods = informers.informer(pods);
    indexByNamespace(this.owners);
    indexByController(this.pods);
    this.#owned = new OwnedPods(this.pods, options.def.kind);
    this.owners.addHandler({
      onDelete: (owner) => {
        options.expectations?.delete(objectKey(owner));
        options.engine.loop?.report(objectKey(owner));
        options.engine.loop?.reportError(objectKey(owner));
        this.#owned.forget(owner.metadata.uid);
      },
    });
    this.pods.addHandler({
      onAdd: (pod) => this.#changed(undefined, pod),
      onUpdate: (old, pod) => this.#changed(old, pod),
      onDelete: (pod) => this.#gone(pod),
    });
  }

  /** Futures that settle once both caches have synced. */
  get synced(): readonly Future<void>[] {
    return [this.owners.synced, this.pods.synced];
  }

  /** The pods that an owner manages. */
  of(owner: T): PodSet {
    return this.#owned.of(owner.metadata.uid);
  }

  /**
   * Releases pods that no longer match, and adopts matching orphans that pass `wants`. Does nothing for a terminating
   * owner.
   */
  *claim(owner: T, wants: (pod: Pod) => boolean = () => true): Task<SyncError> {
    const { client, def, selectorOf } = this.#options;
    const selector = selectorOf(owner);
    const set = this.of(owner);
    set.judge(selector, owner.spec.template?.metadata?.labels);
    if (isDeleting(owner)) return undefined;
    const claimant = { client, def, owner };
    const strangers = [...set.strangers];
    const released = yield* releaseAll(
      claimant,
      pods,
      strangers.map(([, pod]) => pod),
    );
    if (released !== undefined) return released;
    // Exclude released pods from this sync without waiting for the watch.
    for (const [key] of strangers) set.remove(key);
    const orphans = this.pods.bucket(BY_CONTROLLER, orphansOf(owner.metadata.namespace));
    const found: Pod[] = [];
    for (const pod of orphans?.values() ?? []) {
      if (!isDeleting(pod) && selector.matches(pod.metadata.labels) && wants(pod)) found.push(pod);
    }
    return yield* adoptAll(claimant, pods, found, (pod) => {
      // Count the adopted pod in the current sync.
      const key = objectKey(pod);
      if (controllerOf(this.pods.get(key) ?? pod) === undefined) set.add(key, pod);
    });
  }

  #changed(old: Pod | undefined, pod: Pod): void {
    const ref = controllerOf(pod);
    const before = old === undefined ? undefined : controllerOf(old);
    if (old !== undefined && before?.uid !== ref?.uid) this.#wake(ownerOf(this.owners, old));
    if (ref !== undefined) this.#ownedChanged(old, pod);
    else if (old === undefined || before !== undefined || old.metadata.labels !== pod.metadata.labels) {
      wakeMatching(this.owners, this.#options.selectorOf, pod, (owner) => this.#wake(owner));
    }
  }

  #ownedChanged(old: Pod | undefined, pod: Pod): void {
    // Treat a deletionTimestamp as a deletion, because it cannot be unset.
    if (isDeleting(pod)) {
      this.#gone(pod);
      return;
    }
    const owner = ownerOf(this.owners, pod);
    if (owner === undefined) return;
    const key = objectKey(owner);
    if (old === undefined) this.#options.expectations?.creationObserved(key);
    this.#wake(owner);
    const minReady = owner.spec.minReadySeconds ?? 0;
    if (old !== undefined && minReady > 0 && isPodReady(pod) && !isPodReady(old)) {
      // Add a second, because API timestamps are truncated to seconds.
      this.#options.engine.queue.addAfter(key, (minReady + 1) * SECOND);
    }
  }

  #gone(pod: Pod): void {
    const owner = ownerOf(this.owners, pod);
    if (owner !== undefined) this.#options.expectations?.deletionObserved(objectKey(owner), objectKey(pod));
    this.#wake(owner);
  }

  #wake(owner: T | undefined): void {
    const { engine, batch = 0 } = this.#options;
    if (owner !== undefined) engine.queue.addAfter(objectKey(owner), batch);
  }
}
