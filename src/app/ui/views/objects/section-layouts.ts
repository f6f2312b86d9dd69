/** Lays out the two sections below a namespace's workloads: permissions and limits. */
import type { Card, ObjectEdge } from "../../../../scene/objects/types";
import { GAP, heightOf } from "./card-height";
import { MARGIN, spread } from "./columns";
import { bottomOf, type Place } from "./layout";

export interface SectionLayout {
  readonly places: ReadonlyMap<string, Place>;
  readonly height: number;
  /** The width between columns. */
  readonly gap: number;
}

const PERMISSION_ROLES = ["subject", "binding", "rbac-role"];
const PERMISSION_WIDTHS = [150, 164, 196];
/** If there is space, a role gets this width, so that its verbs and resources share a line. */
const WIDE_ROLE = 300;
/** A binding stays near the top of a tall role, so that both are in view. */
const MAX_OFFSET = 70;
const STACKED_WIDTH = 240;
/** The least width of a section with one column. */
export const COLUMN_WIDTH = 340;
export const PERMISSIONS_WIDTH = spread(PERMISSION_WIDTHS, 0).minWidth;

export const isPermission = ({ role }: Card): boolean => PERMISSION_ROLES.includes(role);

/** Each binding starts a row, with those of its subjects and its role that no earlier row has. */
export function permissionsLayout(
  cards: readonly Card[],
  edges: readonly ObjectEdge[],
  width: number,
  isUpright: boolean,
): SectionLayout {
  const isStacked =
    isUpright || width < PERMISSIONS_WIDTH * 0.9 || cards.every(({ role }) => role === "subject");
  const widths = PERMISSION_WIDTHS.map((w, at) =>
    at === 2 ? Math.max(w, Math.min(WIDE_ROLE, w + width - PERMISSIONS_WIDTH)) : w,
  );
  const { all: columns, gap } = spread(isStacked ? [STACKED_WIDTH] : widths, width);
  const byId = new Map(cards.map((card) => [card.id, card]));
  const outOf = Map.groupBy(edges, ({ from }) => from);
  const places = new Map<string, Place>();
  const placeRow = (row: readonly Card[]): void => {
    const top = bottomOf(places);
    const stacks = columns.map((column, at) =>
      row
        .filter(({ id, role }) => (isStacked || role === PERMISSION_ROLES[at]) && !places.has(id))
        .sort((a, b) => PERMISSION_ROLES.indexOf(a.role) - PERMISSION_ROLES.indexOf(b.role))
        .map((card) => ({ id: card.id, ...column, h: heightOf(card, column.w, "full") })),
    );
    const heights = stacks.map((stack) => stack.reduce((sum, { h }) => sum + h + GAP, 0));
    for (const [at, stack] of stacks.entries()) {
      let y = top + Math.min(MAX_OFFSET, (Math.max(...heights) - (heights[at] ?? 0)) / 2);
      for (const { id, ...size } of stack) {
        places.set(id, { ...size, y, top: y });
        y += size.h + GAP;
      }
    }
  };
  for (const binding of cards.filter(({ role }) => role === "binding"))
    placeRow([binding, ...(outOf.get(binding.id) ?? []).flatMap(({ to }) => byId.get(to) ?? [])]);
  placeRow(cards);
  return { places, height: bottomOf(places), gap };
}

/** Fills as many columns as fit, always adding to the shortest. */
export function limitsLayout(cards: readonly Card[], width: number): SectionLayout {
  const available = width - 2 * MARGIN + GAP;
  const count = Math.max(1, Math.floor(available / COLUMN_WIDTH));
  const w = Math.floor(available / count) - GAP;
  const bottoms = Array.from({ length: count }, () => GAP);
  const places = new Map<string, Place>();
  for (const card of cards) {
    const y = Math.min(...bottoms);
    const at = bottoms.indexOf(y);
    const h = heightOf(card, w, "full");
    places.set(card.id, { x: MARGIN + at * (w + GAP), w, y, h, top: y });
    bottoms[at] = y + h + GAP;
  }
  return { places, height: bottomOf(places), gap: GAP };
}
