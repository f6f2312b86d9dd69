/** Numbered paths across the stage: through the actors of one decision, or along a chain of causes. */
import { runsWorkloads } from "../../../../../shared/contracts/machine-roles";
import { actorPathsOf, watchesOf, type WatchView } from "../../../../../shared/contracts/actors";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import { firstPart, afterFirst } from "../../../../../shared/text/path";
import { currentScene } from "../../../core/scene/cluster-store";
import { symbolMark } from "../../../core/navigation/entity-mark";
import type { Highlighted } from "../../../core/settings/ui-store";
import { entityMark } from "../../selection/entity";
import { bottom, centreX, centreY, line, right, svgPath, type Point } from "../layout/geometry";
import { controlLane, isOutside, cardOf, portX } from "../layout/lanes";
import { processRect } from "../layout/layout";
import { slotRect } from "../layout/pod-places";
import { createRouter } from "./routes";
import type { StageGeometry, Route, Router } from "./routes";
import { podsOn } from "../../shared/use-scene";
import { volumeMovePath } from "../volumes/volume-path";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

/** Paths to more pods would clutter the stage. */
const MAX_ENDS = 4;

interface Hop {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

export interface CausalPath {
  readonly hops: readonly Hop[];
  readonly paths: readonly string[];
  /** The watch events that precede the paths. */
  readonly watches?: readonly string[];
}

/** Route endpoints for a caption's subjects: its scheduled pods if any, otherwise its processes. */
function endsOf({ about, path = [] }: Highlighted): string[] {
  const scene = currentScene();
  const ends = about.flatMap((id) => {
    const pod = scene?.pods[id];
    if (pod) return pod.node === "" ? [] : [`${pod.node}/${pod.name}/`];
    if (id.includes("/")) return scene?.hosts[firstPart(id)] ? [id] : [];
    return runsWorkloads(scene?.hosts[id]?.kind, scene?.controlPlane) ? [`${id}/kubelet`] : [];
  });
  const pods = ends.filter((id) => id.endsWith("/"));
  return (pods.length > 0 ? pods : ends).filter((id) => !path.includes(id)).slice(0, MAX_ENDS);
}

/** A write continues from the API server to the etcd on the same machine. */
const stagePaths = (beat: Highlighted): (readonly string[])[] =>
  actorPathsOf(beat).map((path) => (beat.wrote ? [...path, `${firstPart(path.at(-1) ?? "")}/etcd`] : path));

/** Repeated points are dropped, because they would leave an arrowhead without a direction. */
const pointsOf = ({ points }: Route): Point[] =>
  points.flatMap((x, at): Point[] => {
    const y = points[at + 1] ?? 0;
    return at % 2 === 1 || (x === points[at - 2] && y === points[at - 1]) ? [] : [[x, y]];
  });

/** Ends a line where it reaches a disc, so that its arrowhead stays visible. */
function upTo(points: readonly Point[], disc: Hop | undefined): string {
  const reach = RADIUS + 1;
  const last = points.findLastIndex(([x, y]) => !disc || Math.hypot(x - disc.x, y - disc.y) > reach + 2);
  const [from, to] = points.slice(last);
  if (!disc || !from || !to) return svgPath(points);
  const [dx, dy] = [Math.sign(to[0] - from[0]), Math.sign(to[1] - from[1])];
  return svgPath([
    ...points.slice(0, last + 1),
    dx ? [disc.x - dx * reach, to[1]] : [to[0], disc.y - dy * reach],
  ]);
}

/** The distance at which a watch runs beside the write. */
const WATCH_OFFSET = 6;
/** The distance of a watch from the boxes that it loops around. */
const WATCH_LOOP = 25;

/** A watch leads to the actor's disc. On one machine it passes outside the boxes, which are too close for an arrow. */
function watchPath(layout: StageGeometry, route: Router, { from, to }: WatchView): string[] {
  const disc = discAt(layout, to, 1);
  const server = firstPart(from) === firstPart(to) && processRect(layout, firstPart(from), "kube-apiserver");
  const isStacked = server && (processRect(layout, firstPart(to), afterFirst(to))?.x ?? 0) < right(server);
  if (disc && isStacked && server.w > MAX_ICON_WIDTH) {
    const [edge, side] = disc.x < centreX(server) ? [server.x, -1] : [right(server), 1];
    const x = edge + side * WATCH_LOOP;
    return [upTo([[edge, centreY(server)], ...line([x, centreY(server)], disc.y, disc.x)], disc)];
  }
  const leg = route(from, to, []);
  const points = leg
    ? pointsOf(leg).map(([x, y], at): Point => [x - WATCH_OFFSET, at === 0 && !server ? y : y - WATCH_OFFSET])
    : [];
  return points.length > 1 ? [upTo(points, disc)] : [];
}

/**
 * The path of one decision from actor to actor. It ends where the decision was stored: only kubelets touch pods, and
 * they watch for changes rather than being called.
 */
function decisionPath(layout: StageGeometry, beat: Highlighted): CausalPath {
  const moved = beat.key === "pods-back" ? volumeMovePath(layout, beat) : undefined;
  if (moved) return moved;
  const route = createRouter(layout, podsOn);
  const ways = stagePaths(beat).map((path) => {
    const [actor = ""] = path;
    const isLeft = isOnLeft(layout, actor);
    // The actor's side of its machine is left to the watch.
    const discs = path.map((place, i) =>
      discAt(
        layout,
        place,
        i + 1,
        0,
        i === 0
          ? isLeft
          : beat.key === "kubelet-called" || (!isLeft && firstPart(place) === firstPart(actor)),
      ),
    );
    const legs = path.slice(1).flatMap((to, i) => {
      const leg = route(path[i] ?? "", to, [], beat.key === "kubelet-called");
      return leg ? upTo(pointsOf(leg), discs[i + 1]) : [];
    });
    return { legs, hops: discs.flatMap((disc) => disc ?? []) };
  });
  const seen = ways.filter(({ hops }) => hops.length > 1);
  // Several paths may end at the same position.
  const hops = new Map(seen.flatMap((way) => way.hops.map((hop) => [`${hop.x} ${hop.y}`, hop])));
  const paths = new Set((seen.length > 0 ? seen : ways).flatMap(({ legs }) => legs));
  const watches = new Set(watchesOf(beat).flatMap((watch) => watchPath(layout, route, watch)));
  return { hops: [...hops.values()], paths: [...paths], watches: [...watches] };
}

/** The `data-entity` values of the captions' subjects and actors. */
export function marksOf(captions: readonly Highlighted[]): Set<string> {
  const scene = currentScene();
  return new Set(
    captions
      .flatMap((beat) => [
        ...beat.about,
        ...watchesOf(beat).map(({ from }) => from),
        ...(beat.key === "pods-back" ? [] : stagePaths(beat).flat()),
      ])
      .flatMap((id) => {
        if (scene?.pods[id]) return entityMark("pod", id);
        const workload = scene?.workloads[id];
        if (workload)
          return [entityMark("workload", id), ...workload.pods.map((uid) => entityMark("pod", uid))];
        if (scene?.services[id]) return entityMark("service", id);
        if (scene?.volumes[id]) return entityMark("volume", id);
        if (id.endsWith(`/${NODE_RULES}`)) return symbolMark("rules", firstPart(id));
        return entityMark(id.includes("/") ? "process" : "host", id);
      }),
  );
}

/** Locates a hop at its subject pod or machine if that node reported it, otherwise at the actor. */
function placeOf(caption: Highlighted): string | undefined {
  const [actor] = caption.path ?? [];
  const host = caption.about.find((id) => currentScene()?.hosts[id]);
  const own =
    actor === undefined || actor.endsWith("/kubelet") ? endsOf({ ...caption, path: [] })[0] : undefined;
  return own ?? actor ?? (host === undefined ? undefined : `${host}/`);
}

/** Radius of a numbered disc. */
export const RADIUS = 10;

/** Offset between discs at the same position. */
const DISC_SPACING = 25;

/** A narrower box shows only an icon. */
const MAX_ICON_WIDTH = 40;
/** The distance of a disc's centre from its box, so that it covers only the box's padding. */
const DISC_OUTSET = 5;

function isOnLeft(layout: StageGeometry, place: string): boolean {
  const [host = "", process = ""] = place.split("/");
  const [card, box] = [layout.hosts.get(host), processRect(layout, host, process)];
  if (process === "kubelet" && layout.plans.get(host)?.port !== undefined) return true;
  return card !== undefined && box !== undefined && right(box) <= portX(layout, host, card);
}

/**
 * Places a disc clear of text: on a card's top edge, beside a process or external host, or at a pod's bottom right
 * corner. `others` is the number of discs already there.
 */
function discAt(
  layout: StageGeometry,
  place: string,
  number: number,
  others = 0,
  isLeft = isOnLeft(layout, place),
): Hop | undefined {
  const [host = "", process = "", inPod] = place.split("/");
  const card = layout.hosts.get(host);
  if (!card) return undefined;
  const [port] = isOutside(host) ? controlLane(layout, host) : [];
  if (port) return { number, x: port[0] + RADIUS + others * DISC_SPACING, y: port[1] };
  const slot = inPod === undefined ? undefined : podsOn(host).find(({ name }) => name === process)?.slot;
  const pod = slotRect(layout, host, slot);
  if (pod) return { number, x: right(pod) - others * DISC_SPACING, y: bottom(pod) };
  const box = processRect(layout, host, process);
  // A collapsed process is represented by its machine.
  if (!box) return { number, x: right(card) - 14 - others * DISC_SPACING, y: card.y };
  if (others > 0) return { number, x: right(box) - others * DISC_SPACING, y: bottom(box) + DISC_OUTSET };
  // On the provider's card, lines meet the sides of etcd and the API server.
  if (cardOf(layout, host) === PROVIDER_CARD && box.x < centreX(card))
    return { number, x: centreX(box), y: box.y };
  if (box.w <= MAX_ICON_WIDTH) return { number, x: centreX(box), y: bottom(box) + RADIUS };
  return { number, x: isLeft ? box.x - DISC_OUTSET : right(box) + DISC_OUTSET, y: centreY(box) };
}

/** Connects consecutive hops of a chain, numbered from `first`. */
function chainPath(layout: StageGeometry, chain: readonly Highlighted[], first: number): CausalPath {
  const route = createRouter(layout, podsOn);
  const hopCounts = new Map<string, number>();
  const hops: Hop[] = [];
  const paths: string[] = [];
  let before: string | undefined;
  for (const [at, caption] of chain.entries()) {
    const place = placeOf(caption);
    if (place === undefined) continue;
    const others = hopCounts.get(place) ?? 0;
    const hop = discAt(layout, place, first + at, others);
    if (!hop) continue;
    hopCounts.set(place, others + 1);
    hops.push(hop);
    const leg = before === undefined || before === place ? undefined : route(before, place, []);
    if (leg) paths.push(upTo(pointsOf(leg), hop));
    before = place;
  }
  return { hops, paths };
}

/** A highlighted beat, chain of causes, or single hop of a chain. */
export interface StageHighlight {
  readonly captions: readonly Highlighted[];
  /** Number of the first hop; undefined for a beat. */
  readonly first: number | undefined;
}

export function causalPathOf(layout: StageGeometry, { captions, first }: StageHighlight): CausalPath {
  const [firstCaption] = captions;
  if (first === undefined) return firstCaption ? decisionPath(layout, firstCaption) : { hops: [], paths: [] };
  const chain = chainPath(layout, captions, first);
  return captions.length === 1 && firstCaption
    ? { ...decisionPath(layout, firstCaption), hops: chain.hops }
    : chain;
}
