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
  /** The left half of a master's footer: its status, and the button for its collapsed components. */
  readonly tray?: Rect;
  /** The CPU and memory bars. They have figures if the area is `CAPACITY_HEIGHT` high. */
  readonly capacity?: Rect;
  /** The area for taints and labels, on workers that have any. */
  readonly chips?: Rect;
  /** The area for the scheduler's reason, on workers that it rejected. */
  readonly rejection?: Rect;
  /** The box of each process, by name. Processes without an entry are collapsed. */
  readonly parts: ReadonlyMap<string, Rect>;
  /** The area of containerd's label and the pods. */
  readonly runtime?: Rect;
  /** The eviction countdown, beside containerd's label. */
  readonly countdown?: Rect;
  readonly pods: Rect;
  /** The node's network rules, below kube-proxy. Absent on cards without user pods, and on the smallest. */
  readonly rules?: Rect;
  /** The x coordinate at which the wire leaves a master, if that is not its centre. */
  readonly port?: number;
}

/** Card padding, which wires run through. */
export const PAD = 8;
/** Minimum card widths for two components side by side, with large and with small text. */
const WIDE = 250;
export const TWO_COLUMN_WIDTH = { master: 228, worker: 190 };
export const MIN_CARD_WIDTH = { master: 104, worker: 140, small: 96, provider: 470 };
const LINE_HEIGHT = 22;
/** The minimum height of one row of named pods. */
const MIN_PODS_HEIGHT = 28;
export const MIN_RUNTIME_HEIGHT = LINE_HEIGHT + MIN_PODS_HEIGHT;
/** Width for a master's components when pods are placed beside them. */
export const MASTER_PARTS_WIDTH = 300;
const MASTER_NAME_WIDTH = 100;
/** The minimum width for the cloud controller's full name. */
export const CLOUD_NAME_WIDTH = 164;
/** The minimum width for the network rules' icon and name. */
export const RULES_NAME_WIDTH = 76;

type Parts = readonly (readonly [PartName, Rect])[];

/** Adds containerd's label, the countdown and the rules on one line, and the pods below. */
export function withRuntime(plan: Omit<CardPlan, "pods">, box: Rect): CardPlan {
  const name = rect(box.x, box.y, box.w < 170 ? 90 : 108, LINE_HEIGHT - 2);
  const countdown = { ...name, x: right(name), w: box.w - name.w };
  const rulesWidth = countdown.w > RULES_NAME_WIDTH ? RULES_NAME_WIDTH : 24;
  return {
    ...plan,
    parts: new Map([...plan.parts, ["containerd", name]]),
    runtime: box,
    countdown,
    rules: rect(right(box) - rulesWidth, box.y + 1, rulesWidth, LINE_HEIGHT - 3),
    pods: { ...box, y: box.y + LINE_HEIGHT, h: box.h - LINE_HEIGHT },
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
    const head = rect(0, 0, w, detail === "tight" ? 28 : 30);
    if (detail === "tight") return { form: "signs", head, parts: signsIn(names, rect(5, 28, w - 10, 29)) };
    return {
      form: "small",
      head,
      parts: names.map((name, at) => [
        name,
        rect(4, 30 + at * 27, w - (w < MIN_CARD_WIDTH.worker ? 8 : 12), 24),
      ]),
    };
  }
  const inner = w - 2 * PAD;
  const half = (inner - 12) / 2;
  const second = w - PAD - half;
  // Every level of detail has the same arrangement, so that no component moves when the height changes.
  const isTight = detail === "tight";
  const form = isTight || w < WIDE ? "small" : detail;
  const [top, h, gap] = isTight ? [25, 21, 2] : form === "figures" ? [42, 48, 9] : [35, 29, 8];
  const cell = (x: number, row: number, wide: number): Rect => rect(x, top + row * (h + gap), wide, h);
  const inHead = Math.min(CLOUD_NAME_WIDTH + 16, inner - MASTER_NAME_WIDTH);
  const corner = rect(w - PAD - inHead, isTight ? 3 : 6, inHead, top - (isTight ? 5 : 11));
  const parts = placed(
    cell(PAD, 0, inner),
    cell(PAD, 1, inner),
    cell(PAD, 2, half),
    cell(second, 2, half),
    corner,
  );
  return { form, head: rect(0, 0, cloud ? corner.x : w, top), parts };
}

/** `forPods` is the extra height for user pods, or 0 if masters run none. */
export function masterPlan(w: number, detail: Detail, cloud: boolean, forPods: number): CardPlan {
  const isBeside = forPods > 0 && w >= 2 * MASTER_PARTS_WIDTH;
  const partsWidth = isBeside ? MASTER_PARTS_WIDTH : w;
  const { form, head, parts } = controlPlane(partsWidth, detail, cloud);
  const top = Math.max(...parts.map(([, part]) => bottom(part))) + 2;
  // The footer's halves leave a gap for the API server's wire.
  const tray = rect(PAD, top, partsWidth / 2 - PAD - 3, detail === "tight" ? 18 : 24);
  const end = bottom(tray) + 2;
  const h = forPods === 0 ? end : end + forPods + (isBeside ? -MIN_RUNTIME_HEIGHT : PAD);
  const plan = { form, w, h, head, tray, parts: new Map(parts) };
  // System pods can run on any master.
  if (forPods === 0) return { ...plan, pods: { ...tray, x: w / 2 + 6, w: tray.w - 3 } };
  const below = rect(PAD, end, w - 2 * PAD, forPods);
  if (w < MIN_CARD_WIDTH.worker || form === "signs") return { ...plan, pods: below };
  return withRuntime(plan, isBeside ? rect(partsWidth, PAD, w - partsWidth - PAD, h - 2 * PAD) : below);
}

export const CAPACITY_HEIGHT = 23;
const NOTE_HEIGHT = 19;
const PART_GAP = 4;
const PROXY_NAME_WIDTH = 90;

/** Fills `area` with the kubelet and kube-proxy, side by side if they fit. */
export function nodeParts(area: Rect): Parts {
  const isColumn = area.w + 2 * PAD < TWO_COLUMN_WIDTH.worker;
  const kubelet = isColumn
    ? { ...area, h: (area.h - 2) / 2 }
    : { ...area, w: Math.min((area.w - PART_GAP) / 2, area.w - PART_GAP - PROXY_NAME_WIDTH) };
  const proxy = isColumn
    ? { ...kubelet, y: bottom(kubelet) + 2 }
    : { ...area, x: right(kubelet) + PART_GAP, w: area.w - kubelet.w - PART_GAP };
  return [
    ["kubelet", kubelet],
    ["kube-proxy", proxy],
  ];
}

/** The components of a worker that is not low are high enough to give a row to the capacity bars. */
function namedWorkerPlan({ w, h }: Size, detail: Detail, isLow: boolean): CardPlan {
  const form = detail === "tight" || w < WIDE ? "small" : detail;
  const inner = w - 2 * PAD;
  const second = w < TWO_COLUMN_WIDTH.worker ? 24 : 0;
  const area = isLow
    ? rect(PAD, 28, inner, 22 + second)
    : rect(PAD, h < 240 + second ? 36 : 42, inner, 38 + second);
  const head = rect(0, isLow ? 0 : 3, w, isLow ? 24 : 26);
  const capacity = isLow ? rect(PAD, 24, inner, 3) : rect(PAD, bottom(head), inner, CAPACITY_HEIGHT);
  const top = bottom(area) + (isLow ? 1 : 5);
  const parts = new Map(nodeParts(area));
  return withRuntime({ form, w, h, head, parts, capacity }, rect(PAD, top, inner, h - top - 5));
}

/** Plan for a worker with named components, or undefined if they do not fit. */
export function workerPlan(size: Size, detail: Detail): CardPlan | undefined {
  const planWith = (isLow: boolean, minPodsHeight: number): CardPlan | undefined => {
    const plan = namedWorkerPlan(size, detail, isLow);
    return size.w >= MIN_CARD_WIDTH.worker && plan.pods.h >= minPodsHeight ? plan : undefined;
  };
  if (detail !== "tight") return planWith(false, MIN_PODS_HEIGHT + 19);
  return planWith(false, 2 * MIN_PODS_HEIGHT + 5) ?? planWith(true, MIN_PODS_HEIGHT);
}

/** The optional parts of a card. */
export const EXTRAS = ["capacity", "chips", "rejection", "rules"] as const;
export type Extra = (typeof EXTRAS)[number];

/** Gives a row above the pods to `extra`, where no wire crosses it. Undefined if the pods would lose their names. */
function withRow(plan: CardPlan, extra: Extra, h: number): CardPlan | undefined {
  const { pods } = plan;
  const rest = { ...pods, y: pods.y + h + 2, h: pods.h - h - 2 };
  return rest.h < MIN_PODS_HEIGHT ? undefined : { ...plan, pods: rest, [extra]: { ...pods, h } };
}

function withCapacity(plan: CardPlan, capacity: Rect): CardPlan {
  const { runtime, parts } = plan;
  if (!runtime) return { ...plan, capacity };
  if (capacity.h < CAPACITY_HEIGHT)
    return withRow(plan, "capacity", CAPACITY_HEIGHT) ?? { ...plan, capacity };
  const y = bottom(capacity) + 4;
  const area = { ...runtime, y, h: runtime.y - 1 - y };
  return { ...plan, capacity, parts: new Map([...parts, ...nodeParts(area)]) };
}

/** Keeps only the given optional parts, and makes room for them. On a low card, they share or cover other rows. */
export function withExtras({ capacity, rules, ...bare }: CardPlan, extras: readonly Extra[]): CardPlan {
  let plan: CardPlan = bare;
  if (rules && extras.includes("rules")) {
    const countdown = bare.countdown && { ...bare.countdown, w: rules.x - bare.countdown.x };
    plan = { ...plan, rules, ...(countdown && { countdown }) };
  }
  if (capacity && extras.includes("capacity")) plan = withCapacity(plan, capacity);
  if (plan.countdown && extras.includes("chips"))
    plan = withRow(plan, "chips", NOTE_HEIGHT) ?? { ...plan, chips: plan.countdown };
  if (!extras.includes("rejection")) return plan;
  const over = rect(2, bottom(plan.head) + 3, plan.w - 4, LINE_HEIGHT + 1);
  const lines = plan.w < TWO_COLUMN_WIDTH.worker ? 2 : 1;
  return withRow(plan, "rejection", lines * NOTE_HEIGHT) ?? { ...plan, rejection: over };
}

/** Compact worker plan: name, thin capacity bars, component icons if they fit, and pods. */
export function smallPlan({ w, h }: Size): CardPlan | undefined {
  if (w < MIN_CARD_WIDTH.small || h < 44) return undefined;
  const isBeside = w >= 190;
  const hasSigns = isBeside || h >= 70;
  const signs = isBeside ? rect(w - 94, 2, 70, 20) : rect(5, 28, 70, 20);
  const top = hasSigns && !isBeside ? 51 : 28;
  return {
    form: "signs",
    w,
    h,
    head: rect(0, 0, isBeside ? signs.x : w, 23),
    capacity: rect(6, 23, w - 12, 3),
    parts: new Map(hasSigns ? signsIn(NODE_PARTS, signs) : []),
    ...(hasSigns && { rules: rect(right(signs) + 2, signs.y, 16, 20) }),
    pods: rect(6, top, w - 12, h - top - 2),
  };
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
