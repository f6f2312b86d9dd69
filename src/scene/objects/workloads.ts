/** Groups graph nodes into workloads: an owner, its descendants, and the objects that select or serve them. */
import type { ObjectEdge, ObjectGraph, ObjectNode } from "./types";

/** Built-in kinds that get a card even without edges. */
const STANDS_ALONE = /^(?:Deployment|StatefulSet|DaemonSet|ReplicationController|Job|CronJob)$/;

/** Created automatically in every cluster. */
const API_SERVICE = /^(?:services|endpointslices)\/default\/kubernetes$/;

const isInTree = ({ role, missing }: ObjectNode): boolean =>
  (role === "owner" || role === "set" || role === "pod") &&
  (missing === undefined || missing.key === "owner-gone");

export class Workloads {
  /** Ids of objects, by the id of a `WorkloadRow`. One object can belong to several. */
  readonly members = new Map<string, ReadonlySet<string>>();
  readonly #graph: ObjectGraph;
  readonly #parents = new Map<string, string>();
  readonly #into: ReadonlyMap<string, readonly ObjectEdge[]>;
  readonly #outOf: ReadonlyMap<string, readonly ObjectEdge[]>;

  constructor(graph: ObjectGraph) {
    this.#graph = graph;
    this.#into = Map.groupBy(graph.edges, ({ to }) => to);
    this.#outOf = Map.groupBy(graph.edges, ({ from }) => from);
    for (const { from, to, type } of graph.edges) {
      const isFirst = type === "owns" && !this.#parents.has(to) && this.#isInTree(from) && this.#isInTree(to);
      // Owner references can form a cycle.
      if (isFirst && this.rootOf(from) !== to) this.#parents.set(to, from);
    }
    const nodes = [...graph.nodes.values()].filter((node) => this.#isRelevant(node));
    for (const [id, tree] of Map.groupBy(nodes.filter(isInTree), (node) => this.#workloadOf(node)))
      this.members.set(id, this.#withRelated(tree));
    const taken = new Set([...this.members.values()].flatMap((ids) => [...ids]));
    const rest = nodes.filter(({ id }) => !taken.has(id));
    if (rest.length > 0) this.members.set("rest", this.#withRelated(rest));
  }

  parentOf(id: string): string | undefined {
    return this.#parents.get(id);
  }

  rootOf(id: string): string {
    const parent = this.#parents.get(id);
    return parent === undefined ? id : this.rootOf(parent);
  }

  edgesFrom(id: string): readonly ObjectEdge[] {
    return this.#outOf.get(id) ?? [];
  }

  #isInTree(id: string): boolean {
    const node = this.#graph.nodes.get(id);
    return node !== undefined && isInTree(node);
  }

  #isRelevant({ id, kind, role, subject, note, summary }: ObjectNode): boolean {
    if (API_SERVICE.test(subject)) return false;
    if (this.#into.has(id) || this.#outOf.has(id) || summary?.key === "release") return true;
    // Show the user's unreferenced ConfigMaps and Secrets, so that they can be selected.
    if (role === "config") return note === "yours" && kind !== "ServiceAccount";
    const isCustom = /^[^/]*\./.test(subject);
    return role === "owner" ? isCustom || STANDS_ALONE.test(kind) : kind !== "Endpoints";
  }

  #workloadOf(node: ObjectNode): string {
    const { kind, name, role } = this.#graph.nodes.get(this.rootOf(node.id)) ?? node;
    return role === "pod" ? kind : `${kind}/${name}`;
  }

  #withRelated(nodes: readonly ObjectNode[]): ReadonlySet<string> {
    const ids = new Set(nodes.map(({ id }) => id));
    for (const id of ids)
      for (const { from } of this.#into.get(id) ?? []) if (!this.#isInTree(from)) ids.add(from);
    for (const id of ids) {
      for (const { to, type } of this.edgesFrom(id)) {
        // The other Services of an Ingress belong to other workloads.
        const isOthers = this.#isInTree(to) || (type === "routes" && this.#outOf.has(to));
        if (!isOthers) ids.add(to);
      }
    }
    return ids;
  }
}
