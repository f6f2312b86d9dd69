/** Routes the lines of a picture with traffic from outside: they fan out to the ports, and go on from there. */
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import {
  bottom,
  centreX,
  centreY,
  line,
  rect,
  right,
  type Point,
  type Rect,
} from "../../shared/kit/geometry";
import type { MeasuredArrow, Measurement } from "../../shared/kit/measured-arrows";
import { between } from "../../shared/kit/polyline";
import type { Leg } from "./call-legs";
import { BALANCER, portEnd, type PermanentLine } from "./entrance";
import { freeRoutes, SIDES, type Ends, type Terminal } from "./free-route";

type Line = Pick<Leg, "from" | "to">;
type Points = readonly Point[];

const OBSTACLES =
  ".addressed-node > header, .kernel-rules, .addressed-pods > *, .hop-box, .node-port, .unhealthy-sign, " +
  ".outside-row > *, .top-row > *, .network-band, .folded-row";

/** In em: from the first row of ports up to the lane, and from stacked nodes out to the line beside them. */
const [LANE, MARGIN] = [1.25, 1];

const endSelector = (end: string): string => `[data-end="${CSS.escape(end)}"]`;

export const leavesPort = ({ from }: Line): boolean => from.startsWith(portEnd(""));

const isSame = (a: Line, b: Line): boolean => a.from === b.from && a.to === b.to;

/** Lines to one side share a lane. Those to nodes further down share the right margin. */
function fanOut(source: Rect, targets: readonly Rect[], nodes: Rect, em: number): Points[] {
  const isBelow = ({ y }: Rect): boolean => y > nodes.y + em;
  const isInLine = (box: Rect): boolean => Math.abs(centreX(box) - centreX(source)) < source.w / 2 - 0.7 * em;
  const straight = targets.filter((box) => !isBelow(box) && isInLine(box)).map(centreX);
  const lane = Math.min(nodes.y, ...targets.map(({ y }) => y)) - LANE * em;
  const exitTo = (x: number): number =>
    x < centreX(source)
      ? (straight[0] ?? source.x + 0.3 * source.w)
      : (straight.at(-1) ?? source.x + 0.7 * source.w);
  return targets.map((box) => {
    const x = isBelow(box) ? right(nodes) + MARGIN * em : centreX(box);
    if (isBelow(box)) return line([exitTo(x), bottom(source)], lane, x, centreY(box), right(box));
    return isInLine(box)
      ? line([x, bottom(source)], box.y)
      : line([exitTo(x), bottom(source)], lane, x, box.y);
  });
}

function permanentRoutes(
  lines: readonly PermanentLine[],
  { boxOf, em }: Measurement,
): Map<PermanentLine, Points> {
  const drawn = lines.flatMap((one) => {
    const [from, to] = [boxOf(endSelector(one.from)), boxOf(endSelector(one.to))];
    return from && to ? { one, from, to } : [];
  });
  const fan = drawn.filter(({ one }) => one.to !== BALANCER);
  const [source, nodes] = [fan[0]?.from, boxOf(".addressed-nodes")];
  const targets = fan.map(({ to }) => to);
  const routes = source && nodes ? fanOut(source, targets, nodes, em) : [];
  return new Map(drawn.map((end) => [end.one, routes[fan.indexOf(end)] ?? between(end.from, end.to)]));
}

function terminalOf(end: string, isStart: boolean, { parent, boxOf }: Measurement): Terminal | undefined {
  const [host = "", name] = end.split("/");
  const rules = name === NODE_RULES ? boxOf(`[data-rules="${CSS.escape(host)}"]`) : undefined;
  if (rules && !isStart) return { box: rules, sides: [SIDES.bottom, SIDES.left, SIDES.right] };
  if (rules) {
    // The packet goes on below the port, or towards the margin between nodes that lie below each other.
    const port = boxOf(endSelector(portEnd(host)));
    const sides = parent.dataset["form"] === "upright" ? [SIDES.bottom, SIDES.left] : [SIDES.bottom];
    return { box: rules, sides, x: port && centreX(port) };
  }
  const box = boxOf(endSelector(end)) ?? boxOf(endSelector(`${host}/`));
  const header = isStart ? boxOf(`.node-port${endSelector(end)} + * > header`) : undefined;
  // The header leaves a channel below the port.
  if (box && header)
    return { box: { ...box, h: bottom(header) - box.y }, sides: [SIDES.bottom], x: centreX(box) };
  return box && { box, sides: Object.values(SIDES) };
}

/** A failing line that shares its way is red only where it has left the others. */
function permanentArrows(one: PermanentLine, points: Points, others: readonly Points[]): MeasuredArrow[] {
  const arrow = { points, meaning: "idle", radius: 0.3 } as const;
  const hooks = { "data-entry-line": one.to, "data-link-state": one.isFailing ? "blocked" : "idle" };
  if (!one.isFailing) return [{ ...arrow, ...hooks, end: "head" }];
  const isShared = others.some(([start]) => start?.join() === points[0]?.join());
  const [before, last] = points.slice(-2);
  if (!isShared || !before || !last) return [{ ...arrow, ...hooks, state: "failed" }];
  return [
    { ...arrow, points: points.slice(0, -1) },
    { ...arrow, ...hooks, points: [before, last], state: "failed" },
  ];
}

/** @returns the arrows of the permanent lines that the request does not take, and the points of each leg */
export function entranceRoutes(
  lines: readonly PermanentLine[],
  legs: readonly Leg[],
  measurement: Measurement,
): readonly [readonly MeasuredArrow[], readonly (Points | undefined)[]] {
  const { parent, em, boxOf } = measurement;
  const permanent = [...permanentRoutes(lines, measurement)];
  const boxesOf = (selector: string): Rect[] =>
    [...parent.querySelectorAll(selector)].flatMap((one) => boxOf(one) ?? []);
  const free = new Map<Leg, Ends>();
  const fixed = legs.map((leg) => {
    const known = permanent.find(([one]) => isSame(one, leg));
    if (known) return known[1];
    const [from, to] = [terminalOf(leg.from, true, measurement), terminalOf(leg.to, false, measurement)];
    if (!from || !to) return undefined;
    const port = leavesPort(leg) ? boxOf(endSelector(leg.from)) : undefined;
    const start: Point[] = port ? [[centreX(port), bottom(port)]] : [];
    if (port && leg.to.endsWith(`/${NODE_RULES}`)) return line([centreX(port), bottom(port)], to.box.y);
    free.set(leg, [from, to]);
    return start;
  });
  const found = freeRoutes([...free.values()], {
    em,
    bounds: rect(0, 0, parent.offsetWidth, parent.offsetHeight),
    obstacles: free.size > 0 ? boxesOf(OBSTACLES) : [],
    areas: boxesOf(".addressed-node"),
    lines: permanent.map(([, points]) => points),
  });
  const routes = legs.map((leg, at) => {
    if (!free.has(leg)) return fixed[at];
    const points = found[[...free.keys()].indexOf(leg)] ?? [];
    // The line may leave the port off its centre, and must still do so straight down.
    return [...(fixed[at] ?? []).map(([x, y]): Point => [points[0]?.[0] ?? x, y]), ...points];
  });
  const idle = permanent.filter(([, points]) => !routes.includes(points));
  const arrows = idle.flatMap(([one, points]) =>
    permanentArrows(
      one,
      points,
      permanent.flatMap(([other, way]) => (other === one ? [] : [way])),
    ),
  );
  return [arrows, routes];
}
