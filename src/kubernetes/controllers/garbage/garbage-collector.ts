/**
 * Deletes objects whose owners are gone, following the propagation policy: background, foreground or orphan
 * (`pkg/controller/garbagecollector/garbagecollector.go`).
 */
import { resources } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, OwnerReference, Status } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isConflict, isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { collectableKinds } from "./deletable";
import { Engine, type SyncError } from "../framework/engine";
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER, OwnerGraph, type GraphNode } from "./owner-graph";
import { parallel } from "../framework/parallel";
import type { ServedKinds } from "../framework/served-kinds";
import type { Controller } from "../table";
import type { Phrase } from "../../client/phrases";

const NAME = "garbage-collector-controller";
const WORKERS = 20;
const ABSENT_CACHE = 500;

/** An object's owner references, classified by owner state. */
interface Owners {
  readonly solid: OwnerReference[];
  readonly dangling: OwnerReference[];
  readonly waiting: OwnerReference[];
}

class GarbageCollector implements Controller {
  readonly engine: readonly Engine[];
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;
  readonly #informers: Informer<ApiObject>[] = [];
  readonly #kinds: ServedKinds;
  readonly #graph: OwnerGraph;
  readonly #deletions: Engine;
  readonly #orphanings: Engine;
  /** Owners known not to exist, by full identity: the same uid may exist under another name or namespace. */
  readonly #absent = new Set<string>();

  constructor(context: ControllerContext) {
    this.#process = context.process;
    // Every deletion takes two requests.
    this.#client = context.client(NAME, 2, 1);
    this.#recorder = context.recorder(NAME);
    const { process } = context;
    this.#deletions = new Engine(process, {
      name: NAME,
      workers: WORKERS,
      describe: (uid) => this.#identify(uid),
      sync: (uid) => this.#attemptToDelete(uid),
    });
    this.#orphanings = new Engine(process, {
      name: `${NAME}/orphan`,
      workers: WORKERS,
      describe: (uid) => this.#identify(uid),
      sync: (uid) => this.#attemptToOrphan(uid),
    });
    this.engine = [this.#deletions, this.#orphanings];
    this.#graph = new OwnerGraph({
      attemptToDelete: (node) => this.#deletions.queue.add(node.uid),
      attemptToOrphan: (node) => this.#orphanings.queue.add(node.uid),
      invalidNamespace: (dependent, owner) => this.#warn(dependent, owner),
    });
    this.#kinds = context.kinds;
    for (const def of collectableKinds(resources)) {
      const informer = context.informers.informer(def);
      this.#informers.push(informer);
      this.#follow(informer);
    }
    this.#kinds.listen({
      added: (def) => {
        const informer = context.informers.informer(def);
        this.#follow(informer);
        informer.start(process);
      },
      removed: (def) => context.informers.drop(def),
    });
  }

  #follow(informer: Informer<ApiObject>): void {
    informer.addHandler({
      onAdd: (obj) => this.#graph.upsert(obj),
      onUpdate: (old, obj) => this.#graph.upsert(obj, old),
      onDelete: (obj) => this.#graph.remove(obj),
    });
  }

  start(): void {
    const synced = [...this.#informers.map((i) => i.synced), this.#kinds.synced];
    this.#deletions.start(synced);
    this.#orphanings.start(synced);
  }

  #warn(dependent: GraphNode, owner: GraphNode): void {
    const { apiVersion, kind, namespace, name, uid } = dependent;
    const message = `ownerRef ${identityOf(owner, namespace)} does not exist in namespace "${namespace}"`;
    this.#recorder.event(
      { apiVersion, kind, namespace, name, uid },
      "Warning",
      "OwnerRefInvalidNamespace",
      message,
    );
  }

  #identify(uid: string): string {
    const node = this.#graph.get(uid);
    return node === undefined ? uid : identityOf(node, node.namespace);
  }

  *#attemptToDelete(uid: string): Task<SyncError> {
    const node = this.#graph.get(uid);
    if (node === undefined) return undefined;
    // Skip terminating objects, unless they are waiting for dependents.
    if (node.beingDeleted && !node.deletingDependents) return undefined;
    const def = this.#kinds.find(node.apiVersion, node.kind);
    // A kind that is not served cannot be looked up.
    if (def === undefined) return undefined;
    // A cluster-scoped dependent gives no namespace in which to look for a namespaced owner.
    if (def.namespaced && node.namespace === "") return undefined;
    // Copied, because an informer may correct a virtual node during the request.
    const requested = { ...node, namespace: def.namespaced ? node.namespace : "" };
    const live = yield* this.#client.get(def, def.namespaced ? node.namespace : undefined, node.name);
    if (!live.ok && !isNotFound(live.error)) return live.error;
    if (!live.ok || live.value.metadata.uid !== uid) {
      this.#markAbsent(identityOf(requested, requested.namespace));
      this.#graph.removeVirtual(requested);
      return undefined;
    }
    if (node.virtual) return undefined;
    if (node.deletingDependents) return yield* this.#finishForeground(def, node, live.value);
    const refs = live.value.metadata.ownerReferences ?? [];
    return refs.length === 0 ? undefined : yield* this.#judge(def, node, live.value, refs);
  }

  /** Removes the foreground finalizer once no dependent blocks deletion. */
  *#finishForeground(def: ResourceDefinition, node: GraphNode, live: ApiObject): Task<SyncError> {
    let blocking = 0;
    for (const dependent of node.dependents) {
      if (!dependent.owners.some((o) => o.uid === node.uid && o.blockOwnerDeletion === true)) continue;
      blocking++;
      if (!dependent.deletingDependents) this.#deletions.queue.add(dependent.uid);
    }
    const key = keyOf(node);
    if (blocking > 0) {
      this.#deletions.decide(key, "no dependents", ["have", blocking, "dependent"], "wait for them");
      return undefined;
    }
    this.#deletions.decide(key, "no dependents", "no dependents", "let it go");
    return yield* this.#removeFinalizer(def, live, FOREGROUND_FINALIZER);
  }

  *#judge(
    def: ResourceDefinition,
    node: GraphNode,
    live: ApiObject,
    refs: readonly OwnerReference[],
  ): Task<SyncError> {
    const classified = yield* this.#classify(node, refs);
    if ("code" in classified) return classified;
    const { solid, dangling, waiting } = classified;
    if (solid.length > 0) {
      if (dangling.length === 0 && waiting.length === 0) return undefined;
      const lost = [...dangling, ...waiting];
      this.#decide(
        node,
        ["have", refs.length, "owner"],
        ["have", solid.length, "owner"],
        "forget the lost ones",
      );
      return yield* this.#removeOwners(
        def,
        live,
        lost.map((o) => o.uid),
      );
    }
    if (waiting.length > 0 && node.dependents.size > 0) {
      this.#decide(node, "an owner", "one that waits for us", "delete, dependents first");
      return yield* this.#delete(def, node, "Foreground");
    }
    const finalizers = live.metadata.finalizers ?? [];
    const policy = finalizers.includes(ORPHAN_FINALIZER)
      ? "Orphan"
      : finalizers.includes(FOREGROUND_FINALIZER)
        ? "Foreground"
        : "Background";
    this.#decide(node, "an owner", "none", "delete");
    return yield* this.#delete(def, node, policy);
  }

  #decide(node: GraphNode, want: Phrase, have: Phrase, action: Phrase): void {
    this.#deletions.decide(keyOf(node), want, have, action);
  }

  *#delete(
    def: ResourceDefinition,
    node: GraphNode,
    propagationPolicy: "Background" | "Foreground" | "Orphan",
  ): Task<SyncError> {
    const preconditions = { uid: node.uid };
    const namespace = def.namespaced ? node.namespace : undefined;
    const gone = yield* this.#client.delete(def, namespace, node.name, { propagationPolicy, preconditions });
    return gone.ok || isNotFound(gone.error) || isConflict(gone.error) ? undefined : gone.error;
  }

  *#classify(node: GraphNode, refs: readonly OwnerReference[]): Task<Owners | Status> {
    const owners: Owners = { solid: [], dangling: [], waiting: [] };
    for (const ref of refs) {
      if (["", node.namespace].some((namespace) => this.#absent.has(identityOf(ref, namespace)))) {
        owners.dangling.push(ref);
        continue;
      }
      const def = this.#kinds.find(ref.apiVersion, ref.kind);
      if (def === undefined) {
        // The owner's kind is not served, so its absence cannot be verified. Keep the dependent.
        owners.solid.push(ref);
        continue;
      }
      if (def.namespaced && node.namespace === "") {
        owners.solid.push(ref);
        continue;
      }
      const live = yield* this.#client.get(def, def.namespaced ? node.namespace : undefined, ref.name);
      if (!live.ok && !isNotFound(live.error)) return live.error;
      if (!live.ok || live.value.metadata.uid !== ref.uid) {
        this.#markAbsent(identityOf(ref, def.namespaced ? node.namespace : ""));
        owners.dangling.push(ref);
      } else if (waitsForDependents(live.value)) owners.waiting.push(ref);
      else owners.solid.push(ref);
    }
    return owners;
  }

  /** Orphans a deleted owner's dependents, then removes its finalizer. */
  *#attemptToOrphan(uid: string): Task<SyncError> {
    const node = this.#graph.get(uid);
    const def = node === undefined ? undefined : this.#kinds.find(node.apiVersion, node.kind);
    if (node === undefined || def === undefined) return undefined;
    const dependents = [...node.dependents];
    this.#orphanings.decide(
      keyOf(node),
      "no dependents",
      ["have", dependents.length, "dependent"],
      "cut them loose",
    );
    const tasks = dependents.map((dependent) => this.#cutLoose(dependent, uid));
    const errors = yield* parallel(this.#process, NAME, tasks);
    const failed = errors.find((e) => e !== undefined);
    if (failed !== undefined) return failed;
    const live = yield* this.#client.get(def, def.namespaced ? node.namespace : undefined, node.name);
    if (!live.ok) return isNotFound(live.error) ? undefined : live.error;
    return yield* this.#removeFinalizer(def, live.value, ORPHAN_FINALIZER);
  }

  *#cutLoose(dependent: GraphNode, ownerUid: string): Task<SyncError> {
    const def = this.#kinds.find(dependent.apiVersion, dependent.kind);
    if (def === undefined) return undefined;
    const { apiVersion, kind, namespace, name, uid } = dependent;
    const metadata = def.namespaced ? { namespace, name, uid } : { name, uid };
    return yield* this.#removeOwners(def, { apiVersion, kind, metadata }, [ownerUid]);
  }

  *#removeOwners(def: ResourceDefinition, obj: ApiObject, uids: readonly string[]): Task<SyncError> {
    const { namespace, name = "", uid } = obj.metadata;
    if (def.custom !== undefined) return yield* this.#removeCustomOwners(def, obj, uids);
    const ownerReferences = uids.map((owner) => ({ $patch: "delete", uid: owner }));
    const body = { metadata: { ownerReferences, uid } };
    const patched = yield* this.#client.patch(def, namespace, name, { type: "strategic", body });
    return patched.ok || isNotFound(patched.error) ? undefined : patched.error;
  }

  /** Custom resources lack strategic merge patch, so this replaces the whole list with optimistic locking. */
  *#removeCustomOwners(
    def: ResourceDefinition,
    { metadata: { namespace, name = "", uid } }: ApiObject,
    uids: readonly string[],
  ): Task<SyncError> {
    const live = yield* this.#client.get(def, namespace, name);
    if (!live.ok) return isNotFound(live.error) ? undefined : live.error;
    const { resourceVersion, ownerReferences = [] } = live.value.metadata;
    const left = ownerReferences.filter((owner) => !uids.includes(owner.uid));
    const body = { metadata: { resourceVersion, uid, ownerReferences: left } };
    const patched = yield* this.#client.patch(def, namespace, name, { type: "merge", body });
    return patched.ok || isNotFound(patched.error) ? undefined : patched.error;
  }

  *#removeFinalizer(def: ResourceDefinition, live: ApiObject, finalizer: string): Task<SyncError> {
    const before = live.metadata.finalizers ?? [];
    const finalizers = before.filter((f) => f !== finalizer);
    if (finalizers.length === before.length) return undefined;
    const { namespace, name = "", resourceVersion } = live.metadata;
    const body = { metadata: { resourceVersion, finalizers } };
    const patched = yield* this.#client.patch(def, namespace, name, { type: "merge", body });
    return patched.ok || isNotFound(patched.error) ? undefined : patched.error;
  }

  #markAbsent(identity: string): void {
    if (this.#absent.size >= ABSENT_CACHE) {
      for (const oldest of this.#absent) {
        this.#absent.delete(oldest);
        break;
      }
    }
    this.#absent.add(identity);
  }
}

function waitsForDependents(obj: ApiObject): boolean {
  const { deletionTimestamp, finalizers } = obj.metadata;
  return deletionTimestamp !== undefined && (finalizers?.includes(FOREGROUND_FINALIZER) ?? false);
}

function keyOf(node: GraphNode): string {
  return node.namespace === "" ? `${node.kind} ${node.name}` : `${node.kind} ${node.namespace}/${node.name}`;
}

export function garbageCollector(context: ControllerContext): Controller {
  return new GarbageCollector(context);
}

/** Formats an object reference for messages. */
function identityOf({ apiVersion, kind, name, uid }: OwnerReference, namespace: string): string {
  return `[${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}]`;
}
