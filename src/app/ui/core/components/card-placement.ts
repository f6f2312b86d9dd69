/** Places a floating card near its subject, clear of the highlighted elements. */

export type Box = Readonly<Record<"x" | "y" | "width" | "height", number>>;
type Point = readonly [x: number, y: number];

const GRID_STEPS = 48;
/** Distance to keep from a highlighted element, in pixels. */
const CLEARANCE = 36;

const centreOf = ({ x, y, width, height }: Box): Point => [x + width / 2, y + height / 2];

const nearestPoint = ({ x, y, width, height }: Box, to: Point): Point => [
  Math.max(x, Math.min(x + width, to[0])),
  Math.max(y, Math.min(y + height, to[1])),
];

export function overlap(a: Box, b: Box, clearance: number): number {
  const along = (axis: "x" | "y", size: "width" | "height"): number =>
    Math.max(
      0,
      Math.min(a[axis] + a[size], b[axis] + b[size] + clearance) - Math.max(a[axis], b[axis] - clearance),
    );
  return along("x", "width") * along("y", "height");
}

export function placeCard(
  { width, height }: Box,
  area: Box,
  anchor: Box,
  avoid: readonly Box[],
  clearance = CLEARANCE,
): Box {
  const [anchorX, anchorY] = centreOf(anchor);
  let best = { cost: Infinity, card: area };
  for (let column = 0; column <= GRID_STEPS; column++)
    for (let row = 0; row <= GRID_STEPS; row++) {
      const x = area.x + (Math.max(0, area.width - width) * column) / GRID_STEPS;
      const y = area.y + (Math.max(0, area.height - height) * row) / GRID_STEPS;
      const card = { x, y, width, height };
      const distance = Math.hypot(x + width / 2 - anchorX, y + height / 2 - anchorY);
      const cost = avoid.reduce((sum, box) => sum + overlap(card, box, clearance), distance);
      if (cost < best.cost) best = { cost, card };
    }
  return best.card;
}

/** The ends of the line between a card and its component. It passes below the step number at the side. */
export function connector(card: Box, anchor: Box): readonly [Point, Point] {
  const from = nearestPoint(card, [centreOf(anchor)[0], anchor.y + anchor.height - 3]);
  return [from, nearestPoint(anchor, from)];
}
