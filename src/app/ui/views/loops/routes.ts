/** The wires between the API server and the other parts, and the arrows of a step along them. */
import { afterFirst } from "../../../../shared/text/path";
import { bottom, centreX, centreY, line, right, type Point, type Rect } from "../shared/kit/geometry";
import { hasPart, USER, type LoopsLayout } from "./layout";

export interface Arrow {
  readonly points: readonly Point[];
  /** The label's position, and the part of the label that is there. */
  readonly label: Point;
  readonly anchor: "start" | "middle" | "end";
  /** False if only the number fits. */
  readonly hasWord: boolean;
}

/** The width of a label with its word, in em. */
const LABEL_WIDTH = 4;
/** The distance of the watch and the write from their wire, in em: beside the API server, and below it. */
const OFFSET = { beside: 0.32, below: 0.45 };

const withoutRepeats = (points: readonly Point[]): Point[] =>
  points.filter(([x, y], at) => x !== points[at - 1]?.[0] || y !== points[at - 1]?.[1]);

const stemOf = ({ shape, hub, font }: LoopsLayout): Point => [
  Math.round(shape === "stacked" ? hub.x + font * 0.7 : centreX(hub)),
  bottom(hub),
];

/** The wire to the top of a box below the control plane. */
export function wireBelow(layout: LoopsLayout, box: Rect): Point[] {
  const { controlPlane, font, shape } = layout;
  const stem = stemOf(layout);
  const isSlide = layout.variant === "slide";
  const reach = Math.min(box.w / 2 - font, isSlide ? 4 * font : Infinity);
  const isAbove = (isSlide || shape !== "stacked") && Math.abs(stem[0] - centreX(box)) < reach;
  const drop = shape === "wide" ? (isSlide ? 0.75 : 0.55) : isSlide ? 0.45 : 0.1;
  const bus = bottom(controlPlane) + Math.round(font * drop);
  return isAbove ? line(stem, box.y) : line(stem, bus, Math.round(centreX(box)), box.y);
}

/** The wire to a box of the control plane. It ends at the card that contains the box. */
export function wireBeside(layout: LoopsLayout, box: Rect): Point[] {
  const y = Math.round(centreY(box));
  if (layout.shape === "stacked" && box.y > layout.hub.y) return line(stemOf(layout), y, box.x);
  return [
    [right(layout.hub), y],
    [box.x, y],
  ];
}

/** The wire from the API server to an actor; empty if that is not drawn. */
export function wireTo(layout: LoopsLayout, actor: string): Point[] {
  const box = layout.boxes.get(actor);
  if (!box || !hasPart(layout, "kube-apiserver")) return [];
  const card = actor === USER ? box : layout.workers.get(afterFirst(actor))?.box;
  return card && card.y > bottom(layout.controlPlane) ? wireBelow(layout, card) : wireBeside(layout, box);
}

/** Moves an axis-aligned polyline to its right-hand side, or to the left if `by` is negative. */
function parallel(wire: readonly Point[], by: number): Point[] {
  const points = withoutRepeats(wire);
  return points.map(([x, y], at): Point => {
    const [[x0, y0], [x1, y1]] = [points[at - 1] ?? [x, y], points[at + 1] ?? [x, y]];
    return [x - Math.sign(y1 - y0) * by, y + Math.sign(x1 - x0) * by];
  });
}

/** An actor's watch, which leads to it, and its write, which leads back. A single arrow lies on the wire. */
export function arrowsOf(
  layout: LoopsLayout,
  actor: string,
  isPair = true,
): Record<"watch" | "write", Arrow> | undefined {
  const { font, shape, hub } = layout;
  const wire = wireTo(layout, actor);
  const [from, to] = [wire[0], wire.at(-1)];
  if (!from || !to) return undefined;
  const isBelow = to[1] > bottom(layout.controlPlane);
  // Going down, the watch is on the left, so that the labels read in order.
  const offset =
    isBelow && shape !== "stacked"
      ? -OFFSET[shape === "wide" && layout.variant !== "slide" ? "below" : "beside"]
      : OFFSET.beside;
  const arrow = (side: 1 | -1): Arrow => {
    const along = parallel(wire, isPair ? side * Math.round(offset * font) : 0);
    const points = side < 0 ? along : along.toReversed();
    if (from[1] === to[1]) {
      const end = shape === "stacked" ? to[0] : (layout.manager?.x ?? to[0]);
      const label: Point = [(from[0] + end) / 2, to[1] + (isPair ? side * 1.25 : -0.95) * font];
      return { points, label, anchor: "middle", hasWord: end - from[0] >= LABEL_WIDTH * font };
    }
    if (shape === "stacked") {
      const label: Point = [hub.x + font * (side < 0 ? 2 : 7), bottom(hub) + font * 0.8];
      return { points, label, anchor: "start", hasWord: true };
    }
    const label: Point = [to[0] + side * font * (isPair ? 1.1 : 0.6), to[1] - font * 0.62];
    return { points, label, anchor: side < 0 ? "end" : "start", hasWord: isBelow && shape === "wide" };
  };
  return { watch: arrow(-1), write: arrow(1) };
}

/** From the API server to a record's row, or to the middle of etcd. */
export function storeArrow({ shape, font, hub, etcd }: LoopsLayout, row?: Rect): Arrow {
  if (shape === "stacked") {
    const x = Math.round(centreX(hub));
    const label: Point = [x + font * 0.7, (hub.y + bottom(etcd)) / 2];
    return { points: line([x, hub.y], bottom(etcd)), label, anchor: "start", hasWord: true };
  }
  const y = Math.round(centreY(row ?? etcd));
  return {
    points: [
      [hub.x, y],
      [right(row ?? etcd), y],
    ],
    label: [(hub.x + right(etcd)) / 2, y - font * 0.95],
    anchor: "middle",
    hasWord: hub.x - right(etcd) >= LABEL_WIDTH * font,
  };
}

/** From a loop down to the provider, around the loops below it. Stacked workers leave no way there. */
export function providerArrow(
  { provider, boxes, controlPlane, font, shape }: LoopsLayout,
  actor: string,
): Arrow | undefined {
  const box = boxes.get(actor);
  if (!box || !provider || shape === "stacked") return undefined;
  const isLowest = ![...boxes.values()].some(({ y }) => y > box.y && y < bottom(controlPlane));
  const x = Math.round(isLowest ? right(box) - 2 * font : right(box) + 0.3 * font);
  const y = Math.round(centreY(box));
  const points: Point[] = isLowest
    ? line([x, bottom(box)], provider.y)
    : [[right(box), y], ...line([x, y], provider.y)];
  const label: Point = [x - 0.6 * font, (bottom(controlPlane) + provider.y) / 2];
  return { points, label, anchor: "end", hasWord: true };
}
