/**
 * Lanes between the cards, shared by wires and messages. Control traffic enters from above, user traffic from below.
 */
import { uplink } from "./card-lines";
import {
  bottom,
  centreX,
  centreY,
  line,
  crossesRect,
  right,
  type Point,
  type Rect,
} from "../../shared/kit/geometry";
import { processRect, type StageLayout } from "./layout";
import { hasName, POD_GAP, slotRect, type StagePlaces } from "./pod-places";

/** The distances of the lanes from a card: above a worker in a lower row, below a card, and beside the rows. */
const OFFSET = { above: 8, belowWorker: 9, belowMaster: 3, side: 7 };
/** The distance from the rows at which the data traffic of you and the provider passes them. */
export const OUTER_LANE = 14;

export const isOutside = (host: string): boolean =>
  host === "workstation" || host === "users" || host === "cloud";

/** The card on which a machine is drawn: its own, its rack, or the provider's. */
export const cardOf = ({ groupOf }: StageLayout, host: string): string => groupOf.get(host) ?? host;

/** The x coordinate at which the line of the API server, or of the kubelet and kube-proxy, leaves its card. */
export function portX({ plans }: StageLayout, host: string, card: Rect): number {
  const plan = plans.get(host);
  const own = plan && uplink(plan, plan.ports ? "kube-apiserver" : "kubelet");
  return card.x + (own?.at(-1)?.[0] ?? card.w / 2);
}

/** Route from a card to the load balancer. The first segment belongs to this host alone. */
export function controlLane(layout: StageLayout, host: string): Point[] {
  const card = layout.hosts.get(host);
  const { hub, busY, rows } = layout;
  if (!card) return [];
  if (host === "load-balancer") return [[card.x, hub[1]]];
  if (host === "workstation")
    return [[right(card), hub[1]], [layout.hosts.get("load-balancer")?.x ?? hub[0], hub[1]], hub];
  if (host === "cloud") return line([centreX(card), card.y], busY.masters, ...hub);
  const x = portX(layout, host, card);
  if (card.y < hub[1]) return line([x, bottom(card)], busY.masters, ...hub);
  const detour = card.y === rows.workers.y ? [] : [card.y - OFFSET.above, rows.workers.x - OFFSET.side];
  return line([x, card.y], ...detour, busY.workers, ...hub);
}

/** The minimum distance of the provider's line from the ends of its box. */
const PROVIDER_CORNER = 18;

/** Route from a master's lower edge, below its cloud controller, to the provider. It runs above the masters' bus. */
export function cloudLane({ hosts, plans, busY }: StageLayout, master: string): Point[] {
  const [card, provider, ports] = [hosts.get(master), hosts.get("cloud"), plans.get(master)?.ports];
  if (!card || !provider || !ports) return [];
  const start: Point = [card.x + ports.cloud, bottom(card)];
  const isAbove = Math.abs(start[0] - centreX(provider)) <= provider.w / 2 - PROVIDER_CORNER;
  return isAbove
    ? line(start, provider.y)
    : line(start, (start[1] + busY.masters) / 2, centreX(provider), provider.y);
}

/** Route from one etcd member to another, along the line above the masters. */
export function etcdLane(layout: StageLayout, from: string, to: string): Point[] {
  const [start, end] = [from, to].map((id): Point | undefined => {
    const [card, member] = [layout.hosts.get(id), processRect(layout, id, "etcd")];
    return card && member && [card.x + (layout.plans.get(id)?.ports?.etcd ?? 0), member.y];
  });
  return start && end ? line(start, layout.busY.etcd, ...end) : [];
}

/** The route from a card's lower edge down to the row of Services at `y`: straight, or else beside the rows. */
export function dataLane(
  { rows, plans, hosts, hub }: StageLayout,
  card: Rect,
  x: number,
  y: number,
): Point[] {
  const straight = line([x, bottom(card)], y);
  const boxes = [...plans.keys(), "workstation", "load-balancer", "cloud"].flatMap(
    (id) => hosts.get(id) ?? [],
  );
  if (!boxes.some((box) => crossesRect(straight, box))) return straight;
  const below = bottom(card) + (card.y < hub[1] ? OFFSET.belowMaster : OFFSET.belowWorker);
  return line([x, bottom(card)], below, right(rows.workers) + OFFSET.side, y);
}

/** Route from a pod to its card's bottom edge, avoiding obstacles. Squares and dots get only the point on the edge. */
export function belowPod(layout: StagePlaces, host: string, slot: number | undefined): Point[] {
  const card = layout.hosts.get(cardOf(layout, host));
  const pod = slotRect(layout, host, slot);
  if (!card) return [];
  const edge: Point[] = [[centreX(card), bottom(card)]];
  if (!pod || !hasName(pod)) return edge;
  const parts = [...(layout.plans.get(host)?.parts.keys() ?? [])].map((name) =>
    processRect(layout, host, name),
  );
  const others = [
    ...parts,
    ...[...(layout.pods.get(host)?.keys() ?? [])].map((other) => slotRect(layout, host, other)),
  ];
  // The line runs between two columns, if there are two, rather than along the card's border.
  const row = others.flatMap((other) => (other && other.y === pod.y && other.x !== pod.x ? other : []));
  const next = row.findLast(({ x }) => x < pod.x) ?? row[0];
  const [side, far] =
    next && next.x > pod.x ? [right(pod), next.x] : [pod.x, next ? right(next) : pod.x - POD_GAP];
  const routes = [
    line([centreX(pod), bottom(pod)], bottom(card)),
    line([side, centreY(pod)], centreY(pod), (side + far) / 2, bottom(card)).slice(1),
    line([pod.x, centreY(pod)], centreY(pod), pod.x - POD_GAP / 2, bottom(card)).slice(1),
  ];
  return routes.find((route) => !others.some((other) => other && crossesRect(route, other))) ?? edge;
}

/** The distance of a direct call from the load balancer. */
const BYPASS_GAP = 12;

/** A layout whose routes pass beside the load balancer, because the API server dials a kubelet directly. */
export function bypassingBalancer<Layout extends StageLayout>(layout: Layout): Layout {
  const [x, y] = layout.hub;
  return { ...layout, hub: [(layout.hosts.get("load-balancer")?.x ?? x) - BYPASS_GAP, y] };
}
