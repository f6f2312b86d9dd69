/** Pure geometry of the wires, and of which hosts a stroke across them partitions. */
import type { PodView } from "../../../../worker/protocol/protocol";
import { bottom, centreX, centreY, line, right, type Point, crossesRect, onCard } from "../layout/geometry";
import { belowPod, cardOf, controlLane, dataLane, railY } from "../layout/lanes";
import { processRect, type StageLayout } from "../layout/layout";
import type { StageGeometry } from "./routes";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

type Pair = readonly [string, string];

export interface Wire {
  readonly id: string;
  /** `endpoint`: from a Service to a pod. */
  readonly kind: "api" | "rail" | "users" | "endpoint";
  readonly source: string;
  readonly target: string;
  readonly points: readonly Point[];
  /** Host pairs that a stroke across the first segment partitions; "*" means all hosts. */
  readonly parts?: readonly Pair[];
  /** UIDs of the target pods. */
  readonly pods?: string[];
}

const BALANCER = "load-balancer";

function rails(layout: StageLayout): Wire[] {
  const { masters, hosts } = layout;
  return masters.slice(1).flatMap((target, at) => {
    const source = masters[at] ?? "";
    const [a, b] = [hosts.get(source), hosts.get(target)];
    if (!a || !b) return [];
    // The rail connects all members, so a cut partitions every pair on opposite sides.
    const parts = masters
      .slice(0, at + 1)
      .flatMap((one) => masters.slice(at + 1).map((other): Pair => [one, other]));
    const points: Point[] = [
      [right(a) - 7, railY(layout)],
      [b.x + (layout.detail === "tight" ? 0 : 7), railY(layout)],
    ];
    return { id: `rail ${target}`, kind: "rail", source, target, points, parts };
  });
}

function isClearBelow({ hosts, plans }: StageLayout, host: string, wire: readonly Point[]): boolean {
  const [card, plan] = [hosts.get(host), plans.get(host)];
  if (!card || !plan || plan.form === "signs") return false;
  return ![...plan.parts.values(), plan.pods].some((box) => crossesRect(wire, onCard(card, box)));
}

/** The wires of the control plane. */
export function controlWires(layout: StageLayout): Wire[] {
  const { masters, workers } = layout;
  const shared: Wire[] = [];
  const own = ["workstation", "cloud", ...masters, ...workers].flatMap((target): Wire | [] => {
    const [port, next, ...rest] = controlLane(layout, target);
    if (!port || !next) return [];
    const wire = { kind: "api", source: BALANCER, target } as const;
    shared.push({ ...wire, id: `to ${target}`, points: [next, ...rest] });
    // Start at the API server if nothing below it is in the way.
    const api = processRect(layout, target, "kube-apiserver");
    const isHub = api && isClearBelow(layout, target, [[port[0], bottom(api)], port]);
    const parts: Pair[] =
      layout.racks.has(target) || target === PROVIDER_CARD ? [] : [api ? [BALANCER, target] : [target, "*"]];
    return { ...wire, id: `wire ${target}`, points: [isHub ? [port[0], bottom(api)] : port, next], parts };
  });
  return [...shared, ...own, ...rails(layout)];
}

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
      const isNext = Math.abs(rect.x - right(before)) < 40;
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
export const partitionedBy = (layout: StageLayout, a: Point, b: Point): readonly Pair[] =>
  controlWires(layout).flatMap(({ points: [from, to], parts = [] }) =>
    from && to && crosses(a, b, from, to) ? parts : [],
  );
