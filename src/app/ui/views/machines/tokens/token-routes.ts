/** The lines along which tokens travel. */
import type { Leg } from "../../../../../shared/contracts/flights";
import { afterFirst, firstPart } from "../../../../../shared/text/path";
import { centreX, centreY, type Point, type Rect } from "../../shared/kit/geometry";
import { cardOf } from "../layout/lanes";
import { processRect } from "../layout/layout";
import { cornersOf } from "../wires/causal-path";
import type { Router, StageGeometry } from "../wires/routes";

/** A label would hide a shorter line, and both of its ends. */
const MIN_LABELLED_LENGTH = 110;
/** The distance of an arc from its boxes: above them, or beside two that are stacked. */
const ARC = { above: 14, beside: 70, steps: 10 };

function arc(from: Rect, to: Rect): Point[] {
  const [x0, y0, x1, y1] = [centreX(from), centreY(from), centreX(to), centreY(to)];
  const isStacked = Math.abs(x1 - x0) < Math.abs(y1 - y0);
  const rise = (y0 + y1) / 2 - Math.min(from.y, to.y) + ARC.above;
  return Array.from({ length: ARC.steps + 1 }, (_, step): Point => {
    const share = step / ARC.steps;
    const bulge = 4 * share * (1 - share);
    const [x, y] = [x0 + (x1 - x0) * share, y0 + (y1 - y0) * share];
    return isStacked ? [x + ARC.beside * bulge, y] : [x, y - rise * bulge];
  });
}

/** Empty if the leg has no line, as between two parts that are not drawn. */
export function tokenRoute(
  layout: StageGeometry,
  route: Router,
  { from, to }: Leg,
  hasLabel: boolean,
): Point[] {
  const way = route(from, to, []);
  const [sender, receiver] = [from, to].map((id) => processRect(layout, firstPart(id), afterFirst(id)));
  const isLocal = cardOf(layout, firstPart(from)) === cardOf(layout, firstPart(to));
  if (way && hasLabel && isLocal && sender && receiver && way.length < MIN_LABELLED_LENGTH)
    return arc(sender, receiver);
  const corners = cornersOf(way);
  return corners.length > 1 ? corners : [];
}
