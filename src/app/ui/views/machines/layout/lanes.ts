/**
 * Lanes between the cards, shared by wires and messages. Control traffic enters from above, user traffic from below.
 */
import { bottom, centreX, centreY, line, crossesRect, right, type Point, type Rect } from "./geometry";
import { processRect, type StageLayout } from "./layout";
import { hasName, POD_GAP, slotRect, type StagePlaces } from "./pod-places";
import { ROW_GAP } from "./worker-grid";

export const isOutside = (host: string): boolean =>
  host === "workstation" || host === "users" || host === "cloud";

/** The card on which a machine is drawn: its own, its rack, or the provider's. */
export const cardOf = ({ groupOf }: StageLayout, host: string): string => groupOf.get(host) ?? host;

/** The x coordinate of the gutter between the external hosts and the frames. */
export const gutterX = ({ rows }: StageLayout): number => rows.workers.x - 16;

/** The x coordinate at which a card's control wire leaves it. */
export const portX = ({ plans }: StageLayout, host: string, card: Rect): number =>
  card.x + (plans.get(host)?.port ?? card.w / 2);

/** Route from a card to the load balancer. The first segment belongs to this host alone. */
export function controlLane(layout: StageLayout, host: string): Point[] {
  const card = layout.hosts.get(host);
  const { hub, busY, rows } = layout;
  if (!card) return [];
  if (host === "load-balancer") return [[card.x, hub[1]]];
  if (host === "workstation" && card.y + 15 < hub[1])
    return [[right(card) - 18, card.y + 14], ...line([gutterX(layout) - 5, card.y + 14], hub[1], hub[0])];
  if (host === "workstation") return [[right(card) - 18, hub[1]], [rows.workers.x - 5, hub[1]], hub];
  if (isOutside(host))
    return [[right(card) - 14, card.y + 14], ...line([gutterX(layout), card.y + 14], busY.masters, ...hub)];
  if (card.y < hub[1]) return line([portX(layout, host, card), bottom(card)], busY.masters, ...hub);
  const detour = card.y === rows.workers.y ? [] : [card.y - 8, rows.workers.x - 5];
  return line([centreX(card), card.y], ...detour, busY.workers, ...hub);
}

/** The y coordinate of the rail that joins the etcd members. */
export function railY(layout: StageLayout): number {
  const etcd = processRect(layout, layout.masters[0] ?? "", "etcd");
  return etcd ? centreY(etcd) : 0;
}

/** The route from a card's lower edge down to the row of Services at `y`. */
export function dataLane({ rows, plans }: StageLayout, card: Rect, x: number, y: number): Point[] {
  const port: Point = [x, bottom(card)];
  // The load balancer of a lone machine is below its control plane, and clear of its pods.
  const isAlone = plans.size === 1 && [...plans.values()][0]?.port !== undefined && rows.workers.h === 0;
  const isLowest = isAlone || bottom(card) + ROW_GAP > bottom(rows.workers);
  return isLowest ? line(port, y) : line(port, bottom(card) + 10, right(rows.workers) + 5, y);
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
  const routes = [
    line([centreX(pod), bottom(pod)], bottom(card)),
    line([pod.x, centreY(pod)], centreY(pod), pod.x - POD_GAP / 2, bottom(card)).slice(1),
  ];
  return routes.find((route) => !others.some((other) => other && crossesRect(route, other))) ?? edge;
}

/** The distance of a direct call from the load balancer and its wires. */
const BYPASS_GAP = 8;

/** The API server dials a kubelet itself, so this route leaves the wires of the API load balancer. */
export function bypassBalancer({ hosts, hub, busY }: StageLayout, route: readonly Point[]): Point[] {
  const points = route.filter(([x, y], at) => x !== route[at - 1]?.[0] || y !== route[at - 1]?.[1]);
  const above = points.filter(([, y]) => y < busY.masters);
  const below = points.filter(([, y]) => y > busY.workers);
  const balancer = hosts.get("load-balancer");
  const [from] = above.slice(-1);
  if (!balancer || !from) return points;
  // Between two masters, the route stays on their side of the load balancer.
  if (below.length === 0)
    return points.filter(([x, y]) => y < hub[1] && (x !== hub[0] || above.some(([port]) => port === x)));
  // Skip the detour to the wire's port on the card's upper edge.
  const rest = below.slice(below[1]?.[1] === below[0]?.[1] ? 1 : 0);
  const [x = 0] = rest[0] ?? [];
  const isBlocked = from[0] > balancer.x - BYPASS_GAP && from[0] < right(balancer) + BYPASS_GAP;
  const around = isBlocked ? [busY.masters - BYPASS_GAP, right(balancer) + 3 * BYPASS_GAP] : [];
  return [...above, ...line(from, ...around, busY.workers + BYPASS_GAP, x).slice(1), ...rest];
}
