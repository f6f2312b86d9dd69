/**
 * The garbage collector's ownership graph, built from informers
 * (`pkg/controller/garbagecollector/graph_builder.go`).
 */
import type { ApiObject, OwnerReference } from "../../api/types";

export const FOREGROUND_FINALIZER = "foregroundDeletion";
export const ORPHAN_FINALIZER = "orphan";
const NO_OWNERS: readonly OwnerReference[] = [];

/** The coordinates of an object. A reference can have the right uid and be wrong in any of the others. */
interface ObjectIdentity {
  readonly uid: string;
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
}

export interface GraphNode extends ObjectIdentity {
  owners: readonly OwnerReference[];
  readonly dependents: Set<GraphNode>;
  beingDeleted: boolean;
  /** Being deleted in the foreground: it waits for its dependents. */
  deletingDependents: boolean;
  /** Being deleted with the Orphan policy. */
  orphaning: boolean;
  /** Known only from an owner reference, so it may not exist. */
  virtual: boolean;
}

/** Receives the work that the graph detects. */
export interface GraphListener {
  /** The object's owners may be gone, or its deletion may be unblocked. */
  attemptToDelete(node: GraphNode): void;
  /** The object was deleted with the Orphan policy. */
  attemptToOrphan(node: GraphNode): void;
  /** An owner reference crosses namespaces, which is invalid. */
  invalidNamespace(dependent: GraphNode, owner: GraphNode): void;
}

export class OwnerGraph {
  readonly #nodes = new Map<string, GraphNode>();
  readonly #listener: GraphListener;

  constructor(listener: GraphListener) {
    this.#listener = listener;
  }

  get size(): number {
    return this.#nodes.size;
  }

  get(uid: string): GraphNode | undefined {
    return this.#nodes.get(uid);
  }

  /** Handles an add or update event. `old` is the object's previous version, if it is known. */
  upsert(obj: ApiObject, old?: ApiObject): void {
    const { metadata } = obj;
    // Most updates change only status or lease times, which the graph does not track.
    if (
      old !== undefined &&
      old.metadata.ownerReferences === metadata.ownerReferences &&
      old.metadata.finalizers === metadata.finalizers &&
      old.metadata.deletionTimestamp === metadata.deletionTimestamp
    ) {
      return;
    }
    const uid = metadata.uid ?? "";
    const owners = metadata.ownerReferences ?? NO_OWNERS;
    let node = this.#nodes.get(uid);
    if (node === undefined) {
      node = newNode(obj, uid, owners);
      this.#nodes.set(uid, node);
      this.#link(node, owners);
    } else {
      if (node.virtual) this.#materialize(node, obj);
      this.#changeOwners(node, owners);
    }
    this.#transition(node, metadata);
  }

  /** Handles a delete event. */
  remove(obj: ApiObject): void {
    const node = this.#nodes.get(obj.metadata.uid ?? "");
    if (node !== undefined) this.#removeNode(node);
  }

  /** A lookup found no such object. Dependents that give other coordinates for its uid get a new virtual owner. */
  removeVirtual(absent: ObjectIdentity): void {
    const node = this.#nodes.get(absent.uid);
    if (node?.virtual !== true) return;
    this.#removeNode(node);
    for (const dependent of node.dependents) {
      if (refersTo(dependent, absent)) continue;
      this.#link(
        dependent,
        dependent.owners.filter(({ uid }) => uid === absent.uid),
      );
    }
  }

  #removeNode(node: GraphNode): void {
    this.#nodes.delete(node.uid);
    for (const ref of node.owners) {
      const owner = this.#nodes.get(ref.uid);
      if (owner === undefined) continue;
      owner.dependents.delete(node);
      if (owner.deletingDependents) this.#listener.attemptToDelete(owner);
      if (owner.virtual && owner.dependents.size === 0) this.#nodes.delete(owner.uid);
    }
    for (const dependent of node.dependents) this.#listener.attemptToDelete(dependent);
  }

  /** Handles the start of a deletion, or a change of its propagation policy. */
  #transition(node: GraphNode, metadata: ApiObject["metadata"]): void {
    if (metadata.deletionTimestamp === undefined) return;
    const finalizers = metadata.finalizers ?? [];
    const orphaned = node.orphaning;
    node.beingDeleted = true;
    node.orphaning = finalizers.includes(ORPHAN_FINALIZER);
    if (node.orphaning && !orphaned) this.#listener.attemptToOrphan(node);
    if (node.deletingDependents || !finalizers.includes(FOREGROUND_FINALIZER)) return;
    node.deletingDependents = true;
    for (const dependent of node.dependents) this.#listener.attemptToDelete(dependent);
    this.#listener.attemptToDelete(node);
  }

  #link(node: GraphNode, refs: readonly OwnerReference[]): void {
    for (const ref of refs) {
      let owner = this.#nodes.get(ref.uid);
      if (owner === undefined) {
        owner = virtualNode(ref, node.namespace);
        this.#nodes.set(ref.uid, owner);
        // Enqueue the virtual owner to verify that it exists.
        this.#listener.attemptToDelete(owner);
      } else this.#checkReference(node, owner);
      owner.dependents.add(node);
    }
  }

  /** A virtual node was observed: its real coordinates replace those taken from a reference. */
  #materialize(node: GraphNode, obj: ApiObject): void {
    node.virtual = false;
    node.apiVersion = obj.apiVersion;
    node.kind = obj.kind;
    node.name = obj.metadata.name ?? "";
    node.namespace = obj.metadata.namespace ?? "";
    for (const dependent of node.dependents) this.#checkReference(dependent, node);
  }

  #checkReference(dependent: GraphNode, owner: GraphNode): void {
    // A namespaced virtual owner cannot be looked up without a namespace, so verify it through this dependent.
    if (owner.virtual && owner.namespace === "" && dependent.namespace !== "")
      this.#listener.attemptToDelete(dependent);
    if (owner.virtual || refersTo(dependent, owner)) return;
    if (!isInScope(dependent, owner)) this.#listener.invalidNamespace(dependent, owner);
    this.#listener.attemptToDelete(dependent);
  }

  #changeOwners(node: GraphNode, owners: readonly OwnerReference[]): void {
    const before = node.owners;
    if (before === owners) return;
    node.owners = owners;
    const added = owners.filter((o) => !before.some((b) => b.uid === o.uid));
    for (const old of before) {
      const now = owners.find((o) => o.uid === old.uid);
      const owner = this.#nodes.get(old.uid);
      if (owner === undefined) continue;
      if (now === undefined) owner.dependents.delete(node);
      const unblocked = old.blockOwnerDeletion === true && now?.blockOwnerDeletion !== true;
      if (unblocked && owner.deletingDependents) this.#listener.attemptToDelete(owner);
    }
    this.#link(node, added);
  }
}

function isInScope(dependent: GraphNode, owner: ObjectIdentity): boolean {
  return owner.namespace === "" || owner.namespace === dependent.namespace;
}

function refersTo(dependent: GraphNode, owner: ObjectIdentity): boolean {
  const matches = ({ uid, apiVersion, kind, name }: OwnerReference): boolean =>
    uid === owner.uid && apiVersion === owner.apiVersion && kind === owner.kind && name === owner.name;
  return isInScope(dependent, owner) && dependent.owners.some(matches);
}

function newNode(obj: ApiObject, uid: string, owners: readonly OwnerReference[]): GraphNode {
  return {
    uid,
    apiVersion: obj.apiVersion,
    kind: obj.kind,
    namespace: obj.metadata.namespace ?? "",
    name: obj.metadata.name ?? "",
    owners,
    dependents: new Set(),
    beingDeleted: false,
    deletingDependents: false,
    orphaning: false,
    virtual: false,
  };
}

/** An owner known only from a reference. If namespaced, it must be in its dependent's namespace. */
function virtualNode(ref: OwnerReference, namespace: string): GraphNode {
  return {
    uid: ref.uid,
    apiVersion: ref.apiVersion,
    kind: ref.kind,
    namespace,
    name: ref.name,
    owners: NO_OWNERS,
    dependents: new Set(),
    beingDeleted: false,
    deletingDependents: false,
    orphaning: false,
    virtual: true,
  };
}
