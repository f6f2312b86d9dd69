/** Adds the addresses that a drawn EndpointSlice is about: its own, its Service's, and those of its pods. */
import { at, textIn, textsIn } from "../../shared/data/record";
import { listAt } from "./references";
import type { StoredObjects } from "./stored";
import type { Card, ObjectEdge } from "./types";

function addressesOf(stored: StoredObjects, { role, subject }: Card): readonly string[] {
  const object = stored.get(subject);
  if (role === "pod") return [textIn(at(object, "status"), "podIP")].filter(Boolean);
  if (role === "service")
    return [textIn(at(object, "spec"), "clusterIP")].filter((ip) => ip && ip !== "None");
  return listAt(object, "endpoints")
    .filter((endpoint) => at(endpoint, "conditions.ready") !== false)
    .flatMap((endpoint) => textsIn(endpoint["addresses"]).slice(0, 1));
}

export function withAddresses(
  stored: StoredObjects,
  cards: readonly Card[],
  edges: readonly ObjectEdge[],
): readonly Card[] {
  const slices = new Set(cards.flatMap(({ id, role }) => (role === "slice" ? id : [])));
  const joined = new Set(
    edges.flatMap(({ from, to }) => (slices.has(from) || slices.has(to) ? [from, to] : [])),
  );
  return cards.map((card) =>
    joined.has(card.id) && !card.folded ? { ...card, addresses: addressesOf(stored, card) } : card,
  );
}
