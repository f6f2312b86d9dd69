/** Lays out the machines. Depends only on the available space and the machines, never on the story. */
import {
  MIN_RUNTIME_HEIGHT,
  masterPlan,
  MIN_CARD_WIDTH,
  rackPlan,
  smallPlan,
  workerPlan,
} from "./card-plans";
import type { CardPlan, Detail } from "./card-plans";
import {
  bottom,
  expandRect,
  onCard,
  rect,
  right,
  centreX,
  centreY,
  type Point,
  type Rect,
  type Size,
} from "./geometry";
import { COLUMN_GAP, workerGrid, type Zone } from "./worker-grid";
import { PROVIDER_CARD, providerPlan, sharedPlan } from "./control-plane-plans";

export interface LayoutInput {
  /** Space available for the cluster, in screen pixels. */
  readonly area: Size;
  /** Preferred zoom, used if the layout fits. */
  readonly zoom: number;
  /** Show metrics: a single user is at a large screen. */
  readonly figures: boolean;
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
  /** The height that lies above the visible area, in screen pixels. */
  readonly croppedTop?: number;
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
  /** The surface behind each row, with its title above the cards if there is room. */
  readonly frames: Readonly<Record<"masters" | "workers", Rect>>;
  readonly zones: ReadonlyMap<string, Rect>;
  /** The centre of the API load balancer, where all control wires meet. */
  readonly hub: Point;
  /** The y coordinates of the lines that join each row's wires, above and below the load balancer. */
  readonly busY: Readonly<Record<"masters" | "workers", number>>;
  readonly waiting: Rect;
  /** The row of Services on the path of user traffic. */
  readonly services: Rect;
}

export const RACK_SIZE = 100;
const MAX_WORKERS = { card: 20, small: 60 };
/** Up to this many workers keep their component names, even at the cost of smaller text. */
const FEW_WORKERS = 5;
/** A wider master card would only add empty space. */
const MAX_MASTER_WIDTH = 480;
const ZONE_LABEL_HEIGHT = 28;
/** The height of a frame's title, and of the masters' on a low stage. */
const TITLE_HEIGHT = { normal: 31, low: 22 };
const LOW_STAGE_HEIGHT = 440;
/** A narrower row wraps the masters' legend into two lines. */
const LEGEND_WIDTH = 800;
/** The wire to a narrower first worker would cross the frame's title. */
const TITLE_CLEARANCE = 190;
export const WAITING_ROW_HEIGHT = 26;
const WAITING_BOX = { minWidth: 200, maxWidth: 340, gap: 24, minBand: 600 };
/** The load balancer moves left of the centre to leave this width for the pods without a node. */
const WAITING_ROW_WIDTH = 480;

/** Heights between the masters and the workers: the masters' wires, the load balancer's lane, the workers' wires. */
type Crossing = readonly [above: number, lane: number, below: number];

function crossingOf(isFramed: boolean, height: number): Crossing {
  if (isFramed) return [14, 34, 37];
  return height < LOW_STAGE_HEIGHT ? [10, 28, 10] : [16, 36, 16];
}

function balancerRect(band: Rect, top: number, lane: number, detail: Detail, centre: number): Rect {
  const [w, h] = [Math.min(band.w - 8, detail === "figures" ? 280 : 172), Math.max(22, lane - 8)];
  const x = Math.min(centre - w / 2, right(band) - WAITING_ROW_WIDTH - w);
  return rect(Math.max(band.x + Math.min(16, band.w - w), Math.round(x)), top + (lane - h) / 2, w, h);
}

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

/** A box beside the masters if they leave space, or else a row beside the load balancer. */
function waitingRect(band: Rect, masters: Rect, balancer: Rect): Rect {
  const x = right(masters) + WAITING_BOX.gap;
  if (x < right(band)) return { ...masters, x, w: Math.min(WAITING_BOX.maxWidth, right(band) - x) };
  const left = right(balancer) + 6;
  return rect(
    left,
    centreY(balancer) - WAITING_ROW_HEIGHT / 2,
    Math.max(1, right(band) - left),
    WAITING_ROW_HEIGHT,
  );
}

/** Lays out the masters' row. `below` is the height reserved for wires and Services. */
function placeMasters(
  input: LayoutInput,
  band: Rect,
  detail: Detail,
  below: number,
): { plan: CardPlan; row: Rect } {
  const { masters, cloud, podsOnMasters, masterCards } = input;
  const each = Math.floor((band.w + COLUMN_GAP) / Math.max(1, masters.length)) - COLUMN_GAP;
  const w = podsOnMasters ? each : Math.min(MAX_MASTER_WIDTH, each);
  const bare = masterPlan(w, detail, cloud, 0);
  const lines = bare.form === "signs" && band.w < LEGEND_WIDTH ? 2 : 1;
  const isLow = detail === "tight" && band.h < LOW_STAGE_HEIGHT;
  const top = Math.max(lines * TITLE_HEIGHT.low, isLow ? 0 : TITLE_HEIGHT.normal);
  const freeHeight = band.h - top - bare.h - below;
  const share = countOf(input) === 0 ? freeHeight - 60 : (freeHeight - 110) / 2.5;
  const planOf = (): CardPlan => {
    // The height is that of the masters, so that showing them moves no worker.
    if (masterCards === "provider") return providerPlan({ w: band.w, h: bare.h });
    if (masterCards === "shared")
      return sharedPlan(
        { w, h: bare.h + (isMastersOnly(input) ? freeHeight : Math.floor(share / 2)) },
        detail,
        cloud,
      );
    return podsOnMasters
      ? masterPlan(w, detail, cloud, Math.max(MIN_RUNTIME_HEIGHT, Math.floor(share)))
      : bare;
  };
  const plan = planOf();
  return { plan, row: { ...band, y: top, h: plan.h } };
}

/** Centres the masters' cards in their row. */
function masterRects(ids: readonly string[], row: Rect, { w }: Size): [string, Rect][] {
  const margin = Math.floor((row.w + COLUMN_GAP - ids.length * (w + COLUMN_GAP)) / 2);
  const first = row.x + (margin < COLUMN_GAP ? 0 : margin);
  return ids.map((id, at) => [id, { ...row, x: first + at * (w + COLUMN_GAP), w }]);
}

/** Places the external hosts in their column. The workstation is level with the load balancer if there is room. */
function outsideHosts({ cloud }: LayoutInput, column: Rect, hubY: number, detail: Detail): Map<string, Rect> {
  const hosts = new Map<string, Rect>();
  // A low stage has no room for their icons.
  const h = detail === "tight" ? 46 : 70;
  const usersHeight = detail === "figures" ? h + 18 : h;
  if (cloud) hosts.set("cloud", { ...column, y: column.y + 6, h: detail === "figures" ? h + 50 : h });
  hosts.set("workstation", { ...column, y: Math.min(hubY - 14, bottom(column) - usersHeight - h - 12), h });
  return hosts.set("users", { ...column, y: bottom(column) - usersHeight, h: usersHeight });
}

function tryLayout(
  input: LayoutInput,
  workerMode: WorkerMode,
  detail: Detail,
  zoom: number,
): StageLayout | undefined {
  const size = { w: Math.floor(input.area.w / zoom), h: Math.floor(input.area.h / zoom) };
  const isTight = detail === "tight";
  const isFramed = !isTight || workerMode === "small";
  const left = isTight ? 108 : 112;
  const band = rect(left, 0, size.w - left - 32, size.h);
  const racks = racksOf(workerMode === "rack" ? input.zones : []);
  const zones = workerMode === "rack" ? [{ name: "", workers: [...racks.keys()] }] : input.zones;
  const named = zones.some(({ name }) => name !== "") ? ZONE_LABEL_HEIGHT : 0;
  const [above, lane, below] = crossingOf(isFramed, size.h);
  const [between, under] = [above + lane + (isMastersOnly(input) ? 0 : below), (isFramed ? 51 : 40) + named];
  const { plan, row } = placeMasters(input, mastersBand(input, band), detail, between + under);
  const area = { ...band, y: bottom(row) + between, h: size.h - bottom(row) - between - under };
  const planFor = { card: (card: Size) => workerPlan(card, detail), small: smallPlan, rack: rackPlan };
  const withoutWorkers = isMastersOnly(input) && area.h === 0 ? () => plan : smallPlan;
  const grid = workerGrid(zones, area, countOf(input) === 0 ? withoutWorkers : planFor[workerMode]);
  const hidden = input.masterCards === "provider" ? input.masters : [];
  if (!grid || plan.w < MIN_CARD_WIDTH[hidden.length > 0 ? "provider" : "master"]) return undefined;

  const masters = hidden.length > 0 ? [PROVIDER_CARD] : input.masters;
  const hosts = new Map([...grid.cards, ...masterRects(masters, row, plan)]);
  const plans = new Map([...hosts.keys()].map((id) => [id, grid.cards.has(id) ? grid.plan : plan]));
  const groups = new Map(racks).set(PROVIDER_CARD, hidden);
  for (const id of hidden) hosts.set(id, row);
  for (const [id, card] of grid.cards)
    for (const [at, worker] of racks.get(id)?.entries() ?? [])
      hosts.set(worker, rackCell(onCard(card, grid.plan.pods), at));
  const balancer = balancerRect(band, bottom(row) + above, lane, detail, left + (plan.port ?? band.w / 2));
  const services = { ...band, y: size.h - (isTight ? 30 : 36), h: isTight ? 28 : 32 };
  const column = rect(2, row.y, left - 22, size.h - row.y);
  for (const [id, card] of outsideHosts(input, column, centreY(balancer), detail)) hosts.set(id, card);
  hosts.set("load-balancer", balancer);
  const isBusBelowTitle = isFramed && (workerMode === "small" || grid.plan.w < TITLE_CLEARANCE);
  return {
    zoom,
    size,
    detail,
    workerMode,
    hosts,
    plans,
    racks,
    hub: [centreX(balancer), centreY(balancer)],
    busY: { masters: bottom(row) + above, workers: area.y - (isBusBelowTitle ? 8 : below) },
    services,
    groupOf: new Map([...groups].flatMap(([card, ids]) => ids.map((id) => [id, card]))),
    masters,
    workers: [...grid.cards.keys()],
    rows: { masters: row, workers: area },
    frames: {
      masters: expandRect(row, 8, row.y - 1, isTight ? 4 : 8),
      workers: expandRect(area, 8, isFramed ? TITLE_HEIGHT.normal : 4, (isFramed ? 7 : 3) + named),
    },
    zones: new Map(
      [...grid.zones].map(([name, zone]) => [name, expandRect(zone, 4, 4, ZONE_LABEL_HEIGHT + 2)]),
    ),
    waiting: waitingRect(band, row, balancer),
  };
}

/** Drops detail in a fixed order (metrics, spacing, the workers' component names) before scaling down. */
export function stageLayout(requested: LayoutInput): StageLayout {
  const input = {
    ...requested,
    area: { w: Math.max(80, requested.area.w), h: Math.max(80, requested.area.h) },
  };
  const count = countOf(input);
  // A user sits close to a large screen, so imported and larger clusters can be drawn smaller.
  const near = !input.figures ? 1 : input.sized ? 0.65 : count > 4 ? 0.8 : 1;
  const fit = (mode: WorkerMode, share: number): StageLayout | undefined => {
    const at = (detail: Detail): StageLayout | undefined =>
      tryLayout(input, mode, detail, input.zoom * near * share);
    return (input.figures ? at("figures") : undefined) ?? at("names") ?? at("tight");
  };
  const shares =
    count > MAX_WORKERS.card ? [] : count <= FEW_WORKERS || input.figures ? [1, 0.9, 0.8, 0.7] : [1];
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
