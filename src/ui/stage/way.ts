/** Ways over the stage: of one decision from hand to hand, or of a chain of causes from one to the next. */
import { handsOf } from "../../shared/hands";
import { firstPart } from "../../shared/path";
import { currentScene } from "../store/cluster-store";
import type { CaptionView } from "../../worker/protocol/protocol";
import { entityMark } from "./entity";
import { bottom, centreY, right } from "./layout/geometry";
import { controlLane, isOutside } from "./layout/lanes";
import { processRect } from "./layout/layout";
import { slotRect } from "./layout/pod-places";
import { createRouter } from "./routes";
import type { Picture, Route } from "./routes";
import { podsOn } from "./use-scene";
import { volumeWay } from "./volume-way";

/** Pods to which a way is drawn; more would be a net. */
const MOST_ENDS = 4;

interface Hop {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

export interface Way {
  readonly hops: readonly Hop[];
  readonly paths: readonly string[];
}

/** The processes on the stage that a thing stands for: itself, or the pod where it is drawn. */
function endsOf({ about, path = [] }: CaptionView): string[] {
  const scene = currentScene();
  const ends = about.flatMap((id) => {
    const pod = scene?.pods[id];
    if (pod) return pod.node === "" ? [] : [`${pod.node}/${pod.name}/`];
    if (id.includes("/")) return scene?.hosts[firstPart(id)] ? [id] : [];
    return scene?.hosts[id]?.kind === "worker" ? [`${id}/kubelet`] : [];
  });
  const pods = ends.filter((id) => id.endsWith("/"));
  return (pods.length > 0 ? pods : ends).filter((id) => !path.includes(id)).slice(0, MOST_ENDS);
}

/** A write goes on from the API server that took it to the etcd beside it. */
const stagePaths = (beat: CaptionView): (readonly string[])[] =>
  handsOf(beat).map((path) => (beat.wrote ? [...path, `${firstPart(path.at(-1) ?? "")}/etcd`] : path));

const pathText = ({ points }: Route): string => `M${points.join(" ")}`;

/**
 * The way that one decision took: from hand to hand. It ends where it was written down. Nobody but a kubelet ever
 * touches a pod, and no kubelet is told: it looks for itself.
 */
function decisionWay(layout: Picture, beat: CaptionView): Way {
  const moved = beat.key === "pods-back" ? volumeWay(layout, beat) : undefined;
  if (moved) return moved;
  const route = createRouter(layout, podsOn);
  const ways = stagePaths(beat).map((path) => ({
    legs: path.slice(1).flatMap((to, i) => route(path[i] ?? "", to, []) ?? []),
    hops: path.flatMap((place, i) => discAt(layout, place, i + 1) ?? []),
  }));
  const seen = ways.filter(({ hops }) => hops.length > 1);
  // Several may end at the same place.
  const hops = new Map(seen.flatMap((way) => way.hops.map((hop) => [`${hop.x} ${hop.y}`, hop])));
  const paths = new Set((seen.length > 0 ? seen : ways).flatMap(({ legs }) => legs.map(pathText)));
  return { hops: [...hops.values()], paths: [...paths] };
}

/** What the beat speaks of, and who had a hand in it, as the stage marks them. */
export function marksOf(told: readonly CaptionView[]): Set<string> {
  const scene = currentScene();
  return new Set(
    told
      .flatMap((beat) => [...beat.about, ...(beat.key === "pods-back" ? [] : stagePaths(beat).flat())])
      .flatMap((id) => {
        if (scene?.pods[id]) return entityMark("pod", id);
        const workload = scene?.workloads[id];
        if (workload)
          return [entityMark("workload", id), ...workload.pods.map((uid) => entityMark("pod", uid))];
        if (scene?.services[id]) return entityMark("service", id);
        if (scene?.volumes[id]) return entityMark("volume", id);
        return entityMark(id.includes("/") ? "process" : "host", id);
      }),
  );
}

/** Where a hop stands: at the pod or machine that it is about when its own node tells of it, else at who decided. */
function placeOf(caption: CaptionView): string | undefined {
  const [actor] = caption.path ?? [];
  const host = caption.about.find((id) => currentScene()?.hosts[id]);
  const own =
    actor === undefined || actor.endsWith("/kubelet") ? endsOf({ ...caption, path: [] })[0] : undefined;
  return own ?? actor ?? (host === undefined ? undefined : `${host}/`);
}

/** Of the disc with a number. */
export const RADIUS = 11;

/** Between the numbers of hops that stand at the same place. */
const STEP = 25;

/**
 * A disc lies where there are no words: on the upper edge of a card, at the right of a process and of the outside
 * world, at the lower right corner of a pod. `others`: so many lie there already.
 */
function discAt(layout: Picture, place: string, number: number, others = 0): Hop | undefined {
  const [host = "", process = "", inPod] = place.split("/");
  const card = layout.hosts.get(host);
  if (!card) return undefined;
  const [port] = isOutside(host) ? controlLane(layout, host) : [];
  if (port) return { number, x: port[0] + RADIUS + others * STEP, y: port[1] };
  const slot = inPod === undefined ? undefined : podsOn(host).find(({ name }) => name === process)?.slot;
  const pod = slotRect(layout, host, slot);
  if (pod) return { number, x: right(pod) - others * STEP, y: bottom(pod) };
  const box = processRect(layout, host, process);
  // A machine stands for what is folded in it.
  if (!box) return { number, x: right(card) - 14 - others * STEP, y: card.y };
  return { number, x: right(box) - others * STEP, y: others > 0 ? bottom(box) + 3 : centreY(box) + 3 };
}

/** From each hop of a chain to the next; they are numbered from `first` on. */
function chainWay(layout: Picture, chain: readonly CaptionView[], first: number): Way {
  const route = createRouter(layout, podsOn);
  const standing = new Map<string, number>();
  const hops: Hop[] = [];
  const paths: string[] = [];
  let before: string | undefined;
  for (const [at, caption] of chain.entries()) {
    const place = placeOf(caption);
    if (place === undefined) continue;
    const others = standing.get(place) ?? 0;
    const hop = discAt(layout, place, first + at, others);
    if (!hop) continue;
    standing.set(place, others + 1);
    hops.push(hop);
    const leg = before === undefined || before === place ? undefined : route(before, place, []);
    if (leg) paths.push(pathText(leg));
    before = place;
  }
  return { hops, paths };
}

/** What is lit: a beat, or a chain of causes, or one hop of it, with the number that it has there. */
export interface Lit {
  readonly captions: readonly CaptionView[];
  /** undefined for a beat. */
  readonly first: number | undefined;
}

export function wayOf(layout: Picture, { captions, first }: Lit): Way {
  const [one] = captions;
  if (first === undefined) return one ? decisionWay(layout, one) : { hops: [], paths: [] };
  const chain = chainWay(layout, captions, first);
  return captions.length === 1 && one ? { ...chain, paths: decisionWay(layout, one).paths } : chain;
}
