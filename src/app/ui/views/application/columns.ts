/** Divides the picture's width among its columns, in em. */
import { namespaceOf, type Card, type Drawing, type Link, type Tier } from "./drawing";
import { clamp, naturalWidth, PADDING, titleWidth } from "./sizes";
import {
  gridOf,
  headerWidth,
  minFrameWidth,
  USED_GAP,
  type GridOptions,
  type PodGrid,
} from "./workload-layout";

export interface Shape extends GridOptions {
  /** Each card is below the one that calls it, instead of beside it. */
  readonly isStacked: boolean;
}

/** The distance between parallel lines, and the most lanes for calls and for the lines from Services. */
export const LANE = { w: 0.6, calls: 6, trunks: 3 };

/** The facts about a drawing that no size changes. */
export interface Structure {
  /** By the key of a card. */
  readonly linksFrom: ReadonlyMap<string, readonly Link[]>;
  /** By tier, the keys of the cards that lead to its workload from the column of the Services. */
  readonly frontsOf: ReadonlyMap<string, readonly string[]>;
  /** By tier, the calls of its workload. One to the next tier's first card comes last. */
  readonly callsOf: ReadonlyMap<string, readonly Link[]>;
  /** The calls that lead straight down to the next tier. */
  readonly direct: ReadonlySet<Link>;
  readonly lanes: { readonly calls: number; readonly trunks: number };
}

export function structureOf({ entries, tiers, links }: Drawing): Structure {
  const linksFrom = Map.groupBy(links, ({ from }) => from);
  const fronts = new Set(tiers.flatMap((tier) => tier.fronts.map(({ key }) => key)));
  const selections = Map.groupBy(
    links.filter(({ from, isAlias }) => fronts.has(from) && !isAlias),
    ({ to }) => to,
  );
  const frontsOf = new Map(
    [...selections].map(([to, all]) => [to, [...new Set(all.map(({ from }) => from))]]),
  );
  const direct = new Set<Link>();
  const callsOf = new Map(
    tiers.map((tier, index) => {
      const { key } = tier;
      const below = tiers[index + 1];
      const calls = linksFrom.get(key)?.filter(({ call }) => call) ?? [];
      // A straight line into another namespace would cross its name.
      const next = calls.find(
        ({ to }) => to === below?.fronts[0]?.key && namespaceOf(below) === namespaceOf(tier),
      );
      if (next) direct.add(next);
      return [key, [...calls.filter((link) => link !== next), ...(next ? [next] : [])]];
    }),
  );
  const targets = [
    ...entries.flatMap(({ key }) => linksFrom.get(key) ?? []),
    ...[...callsOf.values()].flat(),
    ...links.filter(({ isAlias }) => isAlias),
  ]
    .filter(
      (link) =>
        !direct.has(link) && (link.from !== "users" || fronts.has(link.to)) && link.from !== "balancer",
    )
    .map(({ to }) => to);
  const spans = tiers.some((tier) =>
    frontsOf.get(tier.key)?.some((key) => !tier.fronts.some((one) => one.key === key)),
  );
  const trunks =
    Math.max(0, ...[...frontsOf.values()].map(({ length }) => length)) + Number(spans && fronts.size > 1);
  const lanes = { calls: Math.min(LANE.calls, new Set(targets).size), trunks: clamp(1, trunks, LANE.trunks) };
  return { linksFrom, frontsOf, callsOf, direct, lanes };
}

interface Span {
  readonly x: number;
  readonly w: number;
}

export interface Columns {
  readonly entry: Span;
  readonly front: Span;
  readonly frameX: number;
  readonly usedWidth: number;
  /** By tier. */
  readonly frames: ReadonlyMap<string, { readonly grid: PodGrid; readonly w: number }>;
  /** The first lane of the calls, and of the lines from Services. */
  readonly laneX: number;
  readonly trunkX: number;
  /** The end of the space for the labels of calls. */
  readonly right: number;
}

/** The least and the preferred width of a column of cards. */
function rangeOf(cards: readonly Card[], least: number, most: number): readonly [number, number] {
  if (cards.length === 0) return [0, 0];
  const titles = Math.max(...cards.map(titleWidth)) + 2 * PADDING.x;
  const min = clamp(least, Math.max(titles, cards.some(({ notes }) => notes[0]) ? 12 : 0), 14.5);
  return [min, clamp(min, Math.max(...cards.map(naturalWidth)), most)];
}

function rangesOf({ entries, tiers }: Drawing, { lanes }: Structure, shape: Shape) {
  const fronts = tiers.flatMap((tier) => tier.fronts);
  const laned = lanes.calls > 0 ? 1.3 + LANE.w * lanes.calls : 0;
  const [entryMin, entryBest] = rangeOf(entries, 11, 20);
  const ranges = {
    entry: [
      entryMin,
      entries[0] ? Math.max(entryBest, shape.isColumn || shape.isStacked ? 18 : 13) : 0,
    ] as const,
    front: rangeOf(fronts, 8, 18),
    used: rangeOf(
      tiers.flatMap(({ used }) => used),
      10.5,
      20,
    ),
    gutter: shape.isFolded ? 0 : shape.isStacked ? laned : Math.max(laned, entries[0] ? 2 : 0),
    trunk: fronts[0] || shape.isFolded ? 1.2 + LANE.w * lanes.trunks : 0,
  };
  const rowWidth = (tier: Tier): number =>
    minFrameWidth(tier, shape) + (tier.used[0] ? USED_GAP + ranges.used[0] : 0);
  const row = Math.max(0, ...tiers.map(rowWidth));
  const cards = shape.isStacked ? Math.max(entryMin, ranges.front[0], row) : entryMin + ranges.front[0] + row;
  return { ...ranges, min: cards + ranges.gutter + ranges.trunk + 2 * MARGIN };
}

export const MARGIN = 0.6;

export const minWidthOf = (drawing: Drawing, structure: Structure, shape: Shape): number =>
  rangesOf(drawing, structure, shape).min;

/** Pods get spare width first, then the text of the cards, and then the lines. */
export function columnsOf(drawing: Drawing, structure: Structure, shape: Shape, width: number): Columns {
  const { entry, front, used, gutter, trunk } = rangesOf(drawing, structure, shape);
  const free = width - 2 * MARGIN - gutter - trunk;
  const rowSpace = shape.isStacked ? free : free - entry[0] - front[0];
  const spaceOf = (tier: Tier, row: number, usedWidth: number): number =>
    row - (tier.used[0] ? USED_GAP + usedWidth : 0);
  const tiers = drawing.tiers
    .filter(({ workload }) => workload)
    .map((tier) => {
      const links = structure.linksFrom.get(tier.key) ?? [];
      return { tier, grid: gridOf(tier, links, spaceOf(tier, rowSpace, used[0]), shape) };
    });
  const needed = (usedWidth: number): number =>
    Math.max(0, ...tiers.map(({ tier, grid }) => grid.w - spaceOf(tier, 0, usedWidth)));
  let spare = Math.max(0, rowSpace - needed(used[0]));
  const grow = ([min, best]: readonly [number, number]): number => {
    const more = clamp(0, best - min, spare);
    spare -= more;
    return min + more;
  };
  const frontWidth = shape.isStacked ? Math.min(free, Math.max(front[1], 12)) : grow(front);
  const usedWidth = grow(used);
  const entryWidth = shape.isStacked ? Math.min(free, entry[1]) : grow(entry);
  // Frames are equally wide where they can be, and leave room for their name, their long count and their notes.
  const widest = Math.max(0, ...tiers.map(({ tier, grid }) => Math.max(grid.w, headerWidth(tier, 20))));
  const best = Math.max(
    widest,
    tiers.some(({ tier }) => tier.workload?.notes[0] ?? tier.workload?.remarks?.[0]) ? 22 : 16,
  );
  const fullRow = Math.max(0, ...tiers.map(({ tier }) => best - spaceOf(tier, 0, usedWidth)));
  spare += needed(used[0]) + usedWidth - used[0] - needed(usedWidth);
  const row = grow([needed(usedWidth), fullRow]);
  const frames = new Map(
    tiers.map(({ tier, grid }) => [
      tier.key,
      { grid, w: clamp(grid.w, best, spaceOf(tier, row, usedWidth)) },
    ]),
  );
  if (shape.isStacked) {
    const cards = Math.max(row, entryWidth, frontWidth);
    const left = MARGIN + (free - cards) / 2;
    const x = left + trunk;
    const spans = { entry: { x, w: entryWidth }, front: { x, w: frontWidth }, right: x + cards };
    return { ...spans, frameX: x, usedWidth, frames, laneX: x + cards + 1.3, trunkX: left };
  }
  const [wideGutter, wideTrunk] = [gutter, trunk].map((gap) => (gap > 0 ? Math.min(4, spare / 2.5) : 0));
  const left = MARGIN + (spare - (wideGutter ?? 0) - (wideTrunk ?? 0)) / 2;
  const frontX = left + entryWidth + gutter + (wideGutter ?? 0);
  const frameX = frontX + frontWidth + trunk + (wideTrunk ?? 0);
  return {
    entry: { x: left, w: entryWidth },
    front: { x: frontX, w: frontWidth },
    frameX,
    usedWidth,
    frames,
    laneX: left + entryWidth + (wideGutter ?? 0) / 2 + 0.7,
    trunkX: frontX + frontWidth + (wideTrunk ?? 0) / 2 + 0.7,
    right: drawing.tiers.some(namespaceOf)
      ? Math.min(width - MARGIN, frameX + Math.max(row, 22))
      : width - MARGIN,
  };
}
