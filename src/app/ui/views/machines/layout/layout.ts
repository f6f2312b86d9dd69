/** Lays out the machines. Depends only on the available space and the machines, never on the story. */
import { MIN_CARD_WIDTH, MIN_RUNTIME_HEIGHT, rackPlan, smallPlan, workerPlan } from "./card-plans";
import type { CardPlan, Detail } from "./card-plans";
import {
  bottom,
  expandRect,
  onCard,
  rect,
  centreX,
  centreY,
  type Point,
  type Rect,
  type Size,
} from "../../shared/kit/geometry";
import { COLUMN_GAP, workerGrid, type WorkerGrid, type Zone } from "./worker-grid";
import { podHostPlan, PROVIDER_CARD, providerPlan } from "./control-plane-plans";
import { masterPlan, narrowMasterPlan } from "./master-plans";
import { LARGE_BAND_WIDTH, MIN_BAND_WIDTH, placeOutside, WAITING_BOX } from "./outside-places";

export interface LayoutInput {
  /** Space available for the cluster, in screen pixels. */
  readonly area: Size;
  /** The cluster's status stands at the right end of the row of Services. */
  readonly hasStatus?: boolean;
  /** Preferred zoom, used if the layout fits. */
  readonly zoom: number;
  /** A single user is at a large screen, and can read smaller text. */
  readonly isNear: boolean;
  readonly masters: readonly string[];
  readonly zones: readonly Zone[];
  readonly cloud: boolean;
  /** Masters run user pods. */
  readonly podsOnMasters: boolean;
  /** Machines differ in size. */
  readonly sized: boolean;
  /** True if the cluster started empty, so that pods may stay unscheduled for a long time. */
  readonly empty?: boolean;
  /** `provider`: one card stands for all masters. `shared`: masters have a worker's parts too. */
  readonly masterCards?: "provider" | "shared" | undefined;
}

type WorkerMode = "card" | "small" | "rack";

export interface StageLayout {
  readonly zoom: number;
  readonly size: Size;
  readonly detail: Detail;
  readonly workerMode: WorkerMode;
  /** The cards of the control plane: the masters, or the provider's card. */
  readonly masters: readonly string[];
  /** The cards below the masters: workers, or their racks. */
  readonly workers: readonly string[];
  /** Machines, racks and external hosts, by id. A worker in a rack maps to its cell. */
  readonly hosts: ReadonlyMap<string, Rect>;
  /** The plan of each card, by card ID. */
  readonly plans: ReadonlyMap<string, CardPlan>;
  readonly racks: ReadonlyMap<string, readonly string[]>;
  /** The card of each machine that has none of its own: a rack, or the provider's card. */
  readonly groupOf: ReadonlyMap<string, string>;
  /** The area for each kind of card. The workers' has no height if the masters are the only machines for pods. */
  readonly rows: Readonly<Record<"masters" | "workers", Rect>>;
  /** The area around each row, with its title above the cards. */
  readonly frames: Readonly<Record<"masters" | "workers", Rect>>;
  readonly zones: ReadonlyMap<string, Rect>;
  /** The centre of the API load balancer, where all control wires meet. */
  readonly hub: Point;
  /** The y coordinates of the lines that join etcd's members, the API servers, the workers, and a Service's pods. */
  readonly busY: Readonly<Record<"etcd" | "masters" | "workers" | "services", number>>;
  readonly waiting: Rect;
  /** The row of Services on the path of user traffic. */
  readonly services: Rect;
}

export const RACK_SIZE = 100;
/** Beyond `card` workers, or `nearCard` on a large screen, the cards are compact and the masters fold. */
const MAX_WORKERS = { card: 8, nearCard: 20, small: 60 };
/** Up to this many workers keep their component names, even at the cost of smaller text. */
const FEW_WORKERS = 5;
/** A wider master card would only add empty space. */
const MAX_MASTER_WIDTH = 480;
const ZONE_LABEL_HEIGHT = 28;
/** The margins of the rows of cards, and of their frames. */
const MARGIN = { row: 20, frame: 8 };
/** The distance from the cards of a bus that must pass below the workers' title. */
const LOW_BUS = 8;
/** A master of less than this width has its etcd's line below the title, which then needs a row of its own. */
const TITLE_ROW = { cardWidth: 180, sharedWidth: 290, height: 18 };
/** The heights that the workers keep, at least, if masters run pods too, and the masters' share of the rest. */
const POD_SHARES = { withoutWorkers: 60, withWorkers: 110, masters: 0.4 };

/**
 * The heights around the cards, from top to bottom: the masters' title, with etcd's line; from their cards to their
 * bus, and to the band of the load balancer; that band; the workers' title, with their bus; from their cards to the row
 * of Services; and that row. Unless the map is dense, a label fits on each line.
 */
type Spacing = Readonly<
  Record<"title" | "bus" | "aboveBand" | "band" | "workersTitle" | "aboveServices" | "services", number>
>;

const SPACING: Readonly<Record<Detail, Spacing>> = {
  large: { title: 30, bus: 17, aboveBand: 30, band: 32, workersTitle: 34, aboveServices: 28, services: 32 },
  names: { title: 30, bus: 17, aboveBand: 30, band: 30, workersTitle: 36, aboveServices: 28, services: 30 },
  dense: { title: 26, bus: 13, aboveBand: 22, band: 28, workersTitle: 34, aboveServices: 20, services: 28 },
  tight: { title: 24, bus: 8, aboveBand: 13, band: 22, workersTitle: 26, aboveServices: 12, services: 24 },
};

function racksOf(zones: readonly Zone[]): Map<string, readonly string[]> {
  const all = zones.flatMap(({ workers }) => workers);
  const racks = new Map<string, readonly string[]>();
  // Machine names contain no spaces, so rack ids cannot collide with them.
  for (let at = 0; at < all.length; at += RACK_SIZE) racks.set(`rack ${at}`, all.slice(at, at + RACK_SIZE));
  return racks;
}

const rackCell = ({ x, y, w, h }: Rect, at: number): Rect =>
  rect(x + ((at % 10) * w) / 10, y + (Math.floor(at / 10) * h) / 10, w / 10, h / 10);

const countOf = ({ zones }: LayoutInput): number =>
  zones.reduce((sum, { workers }) => sum + workers.length, 0);

const isMastersOnly = (input: LayoutInput): boolean => input.masterCards === "shared" && countOf(input) === 0;

/** The masters' part of the band. In an empty cluster, a single master leaves space for the pods without a node. */
function mastersBand({ empty, masters, podsOnMasters }: LayoutInput, band: Rect): Rect {
  if (!empty || masters.length > 1 || podsOnMasters || band.w < WAITING_BOX.minBand) return band;
  return { ...band, w: Math.min(MAX_MASTER_WIDTH, band.w - WAITING_BOX.minWidth - WAITING_BOX.gap) };
}

/** Lays out the masters' row. `minTop` is the height of their title, and `below` that of the wires and Services. */
function placeMasters(
  input: LayoutInput,
  band: Rect,
  [detail, isFolded]: readonly [Detail, boolean],
  [minTop, below]: readonly [number, number],
): { plan: CardPlan; row: Rect } {
  const { masters, cloud, podsOnMasters, masterCards } = input;
  const each = Math.floor((band.w + COLUMN_GAP) / Math.max(1, masters.length)) - COLUMN_GAP;
  const w = podsOnMasters ? each : Math.min(MAX_MASTER_WIDTH, each);
  const bare = podsOnMasters
    ? narrowMasterPlan(w, detail, cloud)
    : masterPlan(w, detail, cloud, isFolded && masterCards !== "provider");
  const hasTitleRow =
    masters.length > 1 && w < TITLE_ROW[masterCards === "shared" ? "sharedWidth" : "cardWidth"];
  const top = minTop + (hasTitleRow ? TITLE_ROW.height : 0);
  const free = band.h - top - bare.h - below;
  const share =
    countOf(input) === 0
      ? free - POD_SHARES.withoutWorkers
      : (free - POD_SHARES.withWorkers) * POD_SHARES.masters;
  const forPods = isMastersOnly(input) ? free : Math.max(MIN_RUNTIME_HEIGHT, Math.floor(share));
  const host = { isAlone: masters.length === 1, isNode: masterCards === "shared" };
  const plan =
    masterCards === "provider"
      ? // The height is that of the masters, so that showing them moves no worker.
        providerPlan({ w: band.w, h: bare.h })
      : podsOnMasters
        ? podHostPlan({ w, h: bare.h + forPods }, detail, cloud, host)
        : bare;
  return { plan, row: { ...band, y: top, h: plan.h } };
}

/** Centres the masters' cards in their row. */
function masterRects(ids: readonly string[], row: Rect, { w }: Size): [string, Rect][] {
  const margin = Math.floor((row.w + COLUMN_GAP - ids.length * (w + COLUMN_GAP)) / 2);
  const first = row.x + (margin < COLUMN_GAP ? 0 : margin);
  return ids.map((id, at) => [id, { ...row, x: first + at * (w + COLUMN_GAP), w }]);
}

/** The cards and their plans. A worker in a rack maps to its cell, and a hidden master to the provider's card. */
function placeCards(
  input: LayoutInput,
  { plan, row }: { plan: CardPlan; row: Rect },
  grid: WorkerGrid,
  racks: StageLayout["racks"],
): Pick<StageLayout, "masters" | "workers" | "hosts" | "plans" | "groupOf"> {
  const hidden = input.masterCards === "provider" ? input.masters : [];
  const masters = hidden.length > 0 ? [PROVIDER_CARD] : input.masters;
  const hosts = new Map([...grid.cards, ...masterRects(masters, row, plan)]);
  const plans = new Map([...hosts.keys()].map((id) => [id, grid.cards.has(id) ? grid.plan : plan]));
  for (const id of hidden) hosts.set(id, row);
  for (const [id, card] of grid.cards)
    for (const [at, worker] of racks.get(id)?.entries() ?? [])
      hosts.set(worker, rackCell(onCard(card, grid.plan.pods), at));
  const groups = [...new Map(racks).set(PROVIDER_CARD, hidden)];
  const groupOf = new Map(groups.flatMap(([card, ids]) => ids.map((id) => [id, card])));
  return { masters, workers: [...grid.cards.keys()], hosts, plans, groupOf };
}

function isWideEnough({ masterCards }: LayoutInput, detail: Detail, master: Size, band: Size): boolean {
  const isLarge = detail === "large";
  const minWidth = MIN_CARD_WIDTH[masterCards === "provider" ? "provider" : isLarge ? "large" : "master"];
  return master.w >= minWidth && band.w >= (isLarge ? LARGE_BAND_WIDTH : MIN_BAND_WIDTH);
}

function tryLayout(
  input: LayoutInput,
  workerMode: WorkerMode,
  detail: Detail,
  zoom: number,
): StageLayout | undefined {
  const size = { w: Math.floor(input.area.w / zoom), h: Math.floor(input.area.h / zoom) };
  const band = rect(MARGIN.row, 0, size.w - 2 * MARGIN.row, size.h);
  const racks = racksOf(workerMode === "rack" ? input.zones : []);
  const zones = workerMode === "rack" ? [{ name: "", workers: [...racks.keys()] }] : input.zones;
  const named = zones.some(({ name }) => name !== "") ? ZONE_LABEL_HEIGHT : 0;
  const spacing = SPACING[detail];
  const workersTitle = isMastersOnly(input) ? 0 : spacing.workersTitle;
  const between = spacing.aboveBand + spacing.band + workersTitle;
  const under = spacing.aboveServices + spacing.services + 2 + named;
  const placed = placeMasters(
    input,
    mastersBand(input, band),
    [detail, workerMode !== "card"],
    [spacing.title, between + under],
  );
  const { plan, row } = placed;
  const area = { ...band, y: bottom(row) + between, h: size.h - bottom(row) - between - under };
  const planFor = { card: workerPlan, small: smallPlan, rack: rackPlan }[workerMode];
  const withoutWorkers = isMastersOnly(input) && area.h === 0 ? () => plan : (card: Size) => smallPlan(card);
  const grid = workerGrid(
    zones,
    area,
    countOf(input) === 0 ? withoutWorkers : (card) => planFor(card, detail),
  );
  if (!grid || !isWideEnough(input, detail, plan, band)) return undefined;

  const cards = placeCards(input, placed, grid, racks);
  const { hosts, balancer, waiting, services } = placeOutside({
    cloud: input.cloud,
    detail,
    hasStatus: input.hasStatus === true,
    masters: row,
    middle: { ...band, y: bottom(row) + spacing.aboveBand, h: spacing.band },
    bottom: { ...band, y: size.h - spacing.services - 2, h: spacing.services },
    ports: cards.masters.map((id) => (cards.hosts.get(id)?.x ?? 0) + (plan.ports?.api ?? 0)),
  });
  const isOneRow = workerMode === "card" && [...grid.cards.values()].every(({ y }) => y === area.y);
  return {
    ...cards,
    zoom,
    size,
    detail,
    workerMode,
    racks,
    services,
    waiting,
    hosts: new Map([...cards.hosts, ...hosts]),
    hub: [centreX(balancer), centreY(balancer)],
    busY: {
      etcd: row.y - spacing.title / 2,
      masters: bottom(row) + spacing.bus,
      workers: area.y - (isOneRow ? workersTitle / 2 : Math.min(LOW_BUS, workersTitle / 5)),
      services: services.y - spacing.aboveServices / 2,
    },
    rows: { masters: row, workers: area },
    frames: {
      masters: expandRect(row, MARGIN.frame, row.y - 1, spacing.bus / 3),
      workers: expandRect(area, MARGIN.frame, workersTitle, spacing.aboveServices / 4 + named),
    },
    zones: new Map(
      [...grid.zones].map(([name, zone]) => [name, expandRect(zone, 4, 4, ZONE_LABEL_HEIGHT + 2)]),
    ),
  };
}

/** Drops detail in a fixed order (large text, spacing, the workers' component names) before scaling down. */
export function stageLayout(requested: LayoutInput): StageLayout {
  const input = {
    ...requested,
    area: { w: Math.max(80, requested.area.w), h: Math.max(80, requested.area.h) },
  };
  const count = countOf(input);
  // A user sits close to a large screen, so imported and larger clusters can be drawn smaller.
  const near = !input.isNear ? 1 : input.sized ? 0.65 : count > 4 ? 0.8 : 1;
  // Masters with pods, and the slots of an empty cluster, have no plan for large text.
  const allowsLarge = !input.podsOnMasters && !input.empty && count > 0;
  const fit = (mode: WorkerMode, share: number): StageLayout | undefined => {
    const at = (detail: Detail): StageLayout | undefined =>
      tryLayout(input, mode, detail, input.zoom * near * share);
    const large = mode === "card" && allowsLarge ? at("large") : undefined;
    return large ?? at("names") ?? at("dense") ?? at("tight");
  };
  const hasCards = count <= MAX_WORKERS[input.isNear ? "nearCard" : "card"];
  const shares = !hasCards ? [] : count <= FEW_WORKERS || input.isNear ? [1, 0.9, 0.8, 0.7] : [1];
  let layout: StageLayout | undefined;
  for (const share of shares) layout ??= fit("card", share);
  for (let share = 1; !layout; share *= 0.92)
    layout = fit(count <= MAX_WORKERS.small ? "small" : "rack", share);
  return layout;
}

/** A process's rectangle, or undefined if it is collapsed. */
export function processRect(
  { hosts, plans, groupOf }: StageLayout,
  host: string,
  name: string,
): Rect | undefined {
  const [card, part] = [hosts.get(host), plans.get(groupOf.get(host) ?? host)?.parts.get(name)];
  return card && part && onCard(card, part);
}

/** The rectangle of a node's network rules, or undefined if they are not drawn. */
export function rulesRect({ hosts, plans }: StageLayout, host: string): Rect | undefined {
  const [card, rules] = [hosts.get(host), plans.get(host)?.rules];
  return card && rules && onCard(card, rules);
}
