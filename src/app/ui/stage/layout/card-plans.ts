/** Lays out a machine's components on its card. All masters share one plan, as do all workers. */
import { bottom, rect, right, type Rect, type Size } from "./geometry";

/** Level of detail: names with metrics, spaced names, or compact names. */
export type Detail = "figures" | "names" | "tight";

export const MASTER_PARTS = [
  "etcd",
  "kube-apiserver",
  "kube-scheduler",
  "kube-controller-manager",
  "cloud-controller-manager",
] as const;
export const NODE_PARTS = ["kubelet", "kube-proxy", "containerd"] as const;
export type PartName = (typeof MASTER_PARTS)[number] | (typeof NODE_PARTS)[number];

export interface CardPlan extends Size {
  /** `small`: smaller text. `signs`: icons only, with the legend on the frame. */
  readonly form: "figures" | "names" | "small" | "signs";
  readonly head: Rect;
  /** Reserved for the CPU and memory bars: below the head, or on the lower edge of a low card. */
  readonly capacity?: Rect;
  /** The area for taints and labels, on workers that have any. */
  readonly chips?: Rect;
  /** The y coordinate of the scheduler's rejection reason, if the capacity bars occupy the lower edge. */
  readonly verdictY?: number;
  /** The box of each process, by name. Processes without an entry are collapsed. */
  readonly parts: ReadonlyMap<string, Rect>;
  /** containerd's box, which contains the pods. */
  readonly runtime?: Rect;
  /** The eviction countdown, beside containerd's name. */
  readonly countdown?: Rect;
  readonly pods: Rect;
  /** The node's network rules, on the lower edge where requests enter. Absent on cards without user pods. */
  readonly rules?: Rect;
}

/** Card padding, which wires run through. */
export const PAD = 8;
/** Minimum card widths for two components side by side, with large and with small text. */
const WIDE = 250;
const TWO_COLUMN_WIDTH = { master: 228, worker: 190 };
export const MIN_CARD_WIDTH = { master: 104, worker: 140, small: 96 };
/** The minimum height of containerd's box with one row of named pods. */
export const MIN_RUNTIME_HEIGHT = 58;
/** Width for a master's components when pods are placed beside them. */
const MASTER_PARTS_WIDTH = 300;
const MASTER_NAME_WIDTH = 104;
/** The minimum width for the cloud controller's full name. */
export const CLOUD_NAME_WIDTH = 148;

/** The minimum width for the network rules' icon and name. */
export const RULES_NAME_WIDTH = 76;

/** `height`: the symbol reaches 8 px below the card, and must stay clear of the pods above. */
const rulesOn = ({ w, h }: Size, width: number, height: number): Rect =>
  rect(w - PAD - width, h + PAD - height, width, height);

type Parts = readonly (readonly [PartName, Rect])[];

/** Adds containerd's box: its name and the countdown on one line, and the pods below. */
function withRuntime(plan: Omit<CardPlan, "pods">, box: Rect): CardPlan {
  const line = box.h > 80 && !plan.capacity ? 28 : 24;
  const name = rect(box.x, box.y, plan.form === "small" ? 98 : 108, line);
  return {
    ...plan,
    parts: new Map([...plan.parts, ["containerd", name]]),
    runtime: box,
    countdown: rect(right(name), box.y, box.w - name.w - 4, line),
    pods: rect(box.x + 6, bottom(name), box.w - 12, box.h - line - 5),
  };
}

function signsIn(names: readonly PartName[], { x, y, w, h }: Rect): Parts {
  const step = Math.min(32, (w + 2) / names.length);
  return names.map((name, at) => [name, rect(x + at * step, y, step - 2, h)]);
}

interface ControlPlane extends Pick<CardPlan, "form" | "head"> {
  readonly parts: Parts;
}

/** Puts the API server in the middle, etcd above it, and the scheduler and controllers below. */
function controlPlane(w: number, detail: Detail, cloud: boolean): ControlPlane {
  const names = MASTER_PARTS.slice(0, cloud ? undefined : -1);
  const placed = (...rects: readonly Rect[]): Parts =>
    names.flatMap((name, at) => (rects[at] ? [[name, rects[at]]] : []));
  if (w < TWO_COLUMN_WIDTH.master) {
    const head = rect(0, 0, w, 30);
    if (detail === "tight") return { form: "signs", head, parts: signsIn(names, rect(5, 30, w - 10, 24)) };
    return { form: "small", head, parts: names.map((name, at) => [name, rect(5, 30 + at * 28, w - 10, 24)]) };
  }
  const inner = w - 2 * PAD;
  const half = (inner - 12) / 2;
  const second = w - PAD - half;
  // Every level of detail has the same arrangement, so that no component moves when the height changes.
  const isTight = detail === "tight";
  const form = isTight || w < WIDE ? "small" : detail;
  const [top, h, gap] = isTight ? [26, 22, 2] : [42, form === "figures" ? 50 : 34, 8];
  const cell = (x: number, row: number, wide: number): Rect => rect(x, top + row * (h + gap), wide, h);
  const inHead = inner >= MASTER_NAME_WIDTH + CLOUD_NAME_WIDTH ? CLOUD_NAME_WIDTH : Math.min(half, 116);
  const corner = rect(w - PAD - inHead, isTight ? 3 : 7, inHead, isTight ? 20 : 27);
  const parts = placed(
    cell(PAD, 0, inner),
    cell(PAD, 1, inner),
    cell(PAD, 2, half),
    cell(second, 2, half),
    corner,
  );
  return { form, head: rect(0, 0, cloud ? corner.x : w, isTight ? top : 40), parts };
}

/** `forPods` is the extra height for user pods, or 0 if masters run none. */
export function masterPlan(w: number, detail: Detail, cloud: boolean, forPods: number): CardPlan {
  const isBeside = forPods > 0 && w >= 2 * MASTER_PARTS_WIDTH;
  const { form, head, parts } = controlPlane(isBeside ? MASTER_PARTS_WIDTH : w, detail, cloud);
  const end = Math.max(...parts.map(([, part]) => bottom(part))) + (detail === "tight" ? 6 : PAD);
  const h = forPods === 0 ? end : end + forPods + (isBeside ? -MIN_RUNTIME_HEIGHT : PAD);
  const plan = { form, w, h, head, parts: new Map(parts) };
  // System pods can run on any master. They sit on its top edge and take no space.
  if (forPods === 0)
    return { ...plan, pods: rect(Math.max(PAD, w - 124), -23, Math.min(116, w - 2 * PAD), 28) };
  const below = rect(PAD, end, w - 2 * PAD, forPods);
  const rules = rulesOn(plan, 24, 16);
  if (w < MIN_CARD_WIDTH.worker || form === "signs") return { ...plan, rules, pods: below };
  return withRuntime(
    { ...plan, rules },
    isBeside ? rect(MASTER_PARTS_WIDTH, PAD, w - MASTER_PARTS_WIDTH - PAD, h - 2 * PAD) : below,
  );
}

const CAPACITY_HEIGHT = 22;
/** The minimum width for the labeled CPU and memory values in their short form. */
const MIN_CAPACITY_WIDTH = 165;
const CHIP_HEIGHT = 21;
/** The minimum height of containerd's box with two rows of named pods. */
const TWO_ROW_RUNTIME_HEIGHT = 90;

function namedWorkerPlan({ w, h }: Size, detail: Detail, hasCapacityRow: boolean): CardPlan {
  const form = detail === "tight" || w < WIDE ? "small" : detail;
  const head = rect(0, 0, w, form === "small" && hasCapacityRow ? 28 : 30);
  const inner = w - 2 * PAD;
  const row = rect(PAD, head.h - 3, inner, CAPACITY_HEIGHT);
  const top = hasCapacityRow ? bottom(row) + 2 : head.h;
  const [line, gap] = form === "small" && hasCapacityRow ? [24, 3] : [26, 4];
  const isColumn = w < TWO_COLUMN_WIDTH.worker;
  const first = isColumn ? inner : (inner - 6) * (w < WIDE ? 0.42 : 0.5);
  const kubelet = rect(PAD, top, first, line);
  const proxy = isColumn
    ? { ...kubelet, y: top + line + gap }
    : rect(right(kubelet) + 6, top, inner - first - 6, line);
  const box = rect(PAD, bottom(proxy) + gap, inner, h - bottom(proxy) - gap - 7);
  const parts = new Map([
    ["kubelet", kubelet],
    ["kube-proxy", proxy],
  ]);
  const namesRules = !isColumn && (hasCapacityRow || inner - RULES_NAME_WIDTH >= MIN_CAPACITY_WIDTH);
  const rules = rulesOn({ w, h }, namesRules ? RULES_NAME_WIDTH : 24, 20);
  const onEdge = { capacity: rect(PAD, h - 11, rules.x - PAD - 4, CAPACITY_HEIGHT), verdictY: top };
  return withRuntime(
    { form, w, h, head, parts, rules, ...(hasCapacityRow ? { capacity: row } : onEdge) },
    box,
  );
}

/** Plan for a worker with named components, or undefined if they do not fit. */
export function workerPlan(size: Size, detail: Detail): CardPlan | undefined {
  const planWith = (hasCapacityRow: boolean, minRuntimeHeight: number): CardPlan | undefined => {
    const plan = namedWorkerPlan(size, detail, hasCapacityRow);
    return size.w >= MIN_CARD_WIDTH.worker && (plan.runtime?.h ?? 0) >= minRuntimeHeight ? plan : undefined;
  };
  if (detail !== "tight") return planWith(true, MIN_RUNTIME_HEIGHT + 23);
  return planWith(true, TWO_ROW_RUNTIME_HEIGHT) ?? planWith(false, MIN_RUNTIME_HEIGHT);
}

/** Takes a row for chips from the bottom of containerd's box. In a low box, they go beside its name. */
export function withChipRow(plan: CardPlan): CardPlan {
  const { runtime, countdown, pods } = plan;
  if (!runtime || !countdown) return plan;
  const taken = CHIP_HEIGHT + 8;
  if (runtime.h - taken < MIN_RUNTIME_HEIGHT) return { ...plan, chips: countdown };
  return {
    ...plan,
    runtime: { ...runtime, h: runtime.h - taken },
    pods: { ...pods, h: pods.h - taken },
    chips: rect(runtime.x, bottom(runtime) - taken + 2, runtime.w, CHIP_HEIGHT),
  };
}

/** Compact worker plan: name, component icons if they fit, and pods. */
export function smallPlan({ w, h }: Size): CardPlan | undefined {
  if (w < MIN_CARD_WIDTH.small || h < 44) return undefined;
  const isBeside = w >= 170;
  const isBelow = !isBeside && h >= 66;
  const signs = isBeside ? rect(w - 76, 4, 70, 20) : rect(6, 24, 70, 20);
  const top = isBelow ? 48 : isBeside ? 28 : 24;
  const parts = new Map(isBeside || isBelow ? signsIn(NODE_PARTS, signs) : []);
  const head = rect(0, 0, isBeside ? signs.x : w, 24);
  const rules = rulesOn({ w, h }, 24, 12);
  return { form: "signs", w, h, head, parts, rules, pods: rect(6, top, w - 12, h - top - 4) };
}

/** Plan for a rack, whose pod area holds its machines. */
export function rackPlan({ w, h }: Size): CardPlan | undefined {
  if (w < 170 || h < 100) return undefined;
  return {
    form: "signs",
    w,
    h,
    head: rect(0, 0, w, 28),
    parts: new Map(),
    pods: rect(6, 28, w - 12, h - 34),
  };
}
