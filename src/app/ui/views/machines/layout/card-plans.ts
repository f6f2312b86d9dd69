/** The plan of a machine's card, and the plans of workers. All masters share one plan, as do all workers. */
import { bottom, rect, right, type Rect, type Size } from "../../shared/kit/geometry";

/** Level of detail: large text, spaced names, the same with smaller gaps, or smaller names. */
export type Detail = "large" | "names" | "dense" | "tight";

export const MASTER_PARTS = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "cloud-controller-manager",
] as const;
export const NODE_PARTS = ["kubelet", "kube-proxy", "containerd"] as const;
export type PartName = (typeof MASTER_PARTS)[number] | (typeof NODE_PARTS)[number];

export interface CardPlan extends Size {
  /** `small`: smaller text. `signs`: icons only. */
  readonly form: "large" | "names" | "small" | "signs";
  /** The machine's name and power button, and its status if there is no `corner` or `tray`. */
  readonly head: Rect;
  /** The part of a worker's head to the right of its line, for the status. */
  readonly corner?: Rect;
  /** The place of the status on a card whose head is too narrow for it. */
  readonly tray?: Rect;
  /** The CPU and memory bars. They have figures if the area is `CAPACITY_HEIGHT` high. */
  readonly capacity?: Rect;
  /** The area for taints and labels, on workers that have any. */
  readonly chips?: Rect;
  /** The area for the scheduler's reason, on workers that it rejected. */
  readonly rejection?: Rect;
  /** The area for what Kubernetes believes about a failed machine. */
  readonly notice?: Rect;
  /** The processes whose place the notice takes, since the machine is off. */
  readonly covered?: readonly string[];
  /** The box of each process, by name. Processes without an entry are collapsed. */
  readonly parts: ReadonlyMap<string, Rect>;
  /** containerd's frame, around its label and the pods. */
  readonly runtime?: Rect;
  /** The countdown, beside containerd's label. */
  readonly countdown?: Rect;
  readonly pods: Rect;
  /** The node's network rules, below kube-proxy. Absent on cards without user pods, and on the smallest. */
  readonly rules?: Rect;
  /** The x coordinates at which the lines of the API server, the cloud controller and etcd leave a master. */
  readonly ports?: Readonly<Record<"api" | "cloud" | "etcd", number>>;
}

/** Card padding, which messages run through. */
export const PAD = 8;
/** The minimum card width for large text. */
export const WIDE = 260;
/** The minimum width for the kubelet beside kube-proxy. Their line then passes to the right of the power button. */
export const TWO_COLUMN_WIDTH = 232;
export const MIN_CARD_WIDTH = { master: 116, worker: 146, small: 114, provider: 470, large: 385 };

/** The size of the smallest text, in a layout with this detail or on a card with this form. */
export const textSizeOf = (detail: Detail | CardPlan["form"]): number => (detail === "large" ? 20 : 16);
/** The factor for the widths of text, which are given for the usual size. */
export const textScaleOf = (detail: Detail | CardPlan["form"]): number => textSizeOf(detail) / 16;

const LABEL_HEIGHT = 21;
export const labelHeightOf = (form: CardPlan["form"]): number => textSizeOf(form) + 5;
/** The minimum heights of one row of pods as squares, with names, with names and states, and of two rows with names. */
export const PODS_HEIGHT = { square: 24, name: 28, card: 47, twoRows: 61 };
/** The distance of the pods from containerd's frame. */
const FRAME_PAD = { side: 6, below: 5 };
export const MIN_RUNTIME_HEIGHT = LABEL_HEIGHT + PODS_HEIGHT.name + FRAME_PAD.below;
/** The widths of the network rules with their name, and as an icon. */
export const RULES_NAME_WIDTH = 76;
const RULES_ICON_WIDTH = 24;
/** The width of containerd's label with its icon, and without it in a frame that is narrower than `iconFrom`. */
const RUNTIME_LABEL = { w: 108, bare: 88, iconFrom: 170 };

export type Parts = readonly (readonly [PartName, Rect])[];

/** Adds containerd's frame: its label, the countdown and the rules on one line, and the pods below. */
export function withRuntime(plan: Omit<CardPlan, "pods">, frame: Rect): CardPlan {
  const scale = textScaleOf(plan.form);
  const label = labelHeightOf(plan.form);
  const inner = rect(frame.x + FRAME_PAD.side, frame.y + 1, frame.w - 2 * FRAME_PAD.side, label - 2);
  const name = {
    ...inner,
    w: scale * (frame.w < RUNTIME_LABEL.iconFrom ? RUNTIME_LABEL.bare : RUNTIME_LABEL.w),
  };
  const countdown = { ...inner, x: right(name), w: inner.w - name.w };
  const rulesWidth = countdown.w > scale * RULES_NAME_WIDTH ? scale * RULES_NAME_WIDTH : RULES_ICON_WIDTH;
  return {
    ...plan,
    parts: new Map([...plan.parts, ["containerd", name]]),
    runtime: frame,
    countdown,
    rules: { ...inner, x: right(inner) - rulesWidth, w: rulesWidth },
    pods: { ...inner, y: frame.y + label, h: frame.h - label - FRAME_PAD.below },
  };
}

const MAX_ICON_STEP = 32;

export function signsIn(names: readonly PartName[], { x, y, w, h }: Rect): Parts {
  const step = Math.min(MAX_ICON_STEP, (w + 2) / names.length);
  return names.map((name, at) => [name, rect(x + at * step, y, step - 2, h)]);
}

/** Fills `area` with the kubelet and kube-proxy, side by side. */
export function nodePartsInRow(area: Rect, gap: number): Parts {
  const kubelet = { ...area, w: (area.w - gap) / 2 };
  return [
    ["kubelet", kubelet],
    ["kube-proxy", { ...kubelet, x: right(kubelet) + gap }],
  ];
}

export const CAPACITY_HEIGHT = 23;
/** A worker's rows: the head's height, the top and height of its components, and the top of containerd's frame. */
const WORKER_ROWS = {
  large: { head: 33, top: 38, parts: 27, runtime: 77 },
  names: { head: 32, top: 38, parts: 30, runtime: 84 },
  dense: { head: 28, top: 33, parts: 26, runtime: 75 },
  low: { head: 25, top: 28, parts: 21, runtime: 51 },
};
/** The limits of the gap in which the lines of the kubelet and kube-proxy join, and its growth on a wide card. */
const CHANNEL = { min: 24, max: 96, perWidth: 0.4 };
/** In a column, the components take one more row, and leave a lane on their right for their lines. */
const COLUMN = { row: 24, lane: 16, gap: 2 };
/** The distance of the head's text from the line that leaves the card. */
const HEAD_CLEARANCE = 4;
/** The minimum card width for the status in the head. */
const STATUS_IN_HEAD_WIDTH = 250;
const TRAY_HEIGHT = 20;
const THIN_BARS_HEIGHT = 3;
/** The shortest line from the kubelet to containerd. */
export const MIN_LINE_LENGTH = 12;

/** The kubelet and kube-proxy between two heights. In a column, the kubelet is the one next to containerd. */
export function workerParts(w: number, top: number, h: number): Parts {
  const area = rect(PAD, top, w - 2 * PAD, h);
  const channel = Math.min(
    CHANNEL.max,
    Math.max(CHANNEL.min, 2 * Math.round(((w - WIDE) * CHANNEL.perWidth) / 2)),
  );
  if (w >= TWO_COLUMN_WIDTH) return nodePartsInRow(area, channel);
  const proxy = { ...area, w: area.w - COLUMN.lane, h: (h - COLUMN.gap) / 2 };
  return [
    ["kubelet", { ...proxy, y: bottom(proxy) + COLUMN.gap }],
    ["kube-proxy", proxy],
  ];
}

function namedWorkerPlan({ w, h }: Size, detail: Detail, isLow: boolean): CardPlan {
  const form = detail === "tight" || w < WIDE ? "small" : detail === "dense" ? "names" : detail;
  const rows = WORKER_ROWS[isLow ? "low" : detail === "tight" ? "dense" : detail];
  const isColumn = w < TWO_COLUMN_WIDTH;
  const extra = isColumn ? COLUMN.row : 0;
  const half = w / 2 - HEAD_CLEARANCE;
  const head = rect(0, 0, isColumn ? w - PAD - COLUMN.lane + HEAD_CLEARANCE : half, rows.head);
  const barsWidth = w - 2 * PAD - (isColumn ? COLUMN.lane : 0);
  const top = rows.runtime + extra;
  const frame = rect(PAD, top, w - 2 * PAD, h - top - (isLow ? 3 : 7));
  return withRuntime(
    {
      form,
      w,
      h,
      head,
      ...(!isColumn && { corner: { ...head, x: w - half } }),
      ...(w < STATUS_IN_HEAD_WIDTH && { tray: { ...frame, y: bottom(frame) - TRAY_HEIGHT, h: TRAY_HEIGHT } }),
      parts: new Map(workerParts(w, rows.top, rows.parts + extra)),
      capacity: rect(PAD, bottom(head), barsWidth, isLow ? THIN_BARS_HEIGHT : CAPACITY_HEIGHT),
    },
    frame,
  );
}

/** Plan for a worker with named components, or undefined if they do not fit. */
export function workerPlan(size: Size, detail: Detail): CardPlan | undefined {
  const planWith = (isLow: boolean, minPodsHeight: number): CardPlan | undefined => {
    const plan = namedWorkerPlan(size, detail, isLow);
    return size.w >= MIN_CARD_WIDTH[detail === "large" ? detail : "worker"] && plan.pods.h >= minPodsHeight
      ? plan
      : undefined;
  };
  if (detail !== "tight") return planWith(false, PODS_HEIGHT[detail === "dense" ? "card" : "twoRows"]);
  return planWith(false, PODS_HEIGHT.twoRows) ?? planWith(true, PODS_HEIGHT.name);
}

/** A compact card has its icons beside the name from the width `icons`. The gaps give way before its height does. */
const SMALL = { minHeight: { names: 112, dense: 76, tight: 58 }, head: 27, top: 31, pad: 6, icons: 190 };
const ICONS = { w: 64, h: 20 };

/** Compact worker plan: name, thin capacity bars, component icons if they fit, and pods. */
export function smallPlan({ w, h }: Size, detail: Detail = "tight"): CardPlan | undefined {
  const minHeight = SMALL.minHeight[detail === "large" ? "names" : detail];
  if (w < MIN_CARD_WIDTH.small || h < minHeight) return undefined;
  const signs = w >= SMALL.icons && rect(w - ICONS.w - SMALL.pad, 4, ICONS.w, ICONS.h);
  const inner = w - 2 * SMALL.pad;
  return {
    form: "signs",
    w,
    h,
    head: rect(0, 0, signs ? signs.x : w, SMALL.head),
    tray: rect(SMALL.pad, h - TRAY_HEIGHT - 3, inner, TRAY_HEIGHT),
    capacity: rect(SMALL.pad, SMALL.head, inner, THIN_BARS_HEIGHT),
    parts: new Map(signs ? signsIn(NODE_PARTS, signs) : []),
    pods: rect(SMALL.pad, SMALL.top, inner, h - SMALL.top - 3),
  };
}

const MIN_RACK: Size = { w: 170, h: 100 };

/** Plan for a rack, whose pod area holds its machines. */
export function rackPlan({ w, h }: Size): CardPlan | undefined {
  if (w < MIN_RACK.w || h < MIN_RACK.h) return undefined;
  const pods = rect(SMALL.pad, SMALL.top, w - 2 * SMALL.pad, h - SMALL.top - SMALL.pad);
  return { form: "signs", w, h, head: rect(0, 0, w, SMALL.top), parts: new Map(), pods };
}
