/** Message routes. They follow the wires, avoid labels, and are fixed for each pair of processes. */
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import type { PodView } from "../../../../worker/protocol/protocol";
import type { CardPlan } from "../layout/card-plans";
import {
  bottom,
  centreX,
  centreY,
  line,
  onCard,
  pointsOnCard,
  crossesRect,
  right,
} from "../../shared/kit/geometry";
import type { Point, Rect } from "../../shared/kit/geometry";
import {
  belowPod,
  bypassingBalancer,
  cardOf,
  cloudLane,
  controlLane,
  dataLane,
  etcdLane,
  OUTER_LANE,
} from "../layout/lanes";
import { processRect, rulesRect } from "../layout/layout";
import { POD_GAP, slotRect, type StagePlaces } from "../layout/pod-places";
import type { ServicePlace, ServicePlaces } from "../layout/service-places";
import { apiLink, runtimeLink, uplink } from "../layout/card-lines";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

export interface Route {
  /** Stage coordinates as a flat list: x0, y0, x1, y1, … */
  readonly points: readonly number[];
  readonly length: number;
}

/** Positions of everything on the stage. */
export type StageGeometry = StagePlaces & ServicePlaces;

export type PodsOn = (host: string) => readonly Pick<PodView, "name" | "slot">[];

interface RouteEnd {
  readonly host: string;
  readonly name: string;
  readonly card: Rect;
  readonly plan: CardPlan | undefined;
  /** Undefined if the endpoint is not drawn. */
  readonly box: Rect | undefined;
  /** Process boxes on the same machine. */
  readonly parts: readonly Rect[];
  /** Pods only: the path down to the card's edge, and the y at which routes pass above all pods. */
  readonly pod?: { readonly below: Point[]; readonly top: number };
}

/** `process`: `host/name`, `host/rules`, or `host/pod/container`. */
function endOf(layout: StageGeometry, podsOn: PodsOn, process: string): RouteEnd | undefined {
  const [machine = "", name = "", container] = process.split("/");
  const host = cardOf(layout, machine);
  const [card, plan] = [layout.hosts.get(host), layout.plans.get(host)];
  if (!card) return undefined;
  const end = {
    host,
    name,
    card,
    plan,
    parts: [...(plan?.parts.values() ?? [])].map((part) => onCard(card, part)),
  };
  if (container === undefined && name === NODE_RULES) return { ...end, box: rulesRect(layout, host) };
  if (container === undefined || !plan) return { ...end, box: processRect(layout, host, name) };
  const slot = podsOn(machine).find((pod) => pod.name === name)?.slot;
  const below = belowPod(layout, machine, slot);
  return { ...end, box: slotRect(layout, machine, slot), pod: { below, top: card.y + plan.pods.y } };
}

/** Returns the first path that crosses no process box, or else the last one. */
const firstClearPath = ({ parts }: RouteEnd, candidates: readonly Point[][]): Point[] =>
  candidates.find((way) => !parts.some((part) => crossesRect(way, part))) ?? candidates.at(-1) ?? [];

/** The distance of a lane from the edge of a card, or from containerd's frame. */
const EDGE_LANE = 2;

/** X coordinates of a card's vertical lanes: its edges, or for a pod the one beside containerd's frame. */
const lanesOn = ({ card, pod, plan }: RouteEnd): readonly number[] =>
  pod
    ? [card.x + Math.max(EDGE_LANE, (plan?.runtime?.x ?? 0) - 2 * EDGE_LANE)]
    : [right(card) - EDGE_LANE, card.x + EDGE_LANE];

/** Path from a box sideways to a lane. From a pod it runs between the columns and above the other pods. */
function toLane({ pod }: RouteEnd, box: Rect, x: number): Point[] {
  const y = centreY(box);
  if (pod) return line([box.x, y], y, box.x - POD_GAP / 2, pod.top, x);
  return line([x < centreX(box) ? box.x : right(box), y], y, x);
}

const CLOUD_CONTROLLER = "cloud-controller-manager";

/** Path to the load balancer: on the component's own line, or else along the card's edges. */
function toControl(layout: StageGeometry, end: RouteEnd): Point[] {
  const { box, card, plan, pod } = end;
  const name = pod || end.name === CLOUD_CONTROLLER ? "" : end.name;
  const lane = controlLane(layout, end.host);
  const [port] = lane;
  if (!box || !port) return lane;
  const own = plan && uplink(plan, name);
  if (own) return [...pointsOnCard(card, own), ...lane];
  const candidates = lanesOn(end).map((x): Point[] => [...toLane(end, box, x), [x, port[1]]]);
  if (!pod) candidates.unshift(line([centreX(box), port[1] > box.y ? bottom(box) : box.y], port[1]));
  const others = !pod && plan ? [plan.pods, plan.head].map((area) => onCard(card, area)) : [];
  return [...firstClearPath({ ...end, parts: [...end.parts, ...others] }, candidates), ...lane];
}

const isRules = ({ name, pod }: RouteEnd): boolean => name === NODE_RULES && !pod;

/** Path from a process or the rules to the lower edge of their card. */
function toLowerEdge(end: RouteEnd): Point[] {
  const { box, card, plan } = end;
  if (!box) return [[centreX(card), bottom(card)]];
  const x = right(card) - EDGE_LANE;
  // On a wide shared master, kube-proxy is beside the pods.
  const isBeside = plan?.runtime && right(box) < card.x + plan.runtime.x;
  return isBeside
    ? line([centreX(box), bottom(box)], bottom(card))
    : [...toLane(end, box, x), [x, bottom(card)]];
}

/** The last card on the path of the users' requests. */
export function calledService({ shown }: StageGeometry): ServicePlace | undefined {
  const entry = shown.find(({ from }) => from === "users");
  return shown.find(({ from }) => from === entry?.id) ?? entry;
}

/** Path from an external host to the user traffic lane. Its data traffic does not pass the API load balancer. */
function fromOutside(layout: StageGeometry, { host, card }: RouteEnd): Point[] {
  const { laneY, rows } = layout;
  const [y, service] = [centreY(card), calledService(layout)?.rect];
  if (host === "users")
    return service
      ? line([right(card), y], y, centreX(service), laneY)
      : line([centreX(card), card.y], laneY);
  if (host === "cloud") return line([right(card), y], y, right(rows.workers) + OUTER_LANE, laneY);
  return line([card.x, y], y, rows.workers.x - OUTER_LANE, laneY);
}

/** Path to the user traffic lane. */
function toData(layout: StageGeometry, end: RouteEnd): Point[] {
  const { host, card, pod } = end;
  if (!layout.plans.has(host)) return fromOutside(layout, end);
  const inner = pod?.below ?? toLowerEdge(end);
  return [...inner, ...dataLane(layout, card, inner.at(-1)?.[0] ?? centreX(card), layout.laneY)];
}

/** The card's own line from one component to another, if it has one in this direction. */
function onCardLine({ card, plan, name, pod }: RouteEnd, to: RouteEnd): Point[] | undefined {
  if (!plan || pod || to.pod) return undefined;
  const isToRuntime = name === "kubelet" && to.name === "containerd";
  const link = isToRuntime
    ? runtimeLink(plan)
    : to.name === "kube-apiserver"
      ? apiLink(plan, name)
      : undefined;
  return link && pointsOnCard(card, link);
}

function withinHost(a: RouteEnd, b: RouteEnd): Point[] | undefined {
  const [from, to] = [a.box, b.box];
  // No route unless both endpoints are drawn.
  if (!from || !to) return undefined;
  // The provider's card draws all instances of a component as one.
  if (a.host === PROVIDER_CARD && a.name === b.name) return undefined;
  const link = onCardLine(a, b) ?? onCardLine(b, a)?.toReversed();
  if (link) return link;
  const candidates = lanesOn(b.pod ? b : a).map((x) => [
    ...toLane(a, from, x),
    ...toLane(b, to, x).toReversed(),
  ]);
  const [start, end] = [Math.max(from.x, to.x), Math.min(right(from), right(to))];
  const x = (start + end) / 2;
  if (!a.pod && !b.pod && start < end)
    candidates.unshift(from.y < to.y ? line([x, bottom(from)], to.y) : line([x, from.y], bottom(to)));
  // Icons stand in one row.
  if (!a.pod && !b.pod && from.y === to.y)
    candidates.unshift(
      line([centreX(from), bottom(from)], bottom(from) + EDGE_LANE, centreX(to), bottom(to)),
    );
  return firstClearPath(a, candidates);
}

/** One leg of user traffic. Between a pod and its own node's rules, it follows the card's lower edge. */
function dataLeg(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] {
  if (a.host === b.host && [a, b].every((end) => end.pod !== undefined || isRules(end))) {
    const [from = [], to = []] = [a, b].map((end) => end.pod?.below ?? toLowerEdge(end));
    return [...from, ...to.toReversed()];
  }
  return [...toData(layout, a), ...toData(layout, b).toReversed()];
}

/** Path to the bus of the end's row. The last two points of a lane lead from there to the load balancer. */
const toBus = (layout: StageGeometry, end: RouteEnd): Point[] =>
  end.plan ? toControl(layout, end).slice(0, -2) : line([centreX(end.card), end.card.y], layout.busY.masters);

/** Path to the provider, which no message reaches through the load balancer. */
function toCloud(layout: StageGeometry, end: RouteEnd, { card: provider }: RouteEnd): Point[] {
  const own = end.name === CLOUD_CONTROLLER && end.plan && uplink(end.plan, end.name);
  if (own) return [...pointsOnCard(end.card, own), ...cloudLane(layout, end.host)];
  const points = toBus(layout, end);
  const [, y = 0] = points.at(-1) ?? [];
  return [...points, ...line([centreX(provider), y], y < provider.y ? provider.y : bottom(provider))];
}

function controlLeg(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] {
  if (b.host === "cloud") return toCloud(layout, a, b);
  if (a.host === "cloud") return toCloud(layout, b, a).toReversed();
  return [...toControl(layout, a), ...toControl(layout, b).toReversed()];
}

/** An API server's call to another machine's kubelet, or its response. */
function kubeletCall(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] | undefined {
  const [server, kubelet] = a.name === "kubelet" ? [b, a] : [a, b];
  if (server.name !== "kube-apiserver" || kubelet.name !== "kubelet" || a.host === b.host) return undefined;
  if (layout.masters.includes(kubelet.host)) return [...toBus(layout, a), ...toBus(layout, b).toReversed()];
  return controlLeg(bypassingBalancer(layout), a, b);
}

function pointsBetween(
  layout: StageGeometry,
  a: RouteEnd,
  b: RouteEnd,
  rules: readonly RouteEnd[],
): Point[] | undefined {
  if (a.host === b.host && ![a, ...rules, b].some(isRules)) return withinHost(a, b);
  if (a.name === "etcd" && b.name === "etcd" && a.box && b.box) return etcdLane(layout, a.host, b.host);
  // Load balancers send their health checks to kube-proxy itself.
  const isData = (end: RouteEnd): boolean =>
    end.pod !== undefined || isRules(end) || end.name === "kube-proxy" || end.host === "users";
  const isControl =
    [a, b].some(({ name }) => name === "kube-apiserver" || name === "kubelet") || ![a, b].some(isData);
  if (isControl && a.host === b.host) return withinHost(a, b);
  if (isControl) return controlLeg(layout, a, b);
  const stops = [a, ...rules];
  return stops.flatMap((stop, at) => dataLeg(layout, stop, stops[at + 1] ?? b));
}

function toRoute(points: readonly number[]): Route {
  let length = 0;
  for (let at = 2; at < points.length; at += 2) length += segmentLength(points, at);
  return { points, length };
}

/** Length of the segment (axis-aligned or diagonal) that ends at index `at`. */
function segmentLength(points: readonly number[], at: number): number {
  const dx = (points[at] ?? 0) - (points[at - 2] ?? 0);
  const dy = (points[at + 1] ?? 0) - (points[at - 1] ?? 0);
  return Math.hypot(dx, dy);
}

/** `isDirect`: the connection does not pass the API load balancer. */
export type Router = (
  from: string,
  to: string,
  via: readonly string[],
  isDirect?: boolean,
) => Route | undefined;

/** Creates a memoizing router for one layout. */
export function createRouter(layout: StageGeometry, podsOn: PodsOn): Router {
  const cache = new Map<string, Route | undefined>();
  const end = (process: string): RouteEnd | undefined => endOf(layout, podsOn, process);
  return (from, to, via, isDirect = false) => {
    const key = `${from}>${via.join(">")}>${to} ${isDirect}`;
    if (cache.has(key)) return cache.get(key);
    const [a, b] = [end(from), end(to)];
    const rules = via.flatMap((host) =>
      rulesRect(layout, host) ? (end(`${host}/${NODE_RULES}`) ?? []) : [],
    );
    const points = a && b && ((isDirect && kubeletCall(layout, a, b)) || pointsBetween(layout, a, b, rules));
    const route = points && toRoute(points.flat());
    cache.set(key, route);
    return route;
  };
}

/** The point at `fraction` (0 … 1) of the route. */
export function pointAlongRoute(route: Route, fraction: number): Point {
  let left = Math.min(1, Math.max(0, fraction)) * route.length;
  const { points } = route;
  for (let at = 2; at < points.length; at += 2) {
    const length = segmentLength(points, at);
    if (length > 0 && (left <= length || at === points.length - 2)) {
      const x0 = points[at - 2] ?? 0;
      const y0 = points[at - 1] ?? 0;
      const dx = (points[at] ?? 0) - x0;
      const dy = (points[at + 1] ?? 0) - y0;
      const part = Math.min(1, left / length);
      return [x0 + dx * part, y0 + dy * part];
    }
    left -= length;
  }
  return [points[0] ?? 0, points[1] ?? 0];
}
