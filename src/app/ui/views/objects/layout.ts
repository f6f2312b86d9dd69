/**
 * Lays out the object graph. Owners and pods form stacked trees, and other cards go beside their related objects. A
 * card keeps its previous position unless one above needs the space.
 */
import type { Card, ObjectsView } from "../../../../scene/objects/types";
import { GAP, heightOf, type Density } from "./card-height";
import { LINE } from "./chip-rows";
import { columnOf, columnsOf, type Column, type Columns, type Drawn } from "./columns";

export interface Place extends Column {
  readonly y: number;
  readonly h: number;
  /** Top of the band occupied by the card and everything that it owns. */
  readonly top: number;
}

export interface Layout {
  /** The position of each card, in tab order. */
  readonly places: ReadonlyMap<string, Place>;
  readonly columns: Columns;
  readonly height: number;
}

type Graph = Drawn & Pick<ObjectsView, "edges">;

/** Maximum vertical distance from its related objects at which a card keeps its position. */
const MAX_DRIFT = 300;

const isInTree = ({ role, missing }: Card): boolean =>
  role === "pod" ? missing?.key !== "no-object" : role === "owner" || role === "set" || role === "rule";

type Children = ReadonlyMap<string | undefined, readonly Card[]>;

function childrenOf(cards: readonly Card[]): Children {
  const tree = cards.filter(isInTree);
  const ids = new Set<string | undefined>(tree.map(({ id }) => id));
  return Map.groupBy(tree, ({ parent }) => (ids.has(parent) ? parent : undefined));
}

function depthBelow(children: Children, id?: string): number {
  const owners = (children.get(id) ?? []).filter(({ role }) => role === "owner" || role === "set");
  return Math.max(0, ...owners.map((card) => 1 + depthBelow(children, card.id)));
}

export const columnsFor = (graph: Drawn, width: number): Columns =>
  columnsOf(graph, depthBelow(childrenOf(graph.cards)), width);

class CardPlacer {
  readonly places = new Map<string, Place>();
  readonly columns: Columns;
  readonly #children: Children;
  readonly #before: ReadonlyMap<string, Place> | undefined;
  readonly #density: Density;

  constructor(graph: Graph, width: number, density: Density, before?: Layout) {
    this.#children = childrenOf(graph.cards);
    this.columns = columnsFor(graph, width);
    this.#before = before?.columns.owners.length === this.columns.owners.length ? before.places : undefined;
    this.#density = density;
    this.#stack(this.#children.get(undefined) ?? [], 0, GAP);
    this.#placeRelatedCards(graph);
  }

  /** A card's previous top coordinate. Returns Infinity for new cards and for piles, which can fill any gap. */
  #previousTop({ id, folded }: Card): number {
    const own = folded?.as === "pile" ? undefined : this.#before?.get(id)?.top;
    return own ?? Math.min(...(this.#children.get(id) ?? []).map((child) => this.#previousTop(child)));
  }

  /**
   * Stacks cards vertically. A new card takes the first gap that fits.
   * @returns the next free y coordinate
   */
  #stack(cards: readonly Card[], depth: number, top: number): number {
    const all = cards.map((card) => ({ card, was: this.#previousTop(card) }));
    const known = all.filter(({ was }) => was < Infinity).sort((a, b) => a.was - b.was);
    const fresh = all.filter(({ was }) => was === Infinity).map(({ card }) => card);
    fresh.sort((a, b) => Number(a.folded?.as === "pile") - Number(b.folded?.as === "pile"));
    let next = top;
    for (const { card, was } of known) {
      while (fresh[0] !== undefined && next < was) {
        const end = this.#placeTree(fresh[0], depth, next);
        if (end > was) break;
        next = end;
        fresh.shift();
      }
      next = this.#placeTree(card, depth, Math.max(next, was));
    }
    for (const card of fresh) next = this.#placeTree(card, depth, next);
    return next;
  }

  #placeTree(card: Card, depth: number, top: number): number {
    const column = columnOf(this.columns, card, depth);
    const h = heightOf(card, column.w, this.#density);
    const children = this.#children.get(card.id) ?? [];
    const isBelow = (child: Card): boolean => columnOf(this.columns, child, depth + 1).x <= column.x;
    const [beside, below] = [children.filter((child) => !isBelow(child)), children.filter(isBelow)];
    this.places.set(card.id, { ...column, y: top, h, top });
    // Align a single pod with its owner.
    const isInset = beside[0]?.role === "pod" && !beside[0].folded && this.#density === "full";
    const inset = isInset ? LINE / 2 : 0;
    const end = this.#stack(beside, depth + 1, top + inset);
    const middles = beside.flatMap(({ id, folded }) => (folded?.as === "pile" ? [] : this.#middleOf(id)));
    const level = middles.length === 0 ? top : (Math.min(...middles) + Math.max(...middles) - h) / 2;
    const was = card.folded?.as === "pile" ? undefined : this.#before?.get(card.id);
    const y = Math.max(top, was ? was.y + top - was.top : level);
    this.places.set(card.id, { ...column, y, h, top });
    const next = y + h + (this.#density !== "full" && card.role === "pod" ? GAP / 2 : GAP);
    const hasOnlyRules = below.every(({ role }) => role === "rule");
    return Math.max(end, this.#stack(below, depth + 1, hasOnlyRules ? next : Math.max(next, end)));
  }

  #middleOf(id: string): number[] {
    const place = this.places.get(id);
    return place ? [place.y + place.h / 2] : [];
  }

  /** Places the cards outside the trees, outwards from the pods. Claims go first, then previously placed cards. */
  #placeRelatedCards({ cards, edges }: Graph): void {
    // Align a Service with its EndpointSlice, not with a pod that the slice does not list yet.
    const listing = new Set(edges.flatMap(({ from, type }) => (type === "lists" ? from : [])));
    const served = new Set(edges.flatMap(({ from, to }) => (listing.has(to) ? from : [])));
    const ties = edges.filter(({ from, type }) => type !== "selects" || !served.has(from));
    const ends = ties.flatMap(({ from, to }) => [
      { from, to },
      { from: to, to: from },
    ]);
    const neighbours = Map.groupBy(ends, ({ from }) => from);
    const levels = ({ id }: Card): number[] =>
      (neighbours.get(id) ?? []).flatMap(({ to }) => this.#middleOf(to));
    const rank = ({ id, role }: Card): number =>
      role === "claim" ? 0 : this.#before?.has(id) ? 1 : role === "slice" ? 2 : 3;
    const hasMoved = ({ to }: { readonly to: string }): boolean => {
      const [was, now] = [this.#before?.get(to), this.places.get(to)];
      return was !== undefined && now !== undefined && was.y !== now.y;
    };
    // Keep the edge to a selector without matching pods clear, so that it does not seem to start at another card.
    const lanes = cards.flatMap(({ id, missing }) => (missing?.key === "no-pod" ? this.#middleOf(id) : []));
    const waiting = cards.filter((card) => !isInTree(card)).sort((a, b) => rank(a) - rank(b));
    while (waiting.length > 0) {
      const [card] = waiting.splice(
        Math.max(
          0,
          waiting.findIndex((one) => levels(one).length > 0),
        ),
        1,
      );
      if (card === undefined) continue;
      const follows = card.role === "claim" || neighbours.get(card.id)?.some(hasMoved);
      const crosses = ["slice", "claim", "config"].includes(card.role);
      this.#placeBeside(
        card,
        levels(card),
        follows ? undefined : this.#before?.get(card.id)?.y,
        crosses ? lanes : [],
      );
    }
  }

  #placeBeside(
    card: Card,
    levels: readonly number[],
    was: number | undefined,
    lanes: readonly number[],
  ): void {
    const column = columnOf(this.columns, card, 0);
    const h = heightOf(card, column.w, this.#density);
    const level = levels.length === 0 ? undefined : (Math.min(...levels) + Math.max(...levels) - h) / 2;
    const stays = was !== undefined && Math.abs(was - (level ?? was)) < MAX_DRIFT;
    const wanted = Math.max(GAP, stays ? was : (level ?? bottomOf(this.places)));
    const others = [
      ...[...this.places.values()].filter(({ x }) => x === column.x),
      ...lanes.map((y) => ({ y, h: 0 })),
    ];
    const isFree = (y: number): boolean =>
      y >= GAP && others.every((one) => y >= one.y + one.h + GAP || y + h + GAP <= one.y);
    const tried = [wanted, ...others.flatMap((one) => [one.y + one.h + GAP, one.y - h - GAP])];
    const y = tried.sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted)).find(isFree) ?? wanted;
    this.places.set(card.id, { ...column, y, h, top: y });
  }
}

export const bottomOf = (places: ReadonlyMap<string, Place>): number =>
  Math.max(0, ...[...places.values()].map(({ y, h }) => y + h)) + GAP;

export function layoutOf(graph: Graph, width: number, density: Density, before?: Layout): Layout {
  const { places, columns } = new CardPlacer(graph, width, density, before);
  return { places, columns, height: bottomOf(places) };
}
