/** Removes the kinds that a slide or an address hides from a graph. */
import type { HiddenKind } from "../../shared/contracts/views";
import type { ObjectEdge, ObjectGraph, ObjectNode } from "./types";

export const isHidden = (kind: string, hiddenKinds: readonly HiddenKind[]): boolean =>
  hiddenKinds.some((hidden) => hidden === kind.toLowerCase());

const kindOf = ({ kind, summary }: ObjectNode): string => (summary?.key === "release" ? "Secret" : kind);

/** The owner of a hidden object takes over its edges to pods: a Service those of its EndpointSlices. */
export function withoutKinds(graph: ObjectGraph, hiddenKinds: readonly HiddenKind[]): ObjectGraph {
  if (hiddenKinds.length === 0) return graph;
  const outOf = Map.groupBy(graph.edges, ({ from }) => from);
  const into = Map.groupBy(graph.edges, ({ to }) => to);
  const all = [...graph.nodes.values()];
  const hidden = new Set(all.filter((node) => isHidden(kindOf(node), hiddenKinds)).map(({ id }) => id));
  // These mean nothing without the hidden object.
  const isAccessory = ({ id, role, kind, note, missing }: ObjectNode): boolean =>
    role === "slice" || kind === "ControllerRevision" || (!outOf.has(id) && (note === "old" || !!missing));
  for (const node of all)
    if (isAccessory(node) && into.get(node.id)?.every(({ from }) => hidden.has(from))) hidden.add(node.id);
  const edges = graph.edges.flatMap((edge): readonly ObjectEdge[] => {
    if (hidden.has(edge.from)) return [];
    if (!hidden.has(edge.to)) return [edge];
    if (edge.type !== "owns") return [];
    return (outOf.get(edge.to) ?? [])
      .filter(({ type, to }) => (type === "owns" || type === "lists") && !hidden.has(to))
      .map((next) => ({ ...next, from: edge.from }));
  });
  return { nodes: new Map([...graph.nodes].filter(([id]) => !hidden.has(id))), edges };
}
