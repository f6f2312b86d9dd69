/** The plans of a master. In each, the API server is the hub that all other components have a line to. */
import { MASTER_PARTS, PAD, signsIn, textScaleOf, WIDE } from "./card-plans";
import type { CardPlan, Detail, Parts } from "./card-plans";
import { bottom, centreX, rect, right, type Rect } from "../../shared/kit/geometry";

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

const clientsOf = (cloud: boolean): readonly (typeof MASTER_PARTS)[number][] =>
  MASTER_PARTS.slice(2, cloud ? undefined : -1);

/** The distance of etcd's line from the card's right edge, at most, and the room that text leaves for it. */
const ETCD_LINE = { inset: 26, share: 0.08, clearance: 4 };

const etcdPortOf = (w: number): number => w - Math.round(clamp(w * ETCD_LINE.share, 12, ETCD_LINE.inset));

/** The lines to the load balancer and to the cloud provider leave the middle of their components. */
export function portsOf(parts: CardPlan["parts"], w: number): NonNullable<CardPlan["ports"]> {
  const middleOf = (name: string): number => Math.round(centreX(parts.get(name) ?? rect(0, 0, 0, 0)));
  return {
    api: middleOf("kube-apiserver"),
    cloud: middleOf("cloud-controller-manager"),
    etcd: etcdPortOf(w),
  };
}

/** The minimum card widths for each feature. In a narrower stack, the API server has its name upright. */
const MIN_WIDTH = {
  stack: 118,
  wideServer: 186,
  strip: 215,
  statusInHead: 230,
  longLines: 280,
  row: 290,
  flatStrip: 380,
};

/** System pods can run on any master, in its free area. On a narrow card, the status begins in its left half. */
function freeAreas(area: Rect, hasStatusInHead: boolean): Pick<CardPlan, "pods" | "tray"> {
  if (hasStatusInHead) return { pods: area };
  return { tray: area, pods: { ...area, x: centreX(area), w: area.w / 2 } };
}

function masterCard(w: number, h: number, headHeight: number, list: Parts): Omit<CardPlan, "form" | "pods"> {
  const parts = new Map<string, Rect>(list);
  const ports = portsOf(parts, w);
  return { w, h, parts, ports, head: rect(0, 0, ports.etcd - ETCD_LINE.clearance, headHeight) };
}

/** The heights of the head, of the free area below it, of a client's row and its gap, and of the padding below. */
const ROWS: Readonly<Record<Detail, Readonly<Record<"head" | "free" | "row" | "gap" | "below", number>>>> = {
  large: { head: 33, free: 23, row: 25, gap: 2, below: 7 },
  names: { head: 32, free: 20, row: 25, gap: 3, below: 8 },
  dense: { head: 28, free: 19, row: 22, gap: 2, below: 6 },
  tight: { head: 26, free: 7, row: 20, gap: 1, below: 4 },
};

/** For the smallest text: the widths of the API server, of etcd, of the clients with icons, and of the lines. */
const ROW_WIDTH = { server: 52, etcd: 90, clients: 138, link: 20, maxLink: 36 };

/** From left to right: the API server's clients, the API server, and etcd. */
function rowPlan(w: number, form: CardPlan["form"], detail: Detail, cloud: boolean): CardPlan {
  const { head, free, row, gap, below } = ROWS[detail];
  const scale = textScaleOf(form);
  const needed = scale * (ROW_WIDTH.server + ROW_WIDTH.etcd + ROW_WIDTH.clients) + 2 * ROW_WIDTH.link;
  const pad = w < needed + PAD ? PAD / 2 + 1 : PAD;
  // Each of the three boxes and the two lines gets the same part of the spare width.
  const spare = Math.floor(Math.max(0, w - 2 * pad - needed) / 5);
  const link = Math.min(ROW_WIDTH.maxLink, ROW_WIDTH.link + spare);
  const across = (end: number, width: number): Rect =>
    rect(end - width, head + free, width, 3 * (row + gap) - gap);
  const etcd = across(w - pad, Math.round(scale * ROW_WIDTH.etcd) + spare);
  const server = across(etcd.x - link, Math.round(scale * ROW_WIDTH.server) + spare);
  const clients = clientsOf(cloud);
  const top = server.y + ((3 - clients.length) * (row + gap)) / 2;
  const card = masterCard(w, bottom(etcd) + below, head, [
    ["etcd", etcd],
    ["kube-apiserver", server],
    ...clients.map(
      (name, at) => [name, rect(pad, top + at * (row + gap), server.x - link - pad, row)] as const,
    ),
  ]);
  return { ...card, form, pods: rect(pad, head, card.head.w - pad, free) };
}

/** The top and height of etcd, the gap below it, the height and gap of the column's rows, and the padding below. */
export type StackRows = Readonly<Record<"top" | "etcd" | "gap" | "row" | "rowGap" | "below", number>>;

const STACK_ROWS: Readonly<Record<Exclude<Detail, "large">, StackRows>> = {
  names: { top: 34, etcd: 28, gap: 26, row: 25, rowGap: 3, below: 8 },
  dense: { top: 30, etcd: 24, gap: 24, row: 22, rowGap: 2, below: 6 },
  tight: { top: 26, etcd: 20, gap: 14, row: 20, rowGap: 1, below: 4 },
};

const SERVER_WIDTH = { upright: 20, min: 54, default: 84, share: 0.27 };
/** The column's width for the cloud controller's full name, and for "controllers" alone. */
const COLUMN_WIDTH = { default: 165, min: 80 };
/** The length of the lines from the API server to the column. */
const LINK = { min: 12, narrow: 24, medium: 32, long: 44 };
/** The distance of the status and the system pods from the line between etcd and the API server. */
const FREE_CLEARANCE = 12;

/** @returns the card's padding, the API server's width, and the length of its lines */
function stackColumns(w: number): readonly [pad: number, server: number, link: number] {
  if (w < MIN_WIDTH.wideServer) {
    const pad = 3;
    const free = w - 2 * pad - SERVER_WIDTH.upright - COLUMN_WIDTH.min;
    return [pad, SERVER_WIDTH.upright, clamp(Math.floor(free / 2), LINK.min, LINK.narrow)];
  }
  const isNarrow = w < MIN_WIDTH.statusInHead;
  const pad = isNarrow ? PAD / 2 : PAD;
  const link = isNarrow ? LINK.narrow : w < MIN_WIDTH.longLines ? LINK.medium : LINK.long;
  const widest = Math.max(SERVER_WIDTH.default, Math.round(w * SERVER_WIDTH.share));
  return [pad, clamp(w - 2 * pad - link - COLUMN_WIDTH.default, SERVER_WIDTH.min, widest), link];
}

/** For a narrow card, or one with pods: etcd is above the API server, and the other clients are beside it. */
export function stackPlan(w: number, form: CardPlan["form"], rows: StackRows, cloud: boolean): CardPlan {
  const [pad, serverWidth, link] = stackColumns(w);
  const clients = clientsOf(cloud);
  const step = rows.row + rows.rowGap;
  const etcd = rect(pad, rows.top, w - 2 * pad, rows.etcd);
  const server = rect(pad, bottom(etcd) + rows.gap, serverWidth, clients.length * step - rows.rowGap);
  const x = right(server) + link;
  const card = masterCard(w, bottom(server) + rows.below, rows.top - 1, [
    ["etcd", etcd],
    ["kube-apiserver", server],
    ...clients.map((name, at) => [name, rect(x, server.y + at * step, right(etcd) - x, rows.row)] as const),
  ]);
  const left = centreX(server) + FREE_CLEARANCE;
  const free = rect(left, bottom(etcd) + 2, right(etcd) - left, rows.gap - 4);
  return { ...card, form, ...freeAreas(free, w >= MIN_WIDTH.statusInHead) };
}

const STRIP = { pad: 5, head: 28, free: 20, height: 44, icon: 24, server: 30, etcd: 94, link: 12 };

/** The row with icons for names. It is beside the machine's name on a wide card, and otherwise below it. */
function stripPlan(w: number, cloud: boolean): CardPlan {
  const { pad, head, free, height, link } = STRIP;
  const isFlat = w >= MIN_WIDTH.flatStrip;
  const y = isFlat ? pad : head + free;
  const etcd = rect(w - pad - STRIP.etcd, y, STRIP.etcd, height);
  const server = rect(etcd.x - link - STRIP.server, y, STRIP.server, height);
  const clients = clientsOf(cloud);
  const width = Math.min(clients.length * (STRIP.icon + 2) - 2, server.x - 2 * pad);
  const icons = rect(server.x - pad - width, y, width, STRIP.icon);
  const card = masterCard(w, bottom(etcd) + pad, head, [
    ["etcd", etcd],
    ["kube-apiserver", server],
    ...signsIn(clients, icons),
  ]);
  const end = isFlat ? icons.x - 2 : card.head.w;
  return {
    ...card,
    form: "signs",
    head: { ...card.head, w: end },
    ...freeAreas(rect(PAD, head, end - PAD, free), false),
  };
}

/** The rows of the narrowest card. The icons come last, so that lines can leave them. */
const ICON_ROWS = { pad: 5, head: 27, etcd: 20, free: 18, icons: 26, gap: 4 };

function iconsPlan(w: number, cloud: boolean): CardPlan {
  const { pad, head, gap } = ICON_ROWS;
  const etcd = rect(pad, head, w - 2 * pad, ICON_ROWS.etcd);
  const free = { ...etcd, y: bottom(etcd) + gap, h: ICON_ROWS.free };
  const icons = { ...etcd, y: bottom(free) + 1, h: ICON_ROWS.icons };
  const card = masterCard(w, bottom(icons) + gap, head, [
    ["etcd", etcd],
    ...signsIn(["kube-apiserver", ...clientsOf(cloud)], icons),
  ]);
  return { ...card, form: "signs", ...freeAreas(free, false) };
}

const formOf = (w: number, detail: Detail): CardPlan["form"] =>
  detail === "tight" || w < WIDE ? "small" : detail === "dense" ? "names" : detail;

/** A master whose API server is at its left edge, or has only an icon if the card is too narrow for names. */
export function narrowMasterPlan(w: number, detail: Detail, cloud: boolean): CardPlan {
  if (w < MIN_WIDTH[detail === "tight" ? "strip" : "stack"]) return iconsPlan(w, cloud);
  return stackPlan(w, formOf(w, detail), STACK_ROWS[detail === "large" ? "names" : detail], cloud);
}

/** A master without user pods. @param isFolded the workers need the height */
export function masterPlan(w: number, detail: Detail, cloud: boolean, isFolded = false): CardPlan {
  if (isFolded) return w < MIN_WIDTH.strip ? iconsPlan(w, cloud) : stripPlan(w, cloud);
  return w < MIN_WIDTH.row
    ? narrowMasterPlan(w, detail, cloud)
    : rowPlan(w, formOf(w, detail), detail, cloud);
}
