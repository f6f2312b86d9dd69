/** Arrows on the map's lines: for the watch and the writes of one decision, or for a chain of causes. */
import { runsWorkloads } from "../../../../../shared/contracts/machine-roles";
import { watchesOf } from "../../../../../shared/contracts/actors";
import { firstPart } from "../../../../../shared/text/path";
import { currentScene } from "../../../core/scene/cluster-store";
import type { Highlighted } from "../../../core/settings/ui-store";
import { centreY, right, type Point } from "../../shared/kit/geometry";
import { cardOf } from "../layout/lanes";
import { processRect } from "../layout/layout";
import { slotRect } from "../layout/pod-places";
import { stagePaths } from "../../selection/beat-actors";
import { discRadius, placeDiscs, type Hop } from "./discs";
import { createRouter } from "./routes";
import type { StageGeometry, Route } from "./routes";
import { podsOn } from "../../shared/use-scene";
import { volumeMovePath } from "../volumes/volume-path";

/** Paths to more pods would clutter the stage. */
const MAX_ENDS = 4;

type Arrow = readonly Point[];

export interface CausalPath {
  /** The numbers of a chain's actors. */
  readonly hops: readonly Hop[];
  /** The place of the sign for a rejected request. */
  readonly stop?: Hop | undefined;
  readonly paths: readonly Arrow[];
  /** The watch events that precede the paths. */
  readonly watches?: readonly Arrow[];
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

const directionOf = ([x0, y0]: Point, [x, y]: Point): Point => [Math.sign(x - x0), Math.sign(y - y0)];

/** The corners of a route. Repeated points would leave an arrowhead without a direction. */
export function cornersOf(route: Route | undefined): Point[] {
  const flat = route?.points ?? [];
  const points = flat.flatMap((x, at): Point[] => {
    const y = flat[at + 1] ?? 0;
    return at % 2 === 1 || (x === flat[at - 2] && y === flat[at - 1]) ? [] : [[x, y]];
  });
  return points.filter((point, at) => {
    const [before, after] = [points[at - 1], points[at + 1]];
    return !before || !after || directionOf(before, point).join() !== directionOf(point, after).join();
  });
}

/** The unit vector to the left of a segment's direction of travel. */
function leftOf(from: Point | undefined, to: Point | undefined): Point {
  const [dx, dy] = from && to ? directionOf(from, to) : [0, 0];
  return [dy, -dx];
}

/** The distance at which a watch runs beside the write that returns on the same line. */
const WATCH_OFFSET = 6;

const shiftedLeft = (points: Arrow): Arrow =>
  points.map((point, at) => {
    const [before, after] = [leftOf(points[at - 1], point), leftOf(point, points[at + 1])];
    return [
      point[0] + WATCH_OFFSET * (before[0] + after[0]),
      point[1] + WATCH_OFFSET * (before[1] + after[1]),
    ];
  });

/** The distance of a disc from its arrow. */
const DISC_GAP = 3;

/** Beside the longest segment. */
function besideArrow(points: Arrow, offset: number): Hop {
  const segments = points.slice(1).map((to, at): [Point, Point] => [points[at] ?? to, to]);
  const lengthOf = ([[x0, y0], [x, y]]: [Point, Point]): number => Math.hypot(x - x0, y - y0);
  const [from, to] = segments.reduce((longest, one) => (lengthOf(one) > lengthOf(longest) ? one : longest));
  const [dx, dy] = leftOf(from, to);
  return { number: 0, x: (from[0] + to[0]) / 2 + dx * offset, y: (from[1] + to[1]) / 2 + dy * offset };
}

interface Arrows {
  readonly watches: readonly Arrow[];
  readonly paths: readonly Arrow[];
}

/**
 * The arrows of one decision. They end where the decision was stored: only kubelets touch pods, and they watch for
 * changes rather than being called.
 */
function arrowsOf(layout: StageGeometry, beat: Highlighted): Arrows {
  const route = createRouter(layout, podsOn);
  const arrow = (from: string, to: string): Arrow[] => {
    const corners = cornersOf(route(from, to, [], beat.key === "kubelet-called"));
    return corners.length > 1 ? [corners] : [];
  };
  const ways = stagePaths(beat).map((path) => ({
    actor: path[0],
    legs: path.slice(1).flatMap((to, at) => arrow(path[at] ?? "", to)),
  }));
  const watches = watchesOf(beat).flatMap(({ from, to }) => {
    const isAnswered = ways.some(({ actor, legs }) => actor === to && legs.length > 0);
    // Icons leave no room for a second arrow.
    const hasRoom = [from, to].every(
      (end) => layout.plans.get(cardOf(layout, firstPart(end)))?.form !== "signs",
    );
    return arrow(from, to).map((points) => (isAnswered && hasRoom ? shiftedLeft(points) : points));
  });
  return {
    watches,
    paths: ways.flatMap(({ legs }) => legs),
  };
}

/** Locates a hop at its subject pod or machine if that node reported it, otherwise at the actor. */
function placeOf(caption: Highlighted): string | undefined {
  const [actor] = caption.path ?? [];
  const host = caption.about.find((id) => currentScene()?.hosts[id]);
  const own =
    actor === undefined || actor.endsWith("/kubelet") ? endsOf({ ...caption, path: [] })[0] : undefined;
  return own ?? actor ?? (host === undefined ? undefined : `${host}/`);
}

/** At the right edge of a pod, a component or an external host. A collapsed process is represented by its machine. */
function besidePlace(layout: StageGeometry, place: string, number: number): Hop[] {
  const [host = "", process = "", inPod] = place.split("/");
  const slot = inPod === undefined ? undefined : podsOn(host).find(({ name }) => name === process)?.slot;
  const card = layout.hosts.get(host);
  const box = slotRect(layout, host, slot) ?? processRect(layout, host, process);
  if (box) return [{ number, x: right(box), y: centreY(box) }];
  if (!card) return [];
  return [{ number, x: right(card), y: layout.plans.has(cardOf(layout, host)) ? card.y : centreY(card) }];
}

/** A highlighted beat, chain of causes, or single hop of a chain. */
export interface StageHighlight {
  readonly captions: readonly Highlighted[];
  /** Number of the first hop; undefined for a beat. */
  readonly first: number | undefined;
}

const distinct = (arrows: readonly Arrow[]): readonly Arrow[] => [
  ...new Map(arrows.map((one) => [one.join(), one])).values(),
];

/**
 * A chain numbers its actors, and draws only their own watches and writes, because one
 * cause does not call the next.
 */
export function causalPathOf(layout: StageGeometry, { captions, first }: StageHighlight): CausalPath {
  const [beat] = captions;
  const moved = first === undefined && beat?.key === "pods-back" ? volumeMovePath(layout, beat) : undefined;
  if (moved) return { ...moved, hops: placeDiscs(layout, moved.hops, []) };
  const arrows = (first === undefined ? captions.slice(0, 1) : captions).map((caption) =>
    arrowsOf(layout, caption),
  );
  const [paths = [], watches = []] = (["paths", "watches"] as const).map((kind) =>
    distinct(arrows.flatMap((one) => one[kind])),
  );
  const placed = (wanted: readonly Hop[]): Hop[] => placeDiscs(layout, wanted, [...paths, ...watches]);
  if (first !== undefined) {
    const actors = captions.flatMap((caption, at) => besidePlace(layout, placeOf(caption) ?? "", first + at));
    return { hops: placed(actors), paths, watches };
  }
  const refused = beat?.key === "refused" ? paths.slice(-1) : [];
  const [stop] = placed(refused.map((points) => besideArrow(points, discRadius(layout) + DISC_GAP)));
  return { hops: [], stop, paths, watches };
}
