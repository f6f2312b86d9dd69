/** Message routes. They follow the wires, avoid labels, and are fixed for each pair of processes. */
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import type { PodView } from "../../../../worker/protocol/protocol";
import { PAD, type CardPlan } from "../layout/card-plans";
import { bottom, centreX, centreY, line, onCard, crossesRect, right } from "../layout/geometry";
import type { Point, Rect } from "../layout/geometry";
import { belowPod, cardOf, controlLane, dataLane, gutterX, bypassBalancer } from "../layout/lanes";
import { processRect, rulesRect } from "../layout/layout";
import { POD_GAP, slotRect, type StagePlaces } from "../layout/pod-places";
import type { ServicePlace, ServicePlaces } from "../layout/service-places";
import { apiLink } from "../layout/api-links";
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

/** X coordinates of a card's vertical lanes: its centre and its edges. */
const lanesOn = ({ card, pod, plan }: RouteEnd): readonly number[] =>
  pod ? [card.x + PAD / 2] : [card.x + (plan?.port ?? card.w / 2), right(card) - PAD / 2, card.x + PAD / 2];

/** Path from a box sideways to a lane. From a pod it runs between the columns and above the other pods. */
function toLane({ pod }: RouteEnd, box: Rect, x: number): Point[] {
  const y = centreY(box);
  if (pod) return line([box.x, y], y, box.x - POD_GAP / 2, pod.top, x);
  return line([x < centreX(box) ? box.x : right(box), y], y, x);
}

/** Path to the load balancer. */
function toControl(layout: StageGeometry, end: RouteEnd): Point[] {
  const lane = controlLane(layout, end.host);
  const { box, card, plan } = end;
  const [port] = lane;
  if (!box || !port) return lane;
  const isMaster = port[1] > card.y;
  // A worker's name blocks the centre lane.
  const lanes = isMaster || end.pod ? lanesOn(end) : lanesOn(end).slice(1);
  const candidates = lanes.map((x): Point[] => [...toLane(end, box, x), [x, port[1]]]);
  if (isMaster && box.x < port[0] && port[0] < right(box)) candidates.unshift([[port[0], bottom(box)], port]);
  const pods = isMaster && !end.pod && plan?.runtime ? [onCard(card, plan.pods)] : [];
  return [...firstClearPath({ ...end, parts: [...end.parts, ...pods] }, candidates), ...lane];
}

const isRules = ({ name, pod }: RouteEnd): boolean => name === NODE_RULES && !pod;

/** Path from a process or the rules to the lower edge of their card. */
function toLowerEdge(end: RouteEnd): Point[] {
  const { box, card } = end;
  const x = right(card) - PAD / 2;
  return box ? [...toLane(end, box, x), [x, bottom(card)]] : [[centreX(card), bottom(card)]];
}

/** The last card on the path of the users' requests. */
function calledService({ shown }: StageGeometry): ServicePlace | undefined {
  const entry = shown.find(({ from }) => from === "users");
  return shown.find(({ from }) => from === entry?.id) ?? entry;
}

/** Path from an external host to the gutter. Its data traffic does not pass the API load balancer. */
function outsideStart(layout: StageGeometry, host: string): Point[] {
  const [port] = controlLane(layout, host);
  return port ? [port, [gutterX(layout), port[1]]] : [];
}

/** Path to the user traffic lane. */
function toData(layout: StageGeometry, end: RouteEnd): Point[] {
  const { host, card, pod } = end;
  const last = calledService(layout);
  const row = centreY(layout.services);
  const y = layout.laneY;
  if (!layout.plans.has(host)) {
    const start = host === "users" ? line([right(card), row]) : outsideStart(layout, host);
    return [
      ...start,
      ...line(start.at(-1) ?? [gutterX(layout), row], row, last ? centreX(last.rect) : gutterX(layout), y),
    ];
  }
  const inner = pod?.below ?? toLowerEdge(end);
  return [...inner, ...dataLane(layout, card, inner.at(-1)?.[0] ?? centreX(card), y)];
}

function toApiServer({ card, plan, name, pod }: RouteEnd, server: RouteEnd): Point[] | undefined {
  const link = plan && !pod && server.name === "kube-apiserver" ? apiLink(plan, name) : undefined;
  return link?.map(([x, y]) => [card.x + x, card.y + y]);
}

function withinHost(a: RouteEnd, b: RouteEnd): Point[] | undefined {
  const [from, to] = [a.box, b.box];
  // No route unless both endpoints are drawn.
  if (!from || !to) return undefined;
  // The provider's card draws all instances of a component as one.
  if (a.host === PROVIDER_CARD && a.name === b.name) return undefined;
  const link = toApiServer(a, b) ?? toApiServer(b, a)?.toReversed();
  if (link) return link;
  const candidates = lanesOn(b.pod ? b : a).map((x) => [
    ...toLane(a, from, x),
    ...toLane(b, to, x).toReversed(),
  ]);
  const x = Math.min(right(from), right(to)) - 36;
  if (!a.pod && !b.pod && x > Math.max(from.x, to.x))
    candidates.unshift(from.y < to.y ? line([x, bottom(from)], to.y) : line([x, from.y], bottom(to)));
  return firstClearPath(a, candidates);
}

/** Follows the etcd rail, passing above the boxes of members in between. */
function betweenMembers(a: Rect, b: Rect, isNext: boolean): Point[] {
  if (a.x > b.x) return betweenMembers(b, a, isNext).toReversed();
  const y = centreY(a);
  const around = isNext ? [] : [right(a) + 4, a.y - 3, b.x - 4, y];
  return line([right(a), y], y, ...around, b.x);
}

/** One leg of user traffic. Between a pod and its own node's rules, it follows the card's lower edge. */
function dataLeg(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] {
  if (a.host === b.host && [a, b].every((end) => end.pod !== undefined || isRules(end))) {
    const [from = [], to = []] = [a, b].map((end) => end.pod?.below ?? toLowerEdge(end));
    return [...from, ...to.toReversed()];
  }
  return [...toData(layout, a), ...toData(layout, b).toReversed()];
}

/** A control message passes the load balancer, except between the masters and the cloud provider. */
function controlLeg(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] {
  const hosts = [a.host, b.host];
  const isDirect = hosts.includes("cloud") && hosts.some((host) => layout.masters.includes(host));
  // The last two points lead from the masters' line to the load balancer.
  const [from = [], to = []] = [a, b].map((end) =>
    toControl(layout, end).slice(0, isDirect ? -2 : undefined),
  );
  return [...from, ...to.toReversed()];
}

/** An API server's call to another machine's kubelet, or its response. */
function kubeletCall(layout: StageGeometry, a: RouteEnd, b: RouteEnd): Point[] | undefined {
  const [server, kubelet] = a.name === "kubelet" ? [b, a] : [a, b];
  if (server.name !== "kube-apiserver" || kubelet.name !== "kubelet" || a.host === b.host) return undefined;
  const points = bypassBalancer(layout, controlLeg(layout, server, kubelet));
  return server === a ? points : points.toReversed();
}

function pointsBetween(
  layout: StageGeometry,
  a: RouteEnd,
  b: RouteEnd,
  rules: readonly RouteEnd[],
): Point[] | undefined {
  if (a.host === b.host && ![a, ...rules, b].some(isRules)) return withinHost(a, b);
  if (a.name === "etcd" && b.name === "etcd" && a.box && b.box)
    return betweenMembers(a.box, b.box, Math.abs(a.box.x - b.box.x) - a.box.w < 40);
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

export interface RoutePoint {
  x: number;
  y: number;
  /** Direction of travel, radians. */
  angle: number;
}

/** Writes the point at `fraction` (0 … 1) of the route into `spot`, which avoids an allocation per sprite. */
export function pointAlongRoute(route: Route, fraction: number, spot: RoutePoint): RoutePoint {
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
      spot.x = x0 + dx * part;
      spot.y = y0 + dy * part;
      spot.angle = Math.atan2(dy, dx);
      return spot;
    }
    left -= length;
  }
  spot.x = points[0] ?? 0;
  spot.y = points[1] ?? 0;
  return spot;
}
