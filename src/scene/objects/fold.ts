/** Folds objects into cards: large pod groups become squares, old revisions a pile, and duplicate edges are merged. */
import type { Card, ObjectEdge, ObjectNode } from "./types";
import type { Workloads } from "./workloads";

const MAX_NAMED_PODS = 8;
/** On a slide, nobody opens a pile, so this many ReplicaSets without pods keep their cards. */
const MAX_NAMED_OLD_SETS = 2;
/** The maximum number of pod squares across all owners. */
const MAX_SQUARES = 600;

export interface Folded {
  readonly cards: readonly Card[];
  readonly edges: readonly ObjectEdge[];
  /** The card of each pod that is in a group of squares, by its UID. */
  readonly groups: ReadonlyMap<string, Card>;
}

function isRetired({ id, kind, note, summary }: ObjectNode, workloads: Workloads): boolean {
  if (workloads.parentOf(id) === undefined || workloads.edgesFrom(id).length > 0) return false;
  return kind === "ControllerRevision" || (note === "old" && summary?.key === "keeps" && summary.want === 0);
}

/** Truncates to `max` pods, preferring those that are not Running. */
function firstOf(pods: readonly ObjectNode[], max: number): readonly ObjectNode[] {
  if (pods.length <= max) return pods;
  const rank = ({ summary }: ObjectNode): number =>
    Number(summary?.key === "text" && summary.text.startsWith("Running"));
  return pods.toSorted((a, b) => rank(a) - rank(b)).slice(0, max);
}

/** The card of each object, by the object's id. */
function cardsOf(nodes: readonly ObjectNode[], workloads: Workloads, isOnSlide: boolean): Map<string, Card> {
  const cards = new Map<string, Card>(
    nodes.map((node) => [node.id, { ...node, parent: workloads.parentOf(node.id) }]),
  );
  const gather = (as: "squares" | "pile", all: readonly ObjectNode[], minCount: number): void => {
    for (const [parent, group] of Map.groupBy(all, ({ id }) => workloads.parentOf(id))) {
      const [first] = group;
      if (first === undefined || group.length < minCount) continue;
      const members = firstOf(group, Math.ceil((MAX_SQUARES * group.length) / all.length));
      const names = { kind: first.kind, name: "", shortName: "", subject: "", apiVersion: "", mark: "" };
      const folded = { as, count: group.length, members };
      const card: Card = { id: `${as}/${parent ?? ""}`, ...names, role: first.role, parent, folded };
      for (const { id } of group) cards.set(id, card);
    }
  };
  gather(
    "squares",
    nodes.filter(({ role, missing }) => role === "pod" && !missing),
    MAX_NAMED_PODS + 1,
  );
  const retired = nodes.filter((node) => isRetired(node, workloads));
  const sets = retired.filter(({ kind }) => kind === "ReplicaSet");
  const named = isOnSlide && sets.length <= MAX_NAMED_OLD_SETS ? sets : [];
  gather(
    "pile",
    retired.filter((node) => !named.includes(node)),
    1,
  );
  return cards;
}

/** A Service reaches pods through its EndpointSlices. It keeps a direct edge only to pods that no slice lists. */
function serviceEdges(
  edges: readonly ObjectEdge[],
  workloads: Workloads,
  cards: ReadonlyMap<string, Card>,
): ObjectEdge[] {
  const slices = edges
    .filter(({ type, to }) => type === "owns" && cards.get(to)?.role === "slice")
    .map(({ to }) => to);
  // If the slices are hidden, the Service has their edges.
  const lists = [...edges, ...slices.flatMap((id) => workloads.edgesFrom(id))];
  const listed = new Set(lists.filter(({ type }) => type === "lists").map(({ to }) => cards.get(to)));
  return edges.flatMap((edge): ObjectEdge[] => {
    const card = cards.get(edge.to);
    if (edge.type !== "selects" || card?.missing) return [edge];
    // A pod that no slice lists gets no traffic.
    return listed.has(card) ? [] : [{ ...edge, state: "unready" }];
  });
}

/** A disruption budget that selects all pods of a workload points at the workload instead. */
function ruleEdges(
  edges: readonly ObjectEdge[],
  workloads: Workloads,
  nodes: readonly ObjectNode[],
): ObjectEdge[] {
  const selected = new Set(edges.map(({ to }) => to));
  const others = nodes.filter(({ id, role }) => role === "pod" && !selected.has(id));
  const partly = new Set(others.map(({ id }) => workloads.rootOf(id)));
  return edges.map((edge) => {
    const root = workloads.rootOf(edge.to);
    return edge.type === "selects" && !partly.has(root) ? { ...edge, to: root } : edge;
  });
}

export function fold(nodes: readonly ObjectNode[], workloads: Workloads, isOnSlide: boolean): Folded {
  const cards = cardsOf(nodes, workloads, isOnSlide);
  const edges = new Map<string, ObjectEdge>();
  for (const node of nodes) {
    let own = workloads.edgesFrom(node.id);
    if (node.role === "service") own = serviceEdges(own, workloads, cards);
    if (node.role === "rule") own = ruleEdges(own, workloads, nodes);
    for (const edge of own) {
      const [from, to] = [cards.get(edge.from), cards.get(edge.to)];
      if (from === undefined || to === undefined) continue;
      const key = `${from.id} ${edge.type} ${to.id}`;
      // An edge to folded pods carries traffic while any of them is ready.
      if (!edges.has(key) || edge.state === undefined) edges.set(key, { ...edge, from: from.id, to: to.id });
      if (from.role === "rule" && to.role === "owner")
        cards.set(from.id, { ...from, parent: from.parent ?? to.id });
    }
  }
  const groups = new Map([...cards].filter(([, { folded }]) => folded?.as === "squares"));
  return { cards: [...new Set(cards.values())], edges: [...edges.values()], groups };
}
