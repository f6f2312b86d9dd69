/** Selects and positions the cards in the row of Services. */
import { awaitsAddress, serviceStatusText } from "../../../../i18n/service-status";
import type { Scene, ServiceView } from "../../../../worker/protocol/protocol";
import { serviceLabel, userServices } from "../../../core/scene/user-services";
import { right, type Rect } from "../../shared/kit/geometry";
import type { StageLayout } from "./layout";

export interface ShownService {
  readonly id: string;
  /** The source of the Service's requests: users, an Ingress or a Gateway. Empty if none is on the stage. */
  readonly from: string;
  /** The width required by the card's text. */
  readonly width: number;
  /** Whether to draw lines to the Service's pods. */
  readonly isWired: boolean;
}

export interface ServiceRow {
  readonly cards: readonly ShownService[];
  /** Ids of the user's other Services, which "+N" lists. */
  readonly hidden: readonly string[];
  /** The cards use smaller text and omit the word "Service". */
  readonly isCompact: boolean;
}

export interface ServicePlace extends ShownService {
  readonly rect: Rect;
  readonly isCompact: boolean;
}

export interface ServicePlaces {
  readonly shown: readonly ServicePlace[];
  /** The "+N" button. */
  readonly moreServices?: { readonly ids: readonly string[]; readonly rect: Rect };
  /** The y coordinate of the wires and messages between the Services and the machines. */
  readonly laneY: number;
}

interface ServiceScene extends Pick<Scene, "services" | "traffic">, Partial<Pick<Scene, "problems">> {
  /** The Service whose card stands for its load balancer. */
  readonly entry?: string;
}

/** Places a traced request's load balancer next to the users. */
export const withEntry = (scene: ServiceScene, entry: string | undefined): ServiceScene =>
  entry
    ? {
        ...scene,
        traffic: { ...scene.traffic, service: entry, target: entry, site: "" },
        entry,
      }
    : scene;

export const NO_SERVICES: ServiceRow = { cards: [], hidden: [], isCompact: false };

const MAX_SERVICES = 4;
const GAP = 12;
const MORE_WIDTH = 52;
/** A compact card truncates a longer name. */
const MAX_COMPACT_NAME = 12;
/** Reserves space for "10 pods", so that scaling does not move the cards. */
const MIN_STATUS_WIDTH = 68;
/** Average character widths. The status of a Service without endpoints is bold. */
const CHAR_WIDTH = { name: 11, compactName: 10, status: 8.3, boldStatus: 9.2 };

function widthOf(scene: ServiceScene, view: ServiceView, isCompact: boolean, textScale: number): number {
  // The widths of a full card are those for text of 18 px.
  const scale = isCompact ? textScale : (textScale * 16) / 18;
  if (view.id === scene.entry)
    return scale * (isCompact ? 136 : 164 + (view.external[0]?.length ?? 0) * CHAR_WIDTH.name);
  const name = serviceLabel(scene.services, view, scene.problems).length;
  const perChar = view.readyEndpoints === 0 ? CHAR_WIDTH.boldStatus : CHAR_WIDTH.status;
  const status = view.backends ? 0 : Math.max(MIN_STATUS_WIDTH, serviceStatusText(view).length * perChar);
  // The constants cover the border, the padding, the icon and the kind.
  const label = isCompact
    ? (view.backends ? 98 : 28) + Math.min(MAX_COMPACT_NAME, name) * CHAR_WIDTH.compactName
    : 122 + name * CHAR_WIDTH.name;
  return Math.ceil(scale * label + textScale * status);
}

/** The total width of the row's gaps and its "+N" button. */
const overheadOf = ({ cards, hidden }: ServiceRow): number =>
  GAP * (cards.length - 1) + (hidden.length > 0 ? GAP + MORE_WIDTH : 0);

const cardsWidth = ({ cards }: ServiceRow): number => cards.reduce((sum, { width }) => sum + width, 0);

/**
 * Maps each card's id to the source of its requests, from left to right. The path of the users comes first, and each
 * other Service follows its Ingress or Gateway if that is among `frontends`.
 */
function sourcesOf(
  { services, traffic }: ServiceScene,
  chosen: readonly ServiceView[],
  frontends: readonly ServiceView[],
): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  const add = (view: ServiceView | undefined, from: string): string => {
    if (view && !sources.has(view.id)) sources.set(view.id, from);
    return view?.id ?? from;
  };
  const frontendOf = (id: string, among: readonly ServiceView[]): ServiceView | undefined =>
    among.find(({ backends }) => backends?.includes(id));
  const called = traffic.service ?? "";
  const target = services[traffic.target ?? ""];
  // Users of a Service pass its Ingress only once that has an address.
  const published = traffic.site === "" ? undefined : frontendOf(called, Object.values(services));
  const entry = target?.backends ? target : published;
  add(services[called], add(entry, "users"));
  for (const view of chosen)
    if (!sources.has(view.id))
      add(view, add(frontendOf(view.id, entry ? [entry, ...frontends] : frontends), ""));
  for (const view of frontends) add(view, "");
  return sources;
}

/**
 * Chooses up to four Services, or fewer if their text would not fit `width`. Always includes the Service that users
 * call, and the selected or else the first narrated one. It then prefers those with a pending address.
 */
export function serviceRow(
  scene: ServiceScene,
  selected: string,
  narrated: readonly string[],
  width = Infinity,
  textScale = 1,
): ServiceRow {
  const { services, traffic } = scene;
  const all = userServices(services);
  const serviceOf = (id: string): ServiceView | undefined => services[services[id]?.backends?.[0] ?? id];
  const focused = [selected, narrated.find((id) => services[id]) ?? ""];
  const called = services[traffic.service ?? ""];
  const required = new Set([called, ...focused.map(serviceOf)].flatMap((view) => view ?? []));
  const byPriority = [...new Set([...required, ...all.filter(awaitsAddress), ...all])];
  const [ofSelection, ofCaption] = focused.map(serviceOf);
  const wired = ofSelection ?? (ofCaption?.readyEndpoints ? ofCaption : called);
  // Services of the same pods share their lines, unless that would hide failing requests.
  const isShared = wired === called && !scene.entry && !traffic.failingIps;
  const sharesLines = ({ namespace, selector }: ServiceView): boolean =>
    isShared && selector !== "" && selector === called?.selector && namespace === called.namespace;
  const rowOf = (count: number, isCompact: boolean, hasAllFrontends: boolean): ServiceRow => {
    const picked = byPriority.slice(0, count);
    const chosen = [...new Set([...all.filter((view) => picked.includes(view)), ...picked])];
    const routed = hasAllFrontends ? chosen.map(({ id }) => id) : focused;
    const frontends = Object.values(services).filter(
      ({ id, backends }) => backends && (focused.includes(id) || backends.some((to) => routed.includes(to))),
    );
    const cards = [...sourcesOf(scene, chosen, frontends)].flatMap(([id, from]): ShownService | [] => {
      const view = services[id];
      // A load balancer forwards to nodes, so it has no lines to pods.
      const isWired = view !== undefined && (view === wired || sharesLines(view)) && id !== scene.entry;
      return view ? { id, from, width: widthOf(scene, view, isCompact, textScale), isWired } : [];
    });
    return { cards, isCompact, hidden: all.filter((view) => !picked.includes(view)).map(({ id }) => id) };
  };
  const fits = (row: ServiceRow): boolean => cardsWidth(row) + overheadOf(row) <= width;
  let row = rowOf(MAX_SERVICES, false, true);
  if (!fits(row)) row = rowOf(MAX_SERVICES, true, true);
  const least = ofSelection ? new Set([called ?? ofSelection, ofSelection]).size : Math.max(1, required.size);
  for (let count = MAX_SERVICES; !fits(row) && count >= least; count--) row = rowOf(count, true, false);
  return row;
}

/** Places the cards left to right, narrower if they must be. */
export function placeServices({ services: area, busY }: StageLayout, row: ServiceRow): ServicePlaces {
  const { cards, hidden, isCompact } = row;
  const scale = Math.min(1, (area.w - overheadOf(row)) / cardsWidth(row));
  let { x } = area;
  const shown = cards.map((card): ServicePlace => {
    const rect = { ...area, x, w: Math.floor(card.width * scale) };
    x = right(rect) + GAP;
    return { ...card, rect, isCompact };
  });
  return {
    shown,
    ...(hidden.length > 0 && { moreServices: { ids: hidden, rect: { ...area, x, w: MORE_WIDTH } } }),
    laneY: busY.services,
  };
}
