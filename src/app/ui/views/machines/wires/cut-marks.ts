/** Places markers on cut or degraded wires: one per link, or one for a fully isolated host. */
import type { LinkView } from "../../../../worker/protocol/protocol";
import type { StageLayout } from "../layout/layout";
import { svgPath } from "../../shared/kit/geometry";
import { cardOf, controlLane, etcdLane } from "../layout/lanes";
import { PROVIDER_CARD } from "../layout/control-plane-plans";

export interface CutMark {
  readonly id: string;
  /** The ends of the link to heal. "*" means all hosts. */
  readonly a: string;
  readonly b: string;
  readonly x: number;
  readonly y: number;
  /** The wire (or the piece of it) that is cut. */
  readonly path: string;
  /** Names the other end. Empty if the position makes it clear. */
  readonly label: string;
  /** Set if the link is not cut but has delay or loss. */
  readonly bad?: LinkView;
}

interface Place {
  readonly x: number;
  readonly y: number;
  readonly path: string;
}

/** The distance between the marks of one wire. */
const STEP = 26;
/** The distance of a mark on etcd's wire from the member's line. The meter is in the middle. */
const BESIDE_MEMBER = 22;
const LOAD_BALANCER = "load-balancer";

const isCut = ({ cutAB, cutBA }: LinkView): boolean => cutAB || cutBA;
const isDegraded = (link: LinkView): boolean => !isCut(link) && (link.delay > 0 || link.lossPpm > 0);
const isCutBothWays = ({ cutAB, cutBA }: LinkView): boolean => cutAB && cutBA;

/** Machines that have one of these links to every other machine. */
function isolated(links: readonly LinkView[], machines: readonly string[]): readonly string[] {
  const cuts = new Map<string, number>();
  const known = new Set(machines);
  for (const link of links) {
    if (!known.has(link.a) || !known.has(link.b)) continue;
    cuts.set(link.a, (cuts.get(link.a) ?? 0) + 1);
    cuts.set(link.b, (cuts.get(link.b) ?? 0) + 1);
  }
  // A sole machine has no count, so it is not reported as isolated.
  return machines.filter((id) => cuts.get(id) === machines.length - 1);
}

/** The wire that leads to a machine. A hidden master has none. */
function wireOf(layout: StageLayout, id: string): Place | undefined {
  if (cardOf(layout, id) === PROVIDER_CARD) return undefined;
  const [from, to] = controlLane(layout, id);
  return from && to && { x: (from[0] + to[0]) / 2, y: (from[1] + to[1]) / 2, path: svgPath([from, to]) };
}

/** Neighbours have their mark on the wire between them. Any other link has its own line, just above the cards. */
function railBetween(layout: StageLayout, a: string, b: string): Place | undefined {
  const [first = "", last = ""] = layout.masters.filter((id) => id === a || id === b);
  const [, from, to] = etcdLane(layout, first, last);
  if (!from || !to) return undefined;
  const distance = layout.masters.indexOf(last) - layout.masters.indexOf(first);
  if (distance === 1) return { x: from[0] + BESIDE_MEMBER, y: from[1], path: svgPath([from, to]) };
  const y = layout.rows.masters.y - 2;
  return { x: to[0] - (distance - 1) * STEP - BESIDE_MEMBER, y, path: `M${from[0]} ${y}H${to[0]}` };
}

/** Orders a link's ends so that the marker is drawn at the worker, not at a master or the load balancer. */
function drawnEnd(layout: StageLayout, { a, b }: LinkView): readonly [string, string] {
  const shared = (id: string): boolean => id === LOAD_BALANCER || layout.masters.includes(cardOf(layout, id));
  if (a === LOAD_BALANCER) return [b, a];
  return shared(a) && b !== LOAD_BALANCER && !shared(b) ? [b, a] : [a, b];
}

function labelOf(link: LinkView, other: string, end: string): string {
  if (isCutBothWays(link) || !isCut(link)) return other === LOAD_BALANCER ? "" : other;
  return (link.a === end) === link.cutAB ? `→ ${other}` : `← ${other}`;
}

/** Every mark of the stage, in the order of the links. */
export function cutMarks(
  layout: StageLayout,
  links: readonly LinkView[],
  machines: readonly string[],
): readonly CutMark[] {
  const marked = links.filter((link) => isCut(link) || isDegraded(link));
  const alone = isolated(marked.filter(isCutBothWays), machines);
  const slowed = isolated(
    marked.filter(({ delay, lossPpm }) => delay + lossPpm > 0),
    machines,
  ).filter((id) => !alone.includes(id) && wireOf(layout, id));
  const marks: CutMark[] = [];
  const taken = new Map<string, number>();
  for (const id of alone) {
    const place = wireOf(layout, id);
    if (place) marks.push({ id: `${id} *`, a: id, b: "*", label: "", ...place });
  }
  for (const id of slowed) {
    const place = wireOf(layout, id);
    const own = marked.filter(({ a, b }) => a === id || b === id);
    const bad = own.find(({ a, b }) => a === LOAD_BALANCER || b === LOAD_BALANCER);
    if (place && bad) marks.push({ id: `${id} *`, a: id, b: "*", label: "", bad, ...place });
  }
  for (const link of marked) {
    if (isDegraded(link) && (slowed.includes(link.a) || slowed.includes(link.b))) continue;
    if (alone.includes(link.a) || alone.includes(link.b)) continue;
    const { id, a, b } = link;
    const bad = isDegraded(link) && { bad: link };
    if (layout.masters.includes(a) && layout.masters.includes(b)) {
      const place = railBetween(layout, a, b);
      const label = isCut(link) && !isCutBothWays(link) ? labelOf(link, b, a) : "";
      if (place) marks.push({ id, a, b, label, ...bad, ...place });
      continue;
    }
    const [end, other] = drawnEnd(layout, link);
    const place = wireOf(layout, end);
    if (!place) continue;
    const position = taken.get(end) ?? 0;
    taken.set(end, position + 1);
    // A cut to a single host is drawn beside the wire, which still serves the others.
    const beside = { x: place.x + STEP, y: place.y - position * STEP, path: "" };
    const label = labelOf(link, other, end);
    marks.push({
      id,
      a,
      b,
      label,
      ...bad,
      ...(other === LOAD_BALANCER && isCutBothWays(link) ? place : beside),
    });
  }
  return marks;
}
