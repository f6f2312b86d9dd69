/** Pure geometry of the wires, and of which hosts a stroke across them partitions. */
import type { PodView } from "../../../../worker/protocol/protocol";
import { uplink, uplinkNames } from "../layout/card-lines";
import {
  bottom,
  centreX,
  centreY,
  expandRect,
  line,
  right,
  svgPath,
  type Point,
  type Rect,
} from "../../shared/kit/geometry";
import { belowPod, cardOf, cloudLane, controlLane, dataLane } from "../layout/lanes";
import { processRect, type StageLayout } from "../layout/layout";
import { BAND_OUTSET } from "../layout/master-plans";
import type { StageGeometry } from "./routes";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

type Pair = readonly [string, string];

export interface Wire {
  readonly id: string;
  /** `rail`: etcd's band, from one member to the next. `endpoint`: from a Service to a pod. */
  readonly kind: "api" | "rail" | "users" | "endpoint";
  readonly source: string;
  readonly target: string;
  readonly points: readonly Point[];
  /** The drawing, if it differs from the line through `points`. */
  readonly path?: string;
  /** Further lines of the drawing, which a stroke can cut too. */
  readonly edges?: readonly (readonly Point[])[];
  /** Host pairs that a stroke across `points` partitions; "*" means all hosts. */
  readonly parts?: readonly Pair[];
  /** UIDs of the target pods. */
  readonly pods?: string[];
}

const BALANCER = "load-balancer";

const BAND_RADIUS = 10;

/** The upper and lower edge of the band from one member to the next. It is closed around the first and the last. */
function bandPath(a: Rect, b: Rect, isFirst: boolean, isLast: boolean): string {
  const [top, low] = [a.y, bottom(a)];
  const [from, to] = [isFirst ? a.x + BAND_RADIUS : centreX(a), isLast ? right(b) - BAND_RADIUS : centreX(b)];
  const cap = (x: number, edge: number): string =>
    `M${x},${top}Q${edge},${top} ${edge},${top + BAND_RADIUS}L${edge},${low - BAND_RADIUS}Q${edge},${low} ${x},${low}`;
  const edges = `M${from},${top}L${to},${top}M${from},${low}L${to},${low}`;
  return edges + (isFirst ? cap(from, a.x) : "") + (isLast ? cap(to, right(b)) : "");
}

function rails(layout: StageLayout): Wire[] {
  const { masters } = layout;
  return masters.slice(1).flatMap((target, at) => {
    const source = masters[at] ?? "";
    const [a, b] = [source, target].flatMap((id) => processRect(layout, id, "etcd") ?? []);
    if (!a || !b) return [];
    // Each member talks to all, so a cut partitions every pair on opposite sides.
    const parts = masters
      .slice(0, at + 1)
      .flatMap((one) => masters.slice(at + 1).map((other): Pair => [one, other]));
    const around = (member: Rect): Rect => expandRect(member, BAND_OUTSET, BAND_OUTSET, BAND_OUTSET);
    const path = bandPath(around(a), around(b), at === 0, at === masters.length - 2);
    const points = line([right(a), centreY(a)], centreY(a), b.x).slice(1);
    const edges = [around(a).y, bottom(around(a))].map((y): Point[] => [
      [centreX(a), y],
      [centreX(b), y],
    ]);
    return { id: `rail ${target}`, kind: "rail", source, target, points, path, edges, parts };
  });
}

/** The components of a card that have a wire to the load balancer. A card with icons has one for all. */
export function wiredNames({ plans, masters }: StageLayout, id: string): readonly string[] {
  const plan = plans.get(id);
  const names = plan && !masters.includes(id) ? uplinkNames(plan).filter((name) => uplink(plan, name)) : [];
  return names.length > 0 ? names : [""];
}

/** The wires of the control plane, from the edge of each card. */
export function controlWires(layout: StageLayout): Wire[] {
  const { masters, workers } = layout;
  const shared: Wire[] = [];
  const own = ["workstation", ...masters, ...workers].flatMap((target) =>
    wiredNames(layout, target).flatMap((name): Wire | [] => {
      const [port, next, ...rest] = controlLane(layout, target, name);
      if (!port || !next) return [];
      const wire = { kind: "api", source: BALANCER, target } as const;
      shared.push({ ...wire, id: `to ${target} ${name}`, points: [next, ...rest] });
      const isGroup = layout.racks.has(target) || target === PROVIDER_CARD;
      const parts: Pair[] = isGroup ? [] : [masters.includes(target) ? [BALANCER, target] : [target, "*"]];
      return { ...wire, id: `wire ${target} ${name}`, points: [port, next], parts };
    }),
  );
  return [...shared, ...own, ...rails(layout)];
}

/** Half the width of the gap that the provider's line leaves for another. */
const GAP = 5;

/** Draws an axis-aligned line with a gap wherever it crosses one of the others. */
function withGaps(points: readonly Point[], others: readonly (readonly Point[])[]): string {
  const pieces = points.slice(1).map((to, at) => {
    const from = points[at] ?? to;
    const axis = from[0] === to[0] ? 1 : 0;
    const sign = Math.sign(to[axis] - from[axis]);
    const pointAt = (value: number): Point => (axis === 0 ? [value, from[1]] : [from[0], value]);
    const crossings = others.flatMap((other) =>
      other.slice(1).flatMap((end, i) => (crosses(from, to, other[i] ?? end, end) ? end[axis] : [])),
    );
    const gaps = [...new Set(crossings)].toSorted((a, b) => sign * (a - b));
    const gapAt = (value: number): string =>
      `L${pointAt(value - sign * GAP).join()}M${pointAt(value + sign * GAP).join()}`;
    return `${gaps.map(gapAt).join("")}L${to.join()}`;
  });
  return svgPath(points.slice(0, 1)) + pieces.join("");
}

/** The provider's line to the master whose cloud controller leads. */
export function cloudWire(layout: StageLayout, leader: string): Wire | undefined {
  const source = cardOf(layout, leader);
  const points = cloudLane(layout, source);
  if (points.length === 0) return undefined;
  const path = withGaps(
    points,
    layout.masters.map((id) => controlLane(layout, id)),
  );
  return { id: "wire cloud", kind: "api", source, target: "cloud", points, path, parts: [["cloud", "*"]] };
}

const MAX_NEIGHBOUR_GAP = 40;

type Endpoint = Pick<PodView, "uid" | "node" | "slot">;

/** Wires for user traffic: to each Service, and from the wired one to its endpoints. */
export function serviceWires(
  layout: StageGeometry,
  endpointsOf: (service: string) => readonly Endpoint[],
): Wire[] {
  const wires = new Map<string, Wire>();
  const { laneY } = layout;
  const y = centreY(layout.services);
  for (const { id: source, from, rect, isWired } of layout.shown) {
    const before = layout.hosts.get(from) ?? layout.shown.find(({ id }) => id === from)?.rect;
    if (before) {
      // Pass below any card in between.
      const isNext = Math.abs(rect.x - right(before)) < MAX_NEIGHBOUR_GAP;
      const points = isNext
        ? line([right(before), y], y, rect.x)
        : line([centreX(before), y], bottom(rect) + 3, centreX(rect), y);
      wires.set(source, { id: source, kind: "users", source: from, target: source, points });
    }
    for (const { uid, node, slot } of isWired ? endpointsOf(source) : []) {
      const target = cardOf(layout, node);
      const card = layout.hosts.get(target);
      const inner = belowPod(layout, node, slot);
      if (!card) continue;
      const lane = dataLane(layout, card, inner.at(-1)?.[0] ?? 0, laneY);
      const points = [...inner.slice(0, -1), ...lane, ...line([centreX(rect), laneY], y)].toReversed();
      // Lines that end at the machine are merged.
      const id = `${source} ${inner.length > 1 ? uid : target}`;
      if (!wires.get(id)?.pods?.push(uid))
        wires.set(id, { id, kind: "endpoint", source, target, points, pods: [uid] });
    }
  }
  return [...wires.values()];
}

const side = (a: Point, b: Point, c: Point): number =>
  Math.sign((b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]));

/** True if segments a–b and c–d intersect. */
export const crosses = (a: Point, b: Point, c: Point, d: Point): boolean =>
  side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);

/** The host pairs that a stroke from `a` to `b` partitions. */
export function partitionedBy(wires: readonly Wire[], a: Point, b: Point): readonly Pair[] {
  const isCrossed = ({ points, edges = [] }: Wire): boolean =>
    [points, ...edges].some((one) => one.slice(1).some((to, at) => crosses(a, b, one[at] ?? to, to)));
  const pairs = wires.filter(isCrossed).flatMap(({ parts = [] }) => parts);
  return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];
}
