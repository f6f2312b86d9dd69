/** Pure geometry of the wires, and of which hosts a stroke across them partitions. */
import type { PodView } from "../../../../worker/protocol/protocol";
import { bottom, centreX, centreY, line, right, svgPath, type Point } from "../../shared/kit/geometry";
import { towards } from "../../shared/kit/polyline";
import { belowPod, cardOf, cloudLane, controlLane, dataLane, etcdLane } from "../layout/lanes";
import type { StageLayout } from "../layout/layout";
import type { StageGeometry } from "./routes";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

type Pair = readonly [string, string];

export interface Wire {
  readonly id: string;
  /** `rail`: a piece of etcd's wire. `endpoint`: from a Service to a pod. */
  readonly kind: "api" | "rail" | "users" | "endpoint";
  readonly source: string;
  readonly target: string;
  readonly points: readonly Point[];
  /** The drawing, if it differs from the line through `points`. */
  readonly path?: string;
  /** Host pairs that a stroke across `points` partitions; "*" means all hosts. */
  readonly parts?: readonly Pair[];
  /** UIDs of the target pods. */
  readonly pods?: string[];
}

const BALANCER = "load-balancer";

/** The radius of a wire's bends. */
export const BEND_RADIUS = 10;

/** etcd's wire: a piece down to each member, and one between each two neighbours. Each member talks to all. */
function rails(layout: StageLayout): Wire[] {
  const { masters } = layout;
  const pairs = (ones: readonly string[], others: readonly string[]): Pair[] =>
    ones.flatMap((one) => others.flatMap((other): Pair[] => (one === other ? [] : [[one, other]])));
  const ends = masters.flatMap((id, at) => {
    const [member, top] = etcdLane(layout, id, id);
    if (!member || !top || masters.length < 2) return [];
    // At both ends of the wire, the piece between the members draws the bend.
    const isOuter = at === 0 || at === masters.length - 1;
    return { id, member, top, joint: towards(top, member, isOuter ? BEND_RADIUS : 0) };
  });
  return ends.flatMap(({ id, member, top, joint }, at): Wire[] => {
    const wire = { kind: "rail", source: id, target: id } as const;
    const own = { ...wire, id: `rail of ${id}`, points: [member, joint], parts: pairs([id], masters) };
    const before = ends[at - 1];
    if (!before) return [own];
    const points = [before.joint, before.top, top, joint];
    const parts = pairs(masters.slice(0, at), masters.slice(at));
    return [own, { ...wire, id: `rail to ${id}`, source: before.id, points, parts }];
  });
}

/** The wires of the control plane, from the edge of each card. */
export function controlWires(layout: StageLayout): Wire[] {
  const { masters, workers } = layout;
  const shared: Wire[] = [];
  const own = ["workstation", ...masters, ...workers].flatMap((target): Wire | [] => {
    const [port, next, ...rest] = controlLane(layout, target);
    if (!port || !next) return [];
    const wire = { kind: "api", source: BALANCER, target } as const;
    // The shared wire begins before the bend, which it draws.
    const joint = towards(next, port, target === "workstation" ? 0 : BEND_RADIUS - 2);
    shared.push({ ...wire, id: `to ${target}`, points: [joint, next, ...rest] });
    const isGroup = layout.racks.has(target) || target === PROVIDER_CARD;
    const parts: Pair[] = isGroup ? [] : [masters.includes(target) ? [BALANCER, target] : [target, "*"]];
    return { ...wire, id: `wire ${target}`, points: [port, next], path: svgPath([port, joint]), parts };
  });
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

const MAX_NEIGHBOUR_GAP = 80;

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
  const isCrossed = ({ points }: Wire): boolean =>
    points.slice(1).some((to, at) => crosses(a, b, points[at] ?? to, to));
  const pairs = wires.filter(isCrossed).flatMap(({ parts = [] }) => parts);
  return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];
}
