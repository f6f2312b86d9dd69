/** Arranges the displayed namespaces side by side or stacked, and the sections within each. The unit is 1/16 em. */
import type { Card, ObjectsView } from "../../../../scene/objects/types";
import { namespacesOf } from "../../../../shared/contracts/views";
import { centreY, type Rect } from "../shared/kit/geometry";
import { GAP, type Density } from "./card-height";
import { MARGIN, NARROW_WIDTH } from "./columns";
import { columnsFor, layoutOf, type Layout } from "./layout";
import {
  COLUMN_WIDTH,
  isPermission,
  limitsLayout,
  permissionsLayout,
  PERMISSIONS_WIDTH,
  type SectionLayout,
} from "./section-layouts";

export type Drawing = Pick<ObjectsView, "namespace" | "cards" | "edges" | "hiddenKinds">;

export interface PlacedCard extends Rect {
  readonly density: Density;
  /** The width between its section's columns. */
  readonly gap: number;
  /** True if edges within its column run along the left side. */
  readonly isLeftOfPods: boolean;
}

export interface Heading extends Rect {
  readonly key: "owning" | "finding" | "permissions" | "limits";
}

export interface BoardOptions {
  /** The number of namespaces side by side. */
  readonly across: number;
  readonly density: Density;
  readonly hasHeadings: boolean;
  readonly isUpright: boolean;
}

export interface Board {
  readonly h: number;
  /** In tab order. */
  readonly places: ReadonlyMap<string, PlacedCard>;
  readonly headings: readonly Heading[];
  /** One for each namespace, if there are several. */
  readonly frames: readonly (Rect & { readonly namespace: string; readonly isEmpty: boolean })[];
  /** By namespace, the layout of its workloads. */
  readonly layouts: ReadonlyMap<string, Layout>;
}

const HEADING_HEIGHT = 30;
const EMPTY_HEIGHT = 56;
/** Before the font grows, edges get this much more space between two columns. */
const EXTRA_GAP = 12;

type Parts = Readonly<Record<"workloads" | "permissions" | "limits", readonly Card[]>>;

function partsOf({ cards }: Drawing, namespace: string): Parts {
  const own = cards.filter(({ area = namespace }) => area === namespace);
  return {
    workloads: own.filter((card) => !isPermission(card) && card.role !== "limit"),
    permissions: own.filter(isPermission),
    limits: own.filter(({ role }) => role === "limit"),
  };
}

/** The width of a namespace on an upright screen, with its columns merged, and with a column for each role. */
export function widthsOf(drawing: Drawing): Readonly<Record<"upright" | "min" | "max", number>> {
  let [upright, min, max] = [COLUMN_WIDTH, COLUMN_WIDTH, COLUMN_WIDTH];
  for (const namespace of namespacesOf(drawing.namespace)) {
    const { workloads: cards, permissions } = partsOf(drawing, namespace);
    const { minWidth, owners, finders } = columnsFor({ ...drawing, cards }, Infinity);
    const hasRows = permissions.some(({ role }) => role !== "subject");
    const mergedFor = (width: number): number =>
      Math.min(NARROW_WIDTH, columnsFor({ ...drawing, cards }, width).minWidth);
    [upright, min] = [Math.max(upright, mergedFor(0)), Math.max(min, mergedFor(NARROW_WIDTH))];
    max = Math.max(
      max,
      minWidth + (owners.length + finders.length) * EXTRA_GAP,
      hasRows ? PERMISSIONS_WIDTH : 0,
    );
  }
  return { upright, min, max };
}

/** @param before the previous board, whose cards keep their places */
export function boardOf(drawing: Drawing, total: number, options: BoardOptions, before?: Board): Board {
  const { across, density, hasHeadings, isUpright } = options;
  const names = namespacesOf(drawing.namespace);
  const isFramed = names.length > 1;
  const width = (total + GAP) / across - GAP;
  const [places, layouts] = [new Map<string, PlacedCard>(), new Map<string, Layout>()];
  const headings: Heading[] = [];
  let next = -GAP;
  const frames = names.map((namespace, index) => {
    const { workloads, permissions, limits } = partsOf(drawing, namespace);
    const [x, y] = across > 1 ? [index * (width + GAP), 0] : [0, next + GAP];
    const isEmpty = workloads.length + permissions.length + limits.length === 0;
    next = y + (isFramed ? HEADING_HEIGHT : 0) + (isEmpty ? EMPTY_HEIGHT : 0);
    const addHeading = (key: Heading["key"], left: number, right: number): void =>
      void headings.push({ key, x: x + left, y: next, w: right - left, h: HEADING_HEIGHT });
    const add = ({ places: own, gap, height }: SectionLayout, podsX: number, isTitled: boolean): void => {
      if (isTitled) next += HEADING_HEIGHT;
      for (const [id, { top: _top, ...one }] of own)
        places.set(id, { ...one, x: x + one.x, y: next + one.y, density, gap, isLeftOfPods: one.x <= podsX });
      next += height;
    };
    if (workloads.length > 0) {
      const layout = layoutOf(
        { ...drawing, cards: workloads },
        width,
        density,
        before?.layouts.get(namespace),
      );
      const { owners, pods, finders, gap } = layout.columns;
      const [isTitled, right] = [hasHeadings && !isFramed, Math.min(width, ...finders.map((one) => one.x))];
      if (isTitled && owners[0]) addHeading("owning", owners[0].x, right);
      if (isTitled && finders[0]) addHeading("finding", right, width);
      layouts.set(namespace, layout);
      add({ ...layout, gap }, pods.x, isTitled);
    }
    for (const [key, section] of [
      ["permissions", permissionsLayout(permissions, drawing.edges, width, isUpright)],
      ["limits", limitsLayout(limits, width)],
    ] as const) {
      if (section.places.size === 0) continue;
      if (hasHeadings) addHeading(key, MARGIN, width);
      add(section, 0, hasHeadings);
    }
    return { namespace, isEmpty, x, y, w: width, h: next - y };
  });
  const h = Math.max(0, ...frames.map((frame) => frame.y + frame.h));
  const drawn = isFramed ? frames.map((frame) => (across > 1 ? { ...frame, h } : frame)) : [];
  return { places, headings, layouts, h, frames: drawn };
}

/** The part of the height that spacing stretches: from the first card's center to the last one's, or all frames. */
export function stretchOf({ places, frames, headings, h }: Board): {
  readonly from: number;
  readonly length: number;
} {
  const centers = frames.length > 0 ? [0, h] : [...places.values(), ...headings].map(centreY);
  const from = Math.min(...centers);
  return { from, length: Math.max(...centers) - from };
}

/** Multiplies the vertical distances between the cards' centers. */
export function withSpacing(board: Board, spacing: number): Board {
  if (spacing === 1) return board;
  const { from, length } = stretchOf(board);
  const moved = <T extends Rect>(box: T): T => ({ ...box, y: box.y + (centreY(box) - from) * (spacing - 1) });
  return {
    ...board,
    h: board.h + length * (spacing - 1),
    places: new Map([...board.places].map(([id, card]) => [id, moved(card)])),
    headings: board.headings.map(moved),
    frames: board.frames.map((frame) => ({ ...frame, y: frame.y * spacing, h: frame.h * spacing })),
  };
}
