/**
 * Routes a request's legs between measured boxes. Inside a machine, lines run beside and between the pods: on the left
 * towards the rules, and on the right away from them. Between machines, they run in a lane below them.
 */
import { bottom, right, type Point, type Rect } from "../../shared/kit/geometry";

export interface End {
  readonly kind: "pod" | "rules" | "node" | "outside";
  readonly box: Rect;
  /** The machine's name and the box of its pods. Absent outside the machines. */
  readonly host?: string;
  readonly pods?: Rect;
  /** A hop's box lies between the machine's rules and its pods. */
  readonly hasHopBox?: boolean;
}

/** Distances in em. */
const BESIDE_PODS = 0.45;
const ABOVE_POD = 0.65;
const POD_INSET = 1.2;
const LABEL_HEIGHT = 1.4;
/** A share of the machine's width. */
const NODE_ENTRY = 0.85;

/** The line from an end to the side of its machine's pods. */
function toSide({ kind, box, pods = box }: End, isLeft: boolean, em: number): Point[] {
  const side = isLeft ? pods.x - BESIDE_PODS * em : right(pods) + BESIDE_PODS * em;
  if (kind === "rules") return [[side, bottom(box)]];
  const [x, y] = [box.x + (isLeft ? POD_INSET * em : box.w * 0.7), box.y - ABOVE_POD * em];
  return [
    [x, box.y],
    [x, y],
    [side, y],
  ];
}

function toLane(end: End, isLeft: boolean, lane: number, em: number): Point[] {
  const { kind, box, pods = box } = end;
  const isCovered = kind === "rules" || bottom(pods) - bottom(box) > em;
  // A line to a machine stays clear of its first pods, so that it does not seem to reach one.
  const start: Point = [
    box.x + box.w * (kind === "node" ? NODE_ENTRY : 0.5),
    kind === "outside" ? box.y : bottom(box),
  ];
  const points = isCovered ? toSide(end, isLeft, em) : [start];
  return [...points, [points.at(-1)?.[0] ?? 0, lane]];
}

/** Arrives above the first pod, beside its label. With enough room, it passes above the line that returns to a pod. */
function upToRules({ box, pods = box }: End, rules: number, em: number): readonly Point[] {
  const [start, end] = [box.x + POD_INSET * em, pods.x + POD_INSET * em];
  const y = Math.min(box.y - ABOVE_POD * em, Math.max(box.y - 2 * ABOVE_POD * em, rules + LABEL_HEIGHT * em));
  return [
    [start, box.y],
    [start, y],
    [end, y],
    [end, rules],
  ];
}

export function routeOf(from: End, to: End, lane: number, em: number): readonly Point[] {
  const isLeft = to.kind === "rules";
  if (from.kind === "outside" && to.kind === "outside") {
    const y = to.box.y + to.box.h / 2;
    return [
      [right(from.box), y],
      [to.box.x, y],
    ];
  }
  if (from.host === to.host && from.kind === "rules" && to.kind === "node") {
    const start = toSide(from, false, em);
    return [...start, [start[0]?.[0] ?? 0, (to.pods ?? to.box).y]];
  }
  if (from.host === undefined || from.host !== to.host || from.kind === "node" || to.kind === "node")
    return [...toLane(from, isLeft, lane, em), ...toLane(to, isLeft, lane, em).toReversed()];
  const [out, back] = [toSide(from, isLeft, em), toSide(to, isLeft, em)];
  const isTopRow = Math.abs(from.box.y - (from.pods?.y ?? 0)) < 2;
  if (isLeft && isTopRow && !from.hasHopBox) return upToRules(from, bottom(to.box), em);
  const isSameRow = from.kind === to.kind && Math.abs(from.box.y - to.box.y) < 2;
  return isSameRow ? [...out.slice(0, 2), ...back.slice(0, 2).toReversed()] : [...out, ...back.toReversed()];
}
