/** Places the parts of the Loops view. Their places depend only on the frame and the list of loops. */
import type { LoopKind, ReconcilerView } from "../../../../scene/loops/types";
import type { Component } from "../../../../shared/contracts/components";
import type { DiagramParts } from "../../../../shared/contracts/views";
import { bottom, rect, right, type Rect, type Size } from "../shared/kit/geometry";
import { hasStrip, PROVIDER_STRIP, splitWorkers, stripBelow, type ProviderNeed } from "./provider-place";
import { clamp, splitUser, stackedSlide, wideSlide, type Regions, type RowCounts } from "./slide-regions";

type Loop = Pick<ReconcilerView, "id" | "kind" | "backend">;

/**
 * A figure has no card for the user. With `chosen` loops, it has none for the controller manager either.
 * With `parts`, it is laid out as a slide.
 */
export type LoopsVariant = "app" | "figure" | "chosen" | "slide";

type Parts = Pick<DiagramParts, "parts">;

export const hasPart = ({ parts }: Parts, part: Component): boolean => parts?.includes(part) ?? true;

export interface LayoutInput extends Parts {
  readonly variant?: LoopsVariant;
  /** The available space and the smallest font size, in pixels. */
  readonly frame: Size;
  readonly minFont: number;
  /** The loops to make room for, in order. */
  readonly loops: readonly Loop[];
  readonly workers: readonly string[];
  readonly hasOtherWorkers: boolean;
  /** Makes room for the application's users. */
  readonly hasUsers?: boolean;
  /** On a slide, etcd's rows are taller while there are few records. */
  readonly recordCount?: number;
  readonly provider?: ProviderNeed | undefined;
  /** Makes room on each worker for the folders of volumes. */
  readonly hasFolders?: boolean;
}

/** Besides the loops, a path can start from these two. */
export const MANAGER = "kube-controller-manager";
export const USER = "user";

/** The id of a worker's row for containerd, which is drawn only if `parts` names it. */
export const runtimeOf = (worker: string): string => `containerd/${worker}`;

/** The id of a worker's row for the folders of volumes. */
export const foldersOf = (worker: string): string => `folders/${worker}`;

export interface WorkerPlace {
  readonly box: Rect;
  readonly head: Rect;
  readonly pods: Rect;
}

/** All boxes are in pixels, relative to the diagram. */
export interface LoopsLayout extends Parts {
  readonly variant: LoopsVariant;
  readonly shape: "wide" | "low" | "stacked";
  readonly font: number;
  /** Exceeds the frame only if the diagram does not fit at the smallest font size. */
  readonly size: Size;
  readonly controlPlane: Rect;
  readonly etcd: Rect;
  readonly etcdHead: Rect;
  readonly recordSlots: readonly Rect[];
  readonly hub: Rect;
  readonly user: Rect;
  readonly users: Rect | undefined;
  /** The card around the controller manager's loops, if any is drawn. */
  readonly manager: Rect | undefined;
  /** By a loop's id, `MANAGER` (the card's head) or `USER`. A loop that does not fit, or is not drawn, has none. */
  readonly boxes: ReadonlyMap<string, Rect>;
  readonly workers: ReadonlyMap<string, WorkerPlace>;
  readonly otherWorkers: Rect;
  readonly provider: Rect | undefined;
}

const STANDALONE: ReadonlySet<LoopKind> = new Set([
  "scheduler",
  "cloud",
  "attacher",
  "provisioner",
  "custom",
]);
export const isOnWorker = ({ kind }: Pick<Loop, "kind">): boolean =>
  kind === "kubelet" || kind === "kube-proxy";
export const isInManager = (loop: Loop): boolean => !isOnWorker(loop) && !STANDALONE.has(loop.kind);

export function componentOf({ kind, backend }: Omit<Loop, "id">): Component {
  if (kind === "kubelet" || kind === "kube-proxy") return kind;
  if (kind === "scheduler") return "kube-scheduler";
  const isInCloud =
    kind === "cloud" || kind === "attacher" || (kind === "provisioner" && backend !== "local-path");
  return isInCloud ? "cloud-controller-manager" : MANAGER;
}

/** Without room for all loops, these are left out first. */
const OPTIONAL: readonly LoopKind[] = [
  "serviceaccount",
  "cloud",
  "node",
  "custom",
  "endpointslice",
  "attach",
  "volume-binder",
  "attacher",
];

// Lengths are in em.
const MIN_ROW = 1.36;
const MAX_RECORD_ROW = 2.05;
const MAX_LOOP_ROW = { app: 3, figure: 3, chosen: 6, slide: 4 };
/** A row's height leaves room for this many records, so that it does not change when pods are added. */
const RECORD_ROWS = 11;
/** A slide has two heights of rows, for this many records. */
export const SLIDE_RECORD_ROWS = { few: 6, many: 8 };
const MAX_FONT = 24;
/** The font grows until the frame has this size. */
const IDEAL_SIZE = { landscape: { w: 64, h: 31 }, portrait: { w: 44, h: 48 } };
/** Without `parts`, a slide may hold every loop and record. */
const IDEAL_SLIDE_SIZE = {
  reduced: { w: 62, h: 24.5 },
  whole: { w: 64, h: 27.5 },
  withoutColumn: { w: 42, h: 24.5 },
};
/** Below this ratio of width to height, as beside a code panel, a slide keeps no column for loops that it omits. */
const NARROW_SLIDE_RATIO = 1.7;
/** Above this ratio of height to width, the parts are stacked. */
const PORTRAIT_RATIO = 1.1;
/** Below this width the parts are stacked, and below this height they are packed. */
const MIN_WIDE = { w: 36, h: 21 };
const MIN_HEIGHT = { wide: 0, low: 14, stacked: 29 };
/** Below its ideal height a slide shrinks its text, to `MIN_SLIDE_FONT` (px). Below the minimum it scrolls. */
const SLIDE_HEIGHT = {
  stacked: { ideal: 38, min: 35 },
  low: { ideal: 17.4, min: 17.4 },
  withoutColumn: { ideal: 27, min: 24 },
};
const MIN_SLIDE_FONT = 12;

function sideBySide({ w, h }: Size, isLow: boolean): Regions {
  const [margin, padding, band] = isLow ? [0.4, 0.3, 1.25] : [0.8, 0.6, 2.3];
  const workersHeight = isLow ? clamp(4.4, h * 0.3, 5.4) : clamp(5.4, h * 0.27, 9);
  const controlPlane = rect(margin, 0, w - 2 * margin, h - workersHeight - band - 0.25);
  const inner = controlPlane.w - 2 * padding;
  const [y, height] = [padding, controlPlane.h - 2 * padding];
  const gap = inner < 54 ? 1.9 : clamp(4.7, (inner - 38) / 6, 7);
  const hubWidth = clamp(4.6, (inner - 42) / 3.6, 9.5);
  const rest = inner - 2 * gap - hubWidth;
  const etcd = rect(margin + padding, y, rest * (isLow ? 0.548 : 0.535), height);
  const hub = rect(right(etcd) + gap, y, hubWidth, height);
  const user = rect(margin, bottom(controlPlane) + band, clamp(6.6, w * 0.115, 9), workersHeight);
  const x = right(user) + padding;
  return {
    controlPlane,
    etcd,
    hub,
    column: rect(right(hub) + gap, y, rest - etcd.w, height),
    user,
    workers: rect(x, user.y, w - margin - x, workersHeight),
  };
}

/** Gives the user's place to its neighbours, and more height to the pods, whose names a figure should show. */
function figureRegions({ w, h }: Size, isStacked: boolean, variant: LoopsVariant): Regions {
  if (isStacked) {
    const regions = stacked({ w, h });
    return { ...regions, hub: { ...regions.hub, w: regions.etcd.w } };
  }
  const [margin, top, band, gap] = [0.4, 0.25, 1.7, w < 48 ? 1.9 : 2.3];
  const workersHeight = clamp(variant === "chosen" ? 5 : Math.min(6.1, h * 0.37), h * 0.28, 8);
  const controlPlane = rect(margin, top, w - 2 * margin, h - workersHeight - band - 2 * top);
  const hubWidth = clamp(4.6, w - 45, 7);
  const rest = controlPlane.w - 2 * gap - hubWidth;
  const etcd = { ...controlPlane, w: rest * (w < 44 ? 0.5 : 0.61) };
  const hub = { ...controlPlane, x: right(etcd) + gap, w: hubWidth };
  const workers = rect(margin, bottom(controlPlane) + band, controlPlane.w, workersHeight);
  const column = { ...controlPlane, x: right(hub) + gap, w: rest - etcd.w };
  // The wires to the workers join just below `controlPlane`.
  return { controlPlane: { ...controlPlane, h: etcd.h + 0.6 }, etcd, hub, column, workers, user: workers };
}

/** The user is beside the API server, and the wires to the loops run down the left side. */
function stacked({ w, h }: Size): Regions {
  const [margin, padding, band, hubHeight, userWidth, gutter] = [0.4, 0.4, 1.6, 3.9, 8.4, 2];
  const workersHeight = clamp(4.4, h * 0.17, 7.4);
  const controlPlane = rect(margin, 0, w - 2 * margin, h - workersHeight - band - 0.3);
  const [x, inner] = [margin + padding, controlPlane.w - 2 * padding];
  const lists = controlPlane.h - 2 * padding - 2 * band - hubHeight;
  const etcd = rect(x, padding, inner, lists * 0.5);
  const hub = rect(x, bottom(etcd) + band, inner - userWidth - 2, hubHeight);
  return {
    controlPlane,
    etcd,
    hub,
    column: rect(x + gutter, bottom(hub) + band, inner - gutter, lists - etcd.h),
    user: rect(right(etcd) - userWidth, hub.y, userWidth, hubHeight),
    workers: rect(margin, bottom(controlPlane) + band, controlPlane.w, workersHeight),
  };
}

/** @param wanted the number of rows below the head, if they fit */
function placeRecords(etcd: Rect, wanted?: number): Pick<LoopsLayout, "etcdHead" | "recordSlots"> {
  const padding = wanted ? 0.3 : etcd.h > 14 ? 0.4 : 0.15;
  const height = etcd.h - 2 * padding;
  const pitch = clamp(MIN_ROW, height / ((wanted ?? RECORD_ROWS) + 1), MAX_RECORD_ROW);
  const rows = Math.max(2, Math.floor(height / pitch + 0.01));
  const row = (at: number): Rect =>
    rect(etcd.x + padding, etcd.y + padding + (at * height) / rows, etcd.w - 2 * padding, height / rows);
  return { etcdHead: row(0), recordSlots: Array.from({ length: rows - 1 }, (_, at) => row(at + 1)) };
}

/** Adds the control plane's loops to `boxes`. @returns the controller manager's card */
function placeLoops(
  column: Rect,
  all: readonly Loop[],
  boxes: Map<string, Rect>,
  variant: LoopsVariant,
): Rect | undefined {
  const isGrouped = (loop: Loop): boolean => variant !== "chosen" && isInManager(loop);
  const rowCount = (loops: readonly Loop[]): number => loops.length + Number(loops.some(isGrouped));
  const capacity = Math.floor(column.h / (MIN_ROW + 0.06));
  const loops = OPTIONAL.reduce(
    (kept, kind) => (rowCount(kept) > capacity ? kept.filter((loop) => loop.kind !== kind) : kept),
    all,
  );
  const [inside, outside] = [loops.filter(isGrouped), loops.filter((loop) => !isGrouped(loop))];
  const count = Math.max(1, rowCount(loops));
  const gap = clamp(0.06, (column.h / count - MIN_ROW) / 3, 0.25);
  const spacing = gap * (outside.length + 2);
  const pitch = Math.min(MAX_LOOP_ROW[variant], (column.h - spacing + gap) / count);
  let y = column.y + (column.h - (pitch * count + spacing - gap)) / 2;
  const manager =
    inside.length > 0 ? rect(column.x, y, column.w, pitch * (inside.length + 1) + gap) : undefined;
  if (manager) {
    const inset = 2 * gap;
    for (const [at, id] of [MANAGER, ...inside.map((loop) => loop.id)].entries())
      boxes.set(id, rect(column.x + inset, y + at * pitch, column.w - 2 * inset, pitch - gap));
    // An acting head would touch the top of its card.
    if (variant === "slide")
      boxes.set(MANAGER, rect(column.x + inset, y + gap, column.w - 2 * inset, pitch - 2 * gap));
    y = bottom(manager);
  }
  for (const [at, { id }] of outside.entries())
    boxes.set(id, rect(column.x, y + 2 * gap + at * (pitch + gap), column.w, pitch - gap));
  return manager;
}

/** The pods are beside the worker's loops, else below them, else in its head. */
function placeWorker(
  box: Rect,
  loops: readonly string[],
  boxes: Map<string, Rect>,
  isChosen: boolean,
): WorkerPlace {
  const padding = box.h > 6.5 && box.w > 11 ? 0.45 : isChosen ? 0.35 : 0.2;
  const gap = padding * 0.6;
  const [x, w] = [box.x + padding, box.w - 2 * padding];
  const headHeight = clamp(1.45, box.h * 0.23, 2.1);
  const [y, h] = [box.y + headHeight, box.h - headHeight - padding];
  const isBeside = w >= (isChosen ? 15.4 : 19) && h >= 3;
  const isBelow = !isBeside && h >= MIN_ROW * (loops.length + 1);
  const pitch = Math.min((h + gap) / Math.max(1, loops.length + Number(isBelow)), 3.4);
  const podsWidth = isBeside ? (isChosen ? w - 8.15 : w * 0.36) : Math.min(w - 5, 3.6);
  const loopWidth = isBeside ? w - podsWidth - padding : w;
  for (const [at, id] of loops.entries()) boxes.set(id, rect(x, y + at * pitch, loopWidth, pitch - gap));
  const head = rect(x, box.y, w, headHeight);
  if (isBeside) return { box, head, pods: rect(x + w - podsWidth, y, podsWidth, h) };
  if (isBelow) return { box, head, pods: rect(x, y + loops.length * pitch, w, h - loops.length * pitch) };
  const pods = rect(x + w - podsWidth, box.y + 0.2, podsWidth, headHeight - 0.35);
  return { box, head: { ...head, w: w - podsWidth }, pods };
}

/** The kubelet, the runtime and kube-proxy are rows. The pods are beside them, else below them. */
function placeSlideWorker(box: Rect, rows: readonly string[], boxes: Map<string, Rect>): WorkerPlace {
  const [padding, gap, headHeight] = box.w > 18 && box.h > 7 ? [0.5, 0.24, 1.85] : [0.3, 0.2, 1.65];
  const [x, y] = [box.x + padding, box.y + headHeight];
  const [w, h] = [box.w - 2 * padding, box.h - headHeight - padding];
  const isBeside = w >= 15.6;
  // From the second width, two columns of pods fit.
  const rowWidth = !isBeside ? w : w < 22.6 ? Math.min(11.8, w - 7.1) : Math.min(w - 13.9, w * 0.48);
  const pitch = isBeside
    ? (h + gap) / Math.max(2, rows.length)
    : Math.min(h / (rows.length + 1), Math.max(1.5, (h - 3.2) / rows.length));
  for (const [at, id] of rows.entries()) boxes.set(id, rect(x, y + at * pitch, rowWidth, pitch - gap));
  const [dx, dy] = isBeside ? [rowWidth + padding, 0] : [0, rows.length * pitch];
  return { box, head: rect(x, box.y, w, headHeight), pods: rect(x + dx, y + dy, w - dx, h - dy) };
}

const mapValues = <From, To>(map: ReadonlyMap<string, From>, to: (value: From) => To): Map<string, To> =>
  new Map([...map].map(([key, value]) => [key, to(value)]));

const hasColumn = ({ frame, loops, ...input }: LayoutInput): boolean =>
  !input.parts ||
  frame.w >= NARROW_SLIDE_RATIO * frame.h ||
  loops.some((loop) => !isOnWorker(loop) && hasPart(input, componentOf(loop)));

function regionsOf(size: Size, shape: LoopsLayout["shape"], input: LayoutInput, rows: RowCounts): Regions {
  const { variant = "app" } = input;
  if (variant === "slide")
    return shape === "stacked"
      ? stackedSlide(size, rows, size.h >= SLIDE_HEIGHT.stacked.min)
      : wideSlide(size, hasColumn(input));
  if (variant !== "app") return figureRegions(size, shape === "stacked", variant);
  return shape === "stacked" ? stacked(size) : sideBySide(size, shape === "low");
}

function fontOf(input: LayoutInput, isPortrait: boolean): number {
  const { frame, minFont, variant, parts } = input;
  const reduced = hasColumn(input) ? "reduced" : "withoutColumn";
  const landscape = variant === "slide" ? IDEAL_SLIDE_SIZE[parts ? reduced : "whole"] : IDEAL_SIZE.landscape;
  const ideal = isPortrait ? IDEAL_SIZE.portrait : landscape;
  const fitting = Math.floor(Math.min(frame.w / ideal.w, frame.h / ideal.h));
  return clamp(minFont, fitting, variant === "slide" ? Infinity : MAX_FONT);
}

function metricsOf(input: LayoutInput): Pick<LoopsLayout, "font" | "shape"> & { readonly minHeight: number } {
  const { w, h } = input.frame;
  const isPortrait = h > PORTRAIT_RATIO * w;
  const font = fontOf(input, isPortrait);
  const shape = isPortrait || w / font < MIN_WIDE.w ? "stacked" : h / font < MIN_WIDE.h ? "low" : "wide";
  if (shape === "wide" || input.variant !== "slide") return { font, shape, minHeight: MIN_HEIGHT[shape] };
  const isShort = shape === "stacked" && h < SLIDE_HEIGHT.stacked.min * MIN_SLIDE_FONT;
  const { ideal, min } = SLIDE_HEIGHT[isShort && !hasColumn(input) ? "withoutColumn" : shape];
  return { font: clamp(MIN_SLIDE_FONT, Math.floor(h / ideal), font), shape, minHeight: min };
}

/** The ids of the boxes whose places stay empty. */
function hiddenIds(input: LayoutInput): string[] {
  const owners: (readonly [string, Component])[] = [
    [USER, "kube-apiserver"],
    [MANAGER, MANAGER],
    ...input.loops.map((loop) => [loop.id, componentOf(loop)] as const),
    ...input.workers.map((name) => [runtimeOf(name), "containerd"] as const),
  ];
  return owners.flatMap(([id, part]) => (hasPart(input, part) ? [] : id));
}

function slideRecordRows(recordCount = 0): number {
  const { few, many } = SLIDE_RECORD_ROWS;
  return recordCount <= few ? few : Math.max(many, recordCount);
}

/** Below this height (em), a worker's folders take the row of its kube-proxy. */
const MIN_HEIGHT_WITH_FOLDERS = 6.1;

/** The ids of a worker's rows. */
function rowsOn({ loops, parts, hasFolders }: LayoutInput, name: string, height = Infinity): string[] {
  const own = loops.filter((loop) => isOnWorker(loop) && loop.id === `${loop.kind}/${name}`);
  const rows = own
    .filter(({ kind }) => kind === "kubelet" || !hasFolders || height >= MIN_HEIGHT_WITH_FOLDERS)
    .flatMap(({ id, kind }) => (parts && kind === "kubelet" ? [id, runtimeOf(name)] : id));
  return hasFolders ? [...rows, foldersOf(name)] : rows;
}

export function layOutLoops(input: LayoutInput): LoopsLayout {
  const { frame, loops, parts, workers, hasOtherWorkers, variant = "app" } = input;
  const [isChosen, isSlide] = [variant === "chosen", variant === "slide"];
  const { font, shape, minHeight } = metricsOf(input);
  const strip = hasStrip(input.provider, shape === "stacked") ? PROVIDER_STRIP : 0;
  const size = { w: frame.w / font, h: Math.max(frame.h / font - strip, minHeight) };
  const central = loops.filter((loop) => !isOnWorker(loop));
  const regions = regionsOf(size, shape, input, {
    central: central.length,
    worker: rowsOn(input, workers[0] ?? "").length,
  });
  const [user, users] = input.hasUsers ? splitUser(regions.user) : [regions.user];
  const boxes = new Map<string, Rect>(variant === "app" || isSlide ? [[USER, user]] : []);
  const manager = placeLoops(regions.column, central, boxes, variant);

  const gap = isSlide ? regions.workers.x - right(regions.user) : shape === "wide" || isChosen ? 0.6 : 0.3;
  const [row, provider] =
    strip > 0
      ? [regions.workers, stripBelow(regions.workers, regions.controlPlane)]
      : splitWorkers(regions.workers, shape === "stacked" ? undefined : input.provider, workers.length, gap);
  const countWidth = hasOtherWorkers ? 3 : 0;
  const pitch = Math.min(isSlide ? Infinity : 30, (row.w - countWidth + gap) / Math.max(1, workers.length));
  const places = new Map(
    workers.map((name, at) => {
      const box = rect(row.x + at * pitch, row.y, pitch - gap, row.h);
      const rows = rowsOn(input, name, row.h);
      return [name, isSlide ? placeSlideWorker(box, rows, boxes) : placeWorker(box, rows, boxes, isChosen)];
    }),
  );
  for (const id of hiddenIds(input)) boxes.delete(id);

  const px = (box: Rect): Rect => {
    const [x, y] = [Math.round(box.x * font), Math.round(box.y * font)];
    return rect(x, y, Math.round(right(box) * font) - x, Math.round(bottom(box) * font) - y);
  };
  const { etcdHead, recordSlots } = placeRecords(
    regions.etcd,
    isSlide ? slideRecordRows(input.recordCount) : undefined,
  );
  return {
    variant,
    parts,
    shape,
    font,
    size: { w: frame.w, h: Math.max(frame.h, (minHeight + strip) * font) },
    controlPlane: px(regions.controlPlane),
    etcd: px(regions.etcd),
    etcdHead: px(etcdHead),
    recordSlots: recordSlots.map(px),
    hub: px(regions.hub),
    user: px(user),
    users: users && px(users),
    provider: provider && px(provider),
    manager: manager && boxes.has(MANAGER) ? px(manager) : undefined,
    boxes: mapValues(boxes, px),
    workers: mapValues(places, ({ box, head, pods }) => ({ box: px(box), head: px(head), pods: px(pods) })),
    otherWorkers: px(rect(right(row) - countWidth + gap, row.y, Math.max(0, countWidth - gap), row.h)),
  };
}
