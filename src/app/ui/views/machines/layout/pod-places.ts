/** Lays out pods on their machine: as tiles while they fit, and then as squares of decreasing size. */
import { textSizeOf, type CardPlan } from "./card-plans";
import { bottom, onCard, right, type Rect, type Size } from "../../shared/kit/geometry";
import { TILE } from "../../shared/kit/pod-tile";
import type { StageLayout } from "./layout";

export interface PodPlace extends Rect {
  readonly level: "tile" | "square" | "dot";
  /** The size of its text. */
  readonly font: number;
}

/** Pod positions by slot. Empty if there are so many pods that they are drawn as bars. */
export type PodPlaces = ReadonlyMap<number, PodPlace>;

/** A pod that is not ready. */
export interface PodStateNeed {
  readonly slot: number;
  /** The width at which its state is whole, in em. */
  readonly w: number;
  readonly isError: boolean;
}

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
  readonly states?: readonly PodStateNeed[];
  /** Set if a pod has failed: the slots up to the last user pod. Its state then takes the width of the empty ones. */
  readonly used?: number | undefined;
}

/** The layout with its pods, by machine. */
export interface StagePlaces extends StageLayout {
  readonly pods: ReadonlyMap<string, PodPlaces>;
}

export const POD_GAP = 6;
/** Between the two columns of several rows, a Service's lines have room for their marks. */
const LANE = 26;
export const VOLUME_HEIGHT = 21;
/** A tile is no larger than this, unless its name or its state needs the width. */
const MAX_TILE = { w: 124, h: 96 };
/** The lengths of a name's random suffix with its hyphen, of `web-x7k2p`, and of the longest name to fit. */
const LETTERS = { suffix: 6, default: 9, max: 28 };
/** The width that an error takes beyond its word, so that its name fits beside its back-off (em). */
const ERROR_SPARE = 3.5;
/** The smallest square that is a target for a pointer. */
const MIN_SQUARE = 24;
/** In an area of this width, names have the size for a projector if they fit, whatever the size of other text. */
const MIN_WIDTH_FOR_LARGE_TEXT = 200;
const SIDES = [48, 44, 40, 34, 29, MIN_SQUARE, 20, 16, 12, 9, 7];

const lettersIn = (w: number, font: number): number => Math.floor((w / font - TILE.across) / TILE.letter);
const widthOf = (letters: number, font: number): number =>
  (Math.min(LETTERS.max, letters) * TILE.letter + TILE.across) * font;
const heightOf = (rows: number, font: number): number => (rows * TILE.row + TILE.down) * font;

const largestFont = (area: Rect, font: number): number =>
  area.w >= MIN_WIDTH_FOR_LARGE_TEXT && area.h >= heightOf(1, textSizeOf("large"))
    ? textSizeOf("large")
    : font;

/** The requirements of one attempt to place tiles. */
interface Demands {
  readonly font: number;
  readonly rows: number;
  readonly letters: number;
  readonly volumes: boolean;
  readonly states: readonly PodStateNeed[];
}

/** Widens the tiles whose state needs it, at the expense of the others. Undefined if those get too narrow. */
function widthsIn(total: number, max: number, min: number, needed: readonly number[]): number[] | undefined {
  for (let w = max; w >= min; w--) {
    const widths = needed.map((one) => Math.max(w, one));
    if (widths.reduce((sum, one) => sum + one + POD_GAP, -POD_GAP) <= total) return widths;
  }
  return undefined;
}

/** Places tiles in as few rows as possible, so that a new pod makes the others narrower before it moves them down. */
function asTiles(
  area: Rect,
  slots: readonly number[],
  letters: number,
  demands: Demands,
): PodPlaces | undefined {
  const { font } = demands;
  const below = demands.volumes ? VOLUME_HEIGHT : 0;
  const widest = Math.max(MAX_TILE.w, widthOf(letters + 1, font));
  for (let rows = 1; rows <= slots.length; rows++) {
    const columns = Math.ceil(slots.length / rows);
    const max = Math.floor(Math.min(widest, (area.w + POD_GAP) / columns - POD_GAP));
    // A narrow tile is no taller than its four rows of text need.
    const tallest = Math.min(MAX_TILE.h, Math.max(4.8 * font, Math.round(0.8 * max)));
    const h = Math.min(Math.floor(tallest), Math.floor((area.h + POD_GAP) / rows) - POD_GAP - below);
    if (h < Math.max(MIN_SQUARE, heightOf(demands.rows, font))) return undefined;
    const places = new Map<number, PodPlace>();
    for (let row = 0; row < rows; row++) {
      const own = slots.slice(row * columns, (row + 1) * columns);
      const needed = (spare: number): number[] =>
        own.map((slot) => {
          const state = demands.states.find((one) => one.slot === slot);
          return state ? Math.min(area.w, Math.ceil((state.w + (state.isError ? spare : 0)) * font)) : 0;
        });
      const min = widthOf(demands.letters, font);
      const widths =
        (h < heightOf(3, font) && widthsIn(area.w, max, Math.max(min, max), needed(ERROR_SPARE))) ||
        widthsIn(area.w, max, min, needed(0));
      const [left = 0, second = 0] = widths ?? [];
      const gap = rows > 1 && columns === 2 ? Math.min(LANE, area.w - left - second) : POD_GAP;
      let { x } = area;
      for (const [at, w] of widths?.entries() ?? []) {
        places.set(own[at] ?? 0, { x, y: area.y + row * (h + below + POD_GAP), w, h, level: "tile", font });
        x += w + gap;
      }
    }
    if (places.size === slots.length) return places;
  }
  return undefined;
}

/** The size of a pod that stays a tile among squares. */
type Kept = readonly [slot: number, size: Size & Pick<PodPlace, "font">];

function inRows(
  area: Rect,
  slots: readonly number[],
  side: number,
  font: number,
  kept: readonly Kept[],
): PodPlaces | undefined {
  const [places, tiles] = [new Map<number, PodPlace>(), new Map(kept)];
  const gap = Math.min(POD_GAP, Math.ceil(side / 6) + 1);
  let { x, y } = area;
  let high = side;
  for (const slot of slots) {
    const tile = tiles.get(slot);
    const [w, h] = [tile?.w ?? side, Math.max(side, tile?.h ?? 0)];
    if (x + w > right(area)) [x, y, high] = [area.x, y + high + gap, side];
    high = Math.max(high, h);
    if (y + high > bottom(area) || w > area.w) return undefined;
    places.set(slot, {
      x,
      y,
      w,
      h,
      level: tile ? "tile" : side >= 20 ? "square" : "dot",
      font: tile?.font ?? font,
    });
    x += w + gap;
  }
  return places;
}

/** Errors keep their words and narrated pods their names, unless that would turn the other squares into dots. */
function asSquares(area: Rect, slots: readonly number[], font: number, needs: PodNeeds): PodPlaces {
  const largest = SIDES.find((side) => inRows(area, slots, side, font, [])) ?? 0;
  const sides = SIDES.filter((side) => side <= largest && (largest < MIN_SQUARE || side >= MIN_SQUARE));
  const [line, twoLines] = [Math.max(MIN_SQUARE, heightOf(1, font)), heightOf(2, font)];
  const nameFont = largestFont(area, font);
  const errors = (needs.states ?? []).filter(({ isError }) => isError);
  const kept = [
    ...errors.map(({ slot, w }): Kept => [
      slot,
      { w: Math.ceil(w * font), h: twoLines > area.h ? line : twoLines, font },
    ]),
    ...needs.named
      .filter((slot) => !errors.some((one) => one.slot === slot))
      .map((slot): Kept => {
        const letters = Math.max(LETTERS.default, Math.min(needs.letters, lettersIn(area.w, nameFont)));
        return [
          slot,
          { w: widthOf(letters, nameFont), h: Math.max(line, heightOf(1, nameFont)), font: nameFont },
        ];
      }),
  ].filter(([, { w }]) => w <= area.w);
  for (let count = kept.length; ; count = Math.floor(count / 2)) {
    for (const side of sides) {
      const places = inRows(area, slots, side, font, kept.slice(0, count));
      if (places) return places;
    }
    if (count === 0) return new Map();
  }
}

export function placePods({ pods: area, form }: CardPlan, needs: PodNeeds): PodPlaces {
  const font = textSizeOf(form);
  const { states = [], volumes } = needs;
  const errors = states.filter(({ isError }) => isError);
  const slots = [...Array.from({ length: needs.used ?? needs.slots }, (_, slot) => slot), ...needs.opened];
  // A name loses its suffix or its start, but no more, while there is another way.
  const letters = Math.max(LETTERS.suffix, needs.letters - LETTERS.suffix);
  const attemptsAt = (size: number): Demands[] => {
    const rows = area.h < heightOf(2, size) ? 1 : 2;
    const least = rows === 1 ? LETTERS.default : LETTERS.suffix;
    return [
      { font: size, rows, letters: Math.max(least, letters), volumes, states },
      { font: size, rows, letters: least, volumes, states },
      { font: size, rows, letters: least, volumes: false, states },
      { font: size, rows, letters: least, volumes: false, states: errors },
    ];
  };
  for (const demands of [...attemptsAt(largestFont(area, font)).slice(0, 2), ...attemptsAt(font)]) {
    const places = asTiles(area, slots, needs.letters, demands);
    if (places) return places;
  }
  return asSquares(area, slots, font, needs);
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

export const hasName = ({ level }: PodPlace): boolean => level === "tile";
