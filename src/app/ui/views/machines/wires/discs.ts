/**
 * Places the numbered discs of a step, each as near to its arrow or component as it can be without covering a label.
 */
import { expandRect, onCard, overlap, rect, type Point, type Rect } from "../../shared/kit/geometry";
import { textScaleOf } from "../layout/card-plans";
import type { StageGeometry } from "./routes";

/** The radius of a numbered disc. */
export const discRadius = ({ detail }: StageGeometry): number => 10 * textScaleOf(detail);

export interface Hop {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

/** The space at the sides of a head, which has no text. */
const HEAD_PADDING = 6;

/** The boxes with text or icons on the map, by name. */
export function labelsOf({ hosts, plans, pods, shown, groupOf }: StageGeometry): ReadonlyMap<string, Rect> {
  const labels = new Map(shown.map((service) => [service.id, service.rect]));
  for (const [id, card] of hosts) {
    const plan = plans.get(id);
    if (!plan && !groupOf.has(id)) labels.set(id, card);
    if (!plan) continue;
    const { head, corner, parts, rules, notice } = plan;
    const heads = [head, corner].map((box) => box && box.w > 0 && expandRect(box, -HEAD_PADDING, -1, -1));
    for (const [name, box] of [
      ["head", heads[0]],
      ["corner", heads[1]],
      ["rules", rules],
      ["notice", notice],
      ...[...parts].filter(([part]) => !plan.covered?.includes(part)),
      ...(pods.get(id) ?? []),
    ] as const)
      if (box) labels.set(`${id}/${name}`, onCard(card, box));
  }
  return labels;
}

export const discRect = ({ x, y }: Pick<Hop, "x" | "y">, radius: number): Rect =>
  rect(x - radius, y - radius, 2 * radius, 2 * radius);

/** The search for a free place goes this far from the preferred one, in steps of this size. */
const SEARCH = { reach: 84, step: 3 };
let offsets: readonly Point[] | undefined;

function searchOffsets(): readonly Point[] {
  const steps = Array.from(
    { length: (2 * SEARCH.reach) / SEARCH.step + 1 },
    (_, at) => at * SEARCH.step - SEARCH.reach,
  );
  return steps
    .flatMap((x) => steps.map((y): Point => [x, y]))
    .toSorted((a, b) => Math.hypot(...a) - Math.hypot(...b));
}

/** The width that a disc keeps free for an arrow, on each side of it. */
const ARROW_CLEARANCE = 2;
/** Beyond this distance from its preferred place, a disc may cover an arrow. */
const MAX_DETOUR = 24;

const segmentsOf = (points: readonly Point[]): Rect[] =>
  points.slice(1).map(([x, y], at) => {
    const [x0, y0] = points[at] ?? [x, y];
    const box = rect(Math.min(x, x0), Math.min(y, y0), Math.abs(x - x0), Math.abs(y - y0));
    return expandRect(box, ARROW_CLEARANCE, ARROW_CLEARANCE, ARROW_CLEARANCE);
  });

/** Moves each disc from its preferred place to the nearest free one. */
export function placeDiscs(
  layout: StageGeometry,
  wanted: readonly Hop[],
  arrows: readonly (readonly Point[])[],
): Hop[] {
  const taken = [...labelsOf(layout).values()];
  const radius = discRadius(layout);
  const lines = arrows.flatMap(segmentsOf);
  return wanted.map((hop) => {
    const reach = expandRect(discRect(hop, radius), SEARCH.reach, SEARCH.reach, SEARCH.reach);
    const [labels, near] = [taken, lines].map((boxes) => boxes.filter((box) => overlap(box, reach)));
    const moved = ([dx, dy]: Point): Hop => ({ ...hop, x: hop.x + dx, y: hop.y + dy });
    const avoids = (offset: Point, boxes: readonly Rect[] = []): boolean => {
      const disc = discRect(moved(offset), radius);
      return disc.x >= 0 && disc.y >= 0 && !boxes.some((box) => overlap(box, disc));
    };
    const offset =
      (offsets ??= searchOffsets()).find(
        (one) => Math.hypot(...one) <= MAX_DETOUR && avoids(one, labels) && avoids(one, near),
      ) ?? offsets.find((one) => avoids(one, labels));
    const placed = moved(offset ?? [0, 0]);
    taken.push(discRect(placed, radius));
    return placed;
  });
}
