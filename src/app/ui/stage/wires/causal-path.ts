/** Numbered paths across the stage: through the actors of one decision, or along a chain of causes. */
import { actorPathsOf } from "../../../../shared/contracts/actors";
import { NODE_RULES } from "../../../../shared/contracts/stage-symbols";
import { firstPart } from "../../../../shared/text/path";
import { currentScene } from "../../store/cluster-store";
import { symbolMark } from "../../store/entity-mark";
import type { Highlighted } from "../../store/ui-store";
import { entityMark } from "../selection/entity";
import { bottom, centreY, right } from "../layout/geometry";
import { controlLane, isOutside } from "../layout/lanes";
import { processRect } from "../layout/layout";
import { slotRect } from "../layout/pod-places";
import { createRouter } from "./routes";
import type { StageGeometry, Route } from "./routes";
import { podsOn } from "../use-scene";
import { volumeMovePath } from "../volumes/volume-path";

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
}

/** Route endpoints for a caption's subjects: its scheduled pods if any, otherwise its processes. */
function endsOf({ about, path = [] }: Highlighted): string[] {
  const scene = currentScene();
  const ends = about.flatMap((id) => {
    const pod = scene?.pods[id];
    if (pod) return pod.node === "" ? [] : [`${pod.node}/${pod.name}/`];
    if (id.includes("/")) return scene?.hosts[firstPart(id)] ? [id] : [];
    return scene?.hosts[id]?.kind === "worker" ? [`${id}/kubelet`] : [];
  });
  const pods = ends.filter((id) => id.endsWith("/"));
  return (pods.length > 0 ? pods : ends).filter((id) => !path.includes(id)).slice(0, MAX_ENDS);
}

/** A write continues from the API server to the etcd on the same machine. */
const stagePaths = (beat: Highlighted): (readonly string[])[] =>
  actorPathsOf(beat).map((path) => (beat.wrote ? [...path, `${firstPart(path.at(-1) ?? "")}/etcd`] : path));

const pathText = ({ points }: Route): string => `M${points.join(" ")}`;

/**
 * The path of one decision from actor to actor. It ends where the decision was stored: only kubelets touch pods, and
 * they watch for changes rather than being called.
 */
function decisionPath(layout: StageGeometry, beat: Highlighted): CausalPath {
  const moved = beat.key === "pods-back" ? volumeMovePath(layout, beat) : undefined;
  if (moved) return moved;
  const route = createRouter(layout, podsOn);
  const ways = stagePaths(beat).map((path) => ({
    legs: path.slice(1).flatMap((to, i) => route(path[i] ?? "", to, []) ?? []),
    hops: path.flatMap((place, i) => discAt(layout, place, i + 1) ?? []),
  }));
  const seen = ways.filter(({ hops }) => hops.length > 1);
  // Several paths may end at the same position.
  const hops = new Map(seen.flatMap((way) => way.hops.map((hop) => [`${hop.x} ${hop.y}`, hop])));
  const paths = new Set((seen.length > 0 ? seen : ways).flatMap(({ legs }) => legs.map(pathText)));
  return { hops: [...hops.values()], paths: [...paths] };
}

/** The `data-entity` values of the captions' subjects and actors. */
export function marksOf(captions: readonly Highlighted[]): Set<string> {
  const scene = currentScene();
  return new Set(
    captions
      .flatMap((beat) => [...beat.about, ...(beat.key === "pods-back" ? [] : stagePaths(beat).flat())])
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
export const RADIUS = 11;

/** Offset between discs at the same position. */
const DISC_SPACING = 25;

/**
 * Places a disc clear of text: on a card's top edge, to the right of a process or external host, or at a pod's
 * bottom right corner. `others` is the number of discs already there.
 */
function discAt(layout: StageGeometry, place: string, number: number, others = 0): Hop | undefined {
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
  return {
    number,
    x: right(box) - others * DISC_SPACING,
    y: others > 0 ? bottom(box) + 3 : centreY(box) + 3,
  };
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
    if (leg) paths.push(pathText(leg));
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
    ? { ...chain, paths: decisionPath(layout, firstCaption).paths }
    : chain;
}
