/** Builds the unfolded graph of owner references, selectors and name references in one namespace. */
import { compareText } from "../../shared/text/compare";
import { at, isRecord, textIn } from "../../shared/data/record";
import { nearLabels } from "../../cluster/diagnosis/similar";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import { revisionOfSecret, type LabeledRevision } from "../../kubernetes/api/objects/release-secret";
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { ApiObject } from "../../kubernetes/api/types";
import { endpointState, objectNode, placeholderNode, roleOf } from "./object-node";
import {
  grants,
  isGatewayApi,
  listAt,
  referencesOf,
  templateReferencesOf,
  type Reference,
} from "./references";
import { PodIndex, referenceSelectorOf } from "./selectors";
import { builtInKind, isKind, type StoredObjects } from "./stored";
import type { Missing, ObjectEdge, ObjectGraph, ObjectNode } from "./types";

export interface NamespaceGraph extends ObjectGraph {
  /** The namespace's own objects, by node id. */
  readonly objects: ReadonlyMap<string, ApiObject>;
  readonly pods: PodIndex;
}

type Entry = readonly [subject: string, object: ApiObject];

const idOf = ([subject, { metadata }]: Entry): string => metadata.uid ?? subject;

const byAge = ([a, first]: Entry, [b, second]: Entry): number =>
  compareText(first.metadata.creationTimestamp ?? "", second.metadata.creationTimestamp ?? "") ||
  compareText(a, b);

const revisionOf = (object: ApiObject): number =>
  Number(object.metadata.annotations?.["deployment.kubernetes.io/revision"] ?? 0);

/** Returns the referenced data key or port that the object lacks, if any. */
function missingPartOf(object: ApiObject, { keys = [], port, optional }: Reference): Missing | undefined {
  const data = [at(object, "data"), at(object, "binaryData")].filter(isRecord);
  const key = keys.find((one) => !data.some((part) => Object.hasOwn(part, one)));
  if (key !== undefined && !optional) return { key: "no-key", part: key };
  if (typeof port !== "string" && typeof port !== "number") return undefined;
  const isService = isKind(object, "Service") && object.spec.type !== "ExternalName";
  if (!isService && object.kind !== "Gateway") return undefined;
  const ports = listAt(object, isService ? "spec.ports" : "spec.listeners");
  const isThere = ports.some((one) => one["port"] === port || one["name"] === port);
  return isThere ? undefined : { key: "no-port", part: String(port) };
}

/** Cluster-scoped custom objects are drawn in `default`, besides the namespaces in which they own something. */
function homeNamespaceOf([subject, object]: Entry): string | undefined {
  return object.metadata.namespace ?? (builtInKind(object) || isGatewayApi(subject) ? undefined : "default");
}

class GraphBuilder {
  readonly nodes = new Map<string, ObjectNode>();
  readonly edges = new Map<string, ObjectEdge>();
  readonly objects = new Map<string, ApiObject>();
  readonly podIndex: PodIndex;
  readonly #namespace: string;
  readonly #byName: ReadonlyMap<string | undefined, readonly Entry[]>;
  readonly #own: readonly Entry[];
  readonly #pods: readonly Entry[];
  readonly #grants: readonly Entry[];

  constructor(stored: StoredObjects, namespace: string) {
    this.#namespace = namespace;
    this.#byName = Map.groupBy(stored, ([, { metadata }]) => metadata.name);
    const all = [...stored].filter((entry) => homeNamespaceOf(entry) === namespace).sort(byAge);
    this.#own = all.filter(([, object]) => !revisionOfSecret(object));
    this.#pods = this.#own.filter(([, object]) => isKind(object, "Pod"));
    this.podIndex = new PodIndex(this.#pods.map(([, pod]) => pod));
    this.#grants = [...stored].filter(
      ([subject, { kind }]) => kind === "ReferenceGrant" && isGatewayApi(subject),
    );
    this.#releases(all.flatMap(([, object]) => revisionOfSecret(object) ?? []));
    for (const entry of this.#own) this.objects.set(this.#add(entry), entry[1]);
    for (const entry of this.#own) {
      this.#owners(entry);
      this.#selection(entry);
      this.#endpoints(entry);
      this.#releasedVolume(entry);
      for (const reference of referencesOf(...entry)) this.#refer(entry, reference);
    }
    this.#templates();
    this.#revisions();
  }

  #add(entry: Entry): string {
    const id = idOf(entry);
    if (this.nodes.has(id)) return id;
    const node = objectNode(...entry);
    const { namespace = this.#namespace } = entry[1].metadata;
    this.nodes.set(
      id,
      namespace === this.#namespace ? node : { ...node, shortName: `${namespace}/${node.name}` },
    );
    return id;
  }

  #releases(revisions: readonly LabeledRevision[]): void {
    for (const { name, version, status } of revisions.toSorted((a, b) => a.version - b.version)) {
      const node = placeholderNode(`release/${this.#namespace}/${name}`, "Release", name, "config");
      this.nodes.set(node.id, { ...node, summary: { key: "release", version, status } });
    }
  }

  #addMissing(kind: string, name: string, missing: Missing, uid?: string): string {
    const id = uid ?? `${missing.key}/${kind}/${name}/${"part" in missing ? missing.part : ""}`;
    if (!this.nodes.has(id))
      this.nodes.set(id, { ...placeholderNode(id, kind, name, roleOf(kind)), missing });
    return id;
  }

  #connect(edge: ObjectEdge): void {
    this.edges.set(`${edge.from} ${edge.type} ${edge.to}`, edge);
  }

  /** Finds objects that are in the namespace or cluster-scoped. */
  #find(kind: string, name: string, namespace = this.#namespace): readonly Entry[] {
    return (this.#byName.get(name) ?? []).filter(
      ([, object]) => object.kind === kind && (object.metadata.namespace ?? namespace) === namespace,
    );
  }

  #owners(entry: Entry): void {
    // Controller first: an object is placed next to its first owner.
    const owners = (entry[1].metadata.ownerReferences ?? []).toSorted(
      (a, b) => Number(b.controller ?? false) - Number(a.controller ?? false),
    );
    for (const { kind, name, uid } of owners) {
      const owner = this.#find(kind, name).find((one) => idOf(one) === uid);
      const from = owner ? this.#add(owner) : this.#addMissing(kind, name, { key: "owner-gone" }, uid);
      this.#connect({ from, to: idOf(entry), type: "owns" });
    }
  }

  #selection(entry: Entry): void {
    const selector = referenceSelectorOf(entry[1]);
    if (selector === undefined) return;
    const found = this.podIndex.matching(selector).map(({ metadata }) => metadata.uid ?? "");
    if (found.length === 0) {
      const text = compileLabelSelector(selector).toString();
      const labels = this.#pods.map(([, { metadata }]) => metadata.labels);
      found.push(this.#addMissing("Pod", text, { key: "no-pod", near: nearLabels(text, labels) }));
    }
    for (const to of found) this.#connect({ from: idOf(entry), to, type: "selects" });
  }

  #endpoints(entry: Entry): void {
    const [, slice] = entry;
    if (!isKind(slice, "EndpointSlice")) return;
    const from = idOf(entry);
    for (const endpoint of listAt(slice, "endpoints")) {
      const target = (field: string): string => textIn(endpoint["targetRef"], field);
      if (target("kind") !== "Pod") continue;
      const pods = this.#find("Pod", target("name"), target("namespace") || undefined);
      const pod = pods.find((one) => target("uid") === "" || idOf(one) === target("uid"));
      const to = pod
        ? this.#add(pod)
        : this.#addMissing("Pod", target("name"), { key: "no-object" }, target("uid") || undefined);
      this.#connect({ from, to, type: "lists", state: endpointState(endpoint) });
    }
    // A user-managed slice is linked to its Service only by a label.
    const name = slice.metadata.labels?.["kubernetes.io/service-name"] ?? "";
    if (controllerOf(slice)?.kind !== "Service")
      this.#refer(entry, { type: "attaches", kind: "Service", name });
  }

  /** A claim that names a Released volume stays Pending. */
  #releasedVolume(entry: Entry): void {
    if (builtInKind(entry[1]) !== "PersistentVolumeClaim") return;
    const volumes = this.#find("PersistentVolume", textIn(at(entry[1], "spec"), "volumeName"));
    const volume = volumes.find(([, object]) => at(object, "status.phase") === "Released");
    if (volume === undefined) return;
    const node = objectNode(...volume);
    this.nodes.set(node.id, { ...node, role: "claim", missing: { key: "released" } });
    this.#connect({ from: idOf(entry), to: node.id, type: "uses" });
  }

  #refer(from: Entry, reference: Reference): void {
    if (reference.name !== "")
      this.#connect({ from: idOf(from), to: this.#target(from, reference), type: reference.type });
  }

  /** Returns the node id of the referenced object, or of a placeholder for the missing link. */
  #target([subject, from]: Entry, reference: Reference): string {
    const { type, kind, optional, listener } = reference;
    const namespace = reference.namespace || this.#namespace;
    const isElsewhere = namespace !== this.#namespace;
    const name = isElsewhere ? `${namespace}/${reference.name}` : reference.name;
    const all = this.#find(kind, reference.name, namespace);
    const found = all.find(([, object]) => builtInKind(object) !== "") ?? all[0];
    if (!found) return this.#addMissing(kind, name, { key: optional ? "optional" : "no-object" });
    const [, to] = found;
    const needsGrant = isElsewhere && isGatewayApi(subject) && type !== "attaches";
    if (needsGrant && !this.#grants.some(([, grant]) => grants(grant, from, to)))
      return this.#addMissing("ReferenceGrant", `→ ${name}`, { key: "no-object" });
    if (
      listener &&
      kind === "Gateway" &&
      !listAt(to, "spec.listeners").some((one) => one["name"] === listener)
    )
      return this.#addMissing("Listener", `${name}/${listener}`, { key: "no-object" });
    const missing = missingPartOf(to, reference);
    return missing ? this.#addMissing(kind, name, missing) : this.#add(found);
  }

  /** A workload may have no pods precisely because its template references a missing object. */
  #templates(): void {
    const owners = Map.groupBy(
      [...this.edges.values()].filter(({ type }) => type === "owns"),
      ({ to }) => to,
    );
    const withPods = new Set(this.#pods.map(idOf));
    for (const id of withPods) for (const { from } of owners.get(id) ?? []) withPods.add(from);
    for (const entry of this.#own) {
      const id = idOf(entry);
      if (withPods.has(id) || (owners.has(id) && ["ReplicaSet", "Job"].includes(entry[1].kind))) continue;
      for (const reference of templateReferencesOf(entry[1])) this.#refer(entry, reference);
    }
  }

  #revisions(): void {
    const sets = this.#own.filter(([, object]) => builtInKind(object) === "ReplicaSet");
    for (const [owner, all] of Map.groupBy(sets, ([, set]) => controllerOf(set)?.uid)) {
      if (owner === undefined || all.length < 2) continue;
      const newest = all.toSorted(([, a], [, b]) => revisionOf(a) - revisionOf(b)).at(-1);
      for (const entry of all) {
        const node = this.nodes.get(idOf(entry));
        if (node) this.nodes.set(node.id, { ...node, note: node.note ?? (entry === newest ? "new" : "old") });
      }
    }
  }
}

export function graphOf(stored: StoredObjects, namespace: string): NamespaceGraph {
  const { nodes, edges, objects, podIndex } = new GraphBuilder(stored, namespace);
  return { nodes, edges: [...edges.values()], objects, pods: podIndex };
}
