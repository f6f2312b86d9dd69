/** Lays out pods on their machine. */
import type { CardPlan } from "./card-plans";
import { bottom, onCard, rect, right, type Rect } from "../../shared/kit/geometry";
import type { PodLevel } from "../../shared/kit/pod-cell";
import type { StageLayout } from "./layout";

export interface PodPlace extends Rect {
  readonly level: PodLevel;
}

/** Pod positions by slot. Empty if there are so many pods that they are drawn as bars. */
export type PodPlaces = ReadonlyMap<number, PodPlace>;

/** The pods that a machine's card must fit. */
export interface PodNeeds {
  /** Slots for user pods. Equal on all machines of a kind, so that they look alike. */
  readonly slots: number;
  /** Length of the longest name. */
  readonly letters: number;
  /** Whether to reserve space for volumes below their pods. */
  readonly volumes: boolean;
  /** Slots of the visible system pods. */
  readonly opened: readonly number[];
  /** Slots of narrated or selected pods, which keep their names among squares. */
  readonly named: readonly number[];
}

/** The layout with its pods, by machine. */
export interface StagePlaces extends StageLayout {
  readonly pods: ReadonlyMap<string, PodPlaces>;
}

export const POD_GAP = 6;
/** Between two columns of large pods, a Service's lines have room for their arrowheads. */
const ARROW_GAP = 26;
export const VOLUME_HEIGHT = 21;
const HEIGHT = { name: 28, minName: 24, minCard: 47, maxCard: 56 };
const CHAR_WIDTH = 10.8;
const NAME_PADDING = 12;
/** Length of a name such as `web-x7k2p`. */
const MIN_CHARS = 9;
const MAX_CHARS = 28;
/** With more pods on a worker, each takes one line. */
const MAX_TWO_LINE_PODS = { default: 2, large: 6 };
/** The width that a pod takes beyond its name's, if there is room. Large text needs more for the status. */
const SPARE_WIDTH = { default: 44, large: 76 };
const SQUARE_SIZES = [26, 20, 14, 10, 7];

export const lettersIn = (w: number): number => Math.floor((w - NAME_PADDING) / CHAR_WIDTH + 0.01);
const widthOf = (letters: number): number =>
  Math.min(MAX_CHARS, Math.max(MIN_CHARS, letters)) * CHAR_WIDTH + NAME_PADDING;

/** Places pods with full names if they fit, otherwise in more and narrower columns. */
function withNames(
  area: Rect,
  slots: readonly number[],
  { letters, volumes }: PodNeeds,
  levels: readonly ("card" | "name")[],
  size: "default" | "large",
): PodPlaces | undefined {
  const columnsOf = (w: number): number => Math.floor((area.w + POD_GAP) / (w + POD_GAP));
  const whole = widthOf(letters);
  const spacing = 5 + (volumes ? VOLUME_HEIGHT : 0);
  // Few pods use fewer and wider columns. With large text, they fill two rows first.
  const wanted = size === "large" ? Math.ceil(slots.length / 2) : slots.length;
  const first = Math.min(columnsOf(whole), Math.max(2, wanted));
  for (let columns = Math.max(1, first); columns <= columnsOf(widthOf(0)); columns++) {
    const gap = size === "large" && columns === 2 ? ARROW_GAP : POD_GAP;
    const w = Math.min(whole + SPARE_WIDTH[size], (area.w + gap) / columns - gap);
    const rows = Math.ceil(slots.length / columns);
    const card = Math.max(
      HEIGHT.minCard,
      Math.min(HEIGHT.maxCard, Math.floor((area.h + 5) / rows) - spacing),
    );
    for (const level of levels) {
      const h = level === "card" ? card : HEIGHT.name;
      const step = h + spacing;
      if (rows * step - 5 > area.h) continue;
      const place = (at: number): Rect =>
        rect(area.x + (at % columns) * (w + gap), area.y + Math.floor(at / columns) * step, w, h);
      return new Map(slots.map((slot, at) => [slot, { ...place(at), level }]));
    }
  }
  return undefined;
}

/** Places pods as rows of squares, except those that keep their names. */
function asSquares(
  area: Rect,
  slots: readonly number[],
  side: number,
  needs: PodNeeds,
): PodPlaces | undefined {
  const places = new Map<number, PodPlace>();
  const gap = Math.ceil(side / 6) + 1;
  let { x, y } = area;
  let high = side;
  const nameHeight = Math.max(HEIGHT.minName, Math.min(HEIGHT.name, area.h));
  for (const slot of slots) {
    const isNamed = needs.named.includes(slot);
    const [w, h] = isNamed ? [Math.min(area.w, widthOf(needs.letters)), nameHeight] : [side, side];
    if (x + w > right(area)) [x, y, high] = [area.x, y + high + gap, side];
    high = Math.max(high, h);
    if (y + high > bottom(area)) return undefined;
    const level = isNamed ? "name" : side >= 20 ? "square" : "dot";
    places.set(slot, { x, y, w, h, level });
    x += w + gap;
  }
  return places;
}

function inArea(area: Rect, slots: readonly number[], needs: PodNeeds): PodPlaces | undefined {
  for (let names = area.w >= widthOf(0) ? needs.named.length : 0; ; names = Math.floor(names / 2)) {
    for (const side of SQUARE_SIZES) {
      const places = asSquares(area, slots, side, { ...needs, named: needs.named.slice(0, names) });
      if (places) return places;
    }
    if (names === 0) return undefined;
  }
}

export function placePods({ pods: area, runtime, ports, form }: CardPlan, needs: PodNeeds): PodPlaces {
  const slots = [...Array.from({ length: needs.slots }, (_, slot) => slot), ...needs.opened];
  if (!runtime) return inArea(area, slots, needs) ?? new Map();
  const isWorker = ports === undefined;
  const size = form === "large" ? form : "default";
  const levels =
    isWorker && needs.slots > MAX_TWO_LINE_PODS[size] ? (["name"] as const) : (["card", "name"] as const);
  // With large text, a pod's status matters more than the end of a long name.
  const places =
    (size === "large" && levels[0] === "card" ? withNames(area, slots, needs, ["card"], size) : undefined) ??
    withNames(area, slots, needs, levels, size) ??
    withNames(area, slots, { ...needs, volumes: false }, levels, size) ??
    inArea(area, slots, needs);
  return places ?? new Map();
}

/** A pod's rectangle on the stage, or undefined if it is not drawn individually. */
export function slotRect(
  { hosts, pods }: StagePlaces,
  host: string,
  slot: number | undefined,
): PodPlace | undefined {
  const [card, place] = [hosts.get(host), pods.get(host)?.get(slot ?? -1)];
  return card && place && { ...place, ...onCard(card, place) };
}

export const hasName = ({ level }: PodPlace): boolean => level === "card" || level === "name";
