/** Fits a card's optional parts into its plan. */
import { bottom, rect, right, type Rect } from "../../shared/kit/geometry";
import {
  CAPACITY_HEIGHT,
  labelHeightOf,
  MASTER_PARTS,
  MIN_LINE_LENGTH,
  NODE_PARTS,
  PODS_HEIGHT,
  textSizeOf,
  TWO_COLUMN_WIDTH,
  workerParts,
  type CardPlan,
} from "./card-plans";

/** The optional parts of a card. */
export const EXTRAS = ["capacity", "chips", "rejection", "rules", "notice", "covered", "status"] as const;
export type Extra = (typeof EXTRAS)[number];

/** Gives a row above the pods to `extra`, where no wire crosses it. Undefined if the pods would lose their names. */
function withRow(plan: CardPlan, extra: Extra, h: number, minPods = PODS_HEIGHT.name): CardPlan | undefined {
  const { pods } = plan;
  const rest = { ...pods, y: pods.y + h + 2, h: pods.h - h - 2 };
  return rest.h < minPods ? undefined : { ...plan, pods: rest, [extra]: { ...pods, h } };
}

/** Bars with figures take their height from the components, so that no pod moves. */
function withCapacity(plan: CardPlan, capacity: Rect): CardPlan {
  const { runtime, parts } = plan;
  if (!runtime) return { ...plan, capacity };
  if (plan.form === "large") return withRow(plan, "capacity", CAPACITY_HEIGHT + 4) ?? plan;
  if (capacity.h < CAPACITY_HEIGHT)
    return withRow(plan, "capacity", CAPACITY_HEIGHT) ?? { ...plan, capacity };
  const top = bottom(capacity) + 1;
  const lower = workerParts(plan.w, top, runtime.y - MIN_LINE_LENGTH - top);
  return { ...plan, capacity, parts: new Map([...parts, ...lower]) };
}

/** A machine that is off has its notice in place of its components. Its etcd member stays, with its data. */
function withCoveredParts({ countdown, rules, ...plan }: CardPlan): CardPlan {
  const covered = plan.ports ? MASTER_PARTS.slice(1) : NODE_PARTS;
  const boxes = [
    ...covered.flatMap((name) => plan.parts.get(name) ?? []),
    ...(!plan.ports && countdown ? [countdown] : []),
  ];
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const notice = rect(x, y, Math.max(...boxes.map(right)) - x, Math.max(...boxes.map(bottom)) - y);
  return { ...plan, notice, covered, ...(plan.ports && rules && { rules }) };
}

/** The minimum width for a notice beside running components. */
const MIN_NOTICE_WIDTH = 130;

/** A failed machine that still runs has its notice above its pods, or in a master's free area. */
function withNotice(plan: CardPlan, height: number): CardPlan {
  const { pods, runtime } = plan;
  if (pods.w < MIN_NOTICE_WIDTH) return plan;
  if (runtime) return withRow(plan, "notice", height) ?? plan;
  if (pods.h < height) return plan;
  const square = { ...pods, x: right(pods) - pods.h, w: pods.h };
  return { ...plan, notice: { ...pods, w: pods.w - square.w }, pods: square };
}

/** A compact worker gives its notice up to three lines, above one row of pods. */
function withCompactNotice(plan: CardPlan, lineHeight: number): CardPlan {
  const lines = Math.min(3, Math.floor((plan.pods.h - PODS_HEIGHT.square - 2) / lineHeight));
  return (lines > 0 && withRow(plan, "notice", lines * lineHeight, PODS_HEIGHT.square)) || plan;
}

/** A narrow worker has no room for the outage beside its name, and its pods may fill the lower corner. */
export const hasOutageInNotice = ({ ports, tray, covered, notice, form }: CardPlan): boolean =>
  !ports && tray !== undefined && (covered ?? (form === "signs" ? notice : undefined)) !== undefined;

/** A narrow worker's pods end above its status, unless they would get too small. */
function withTray(plan: CardPlan): CardPlan {
  const { tray, ports, pods } = plan;
  const h = (tray?.y ?? 0) - pods.y - 1;
  return ports || h < PODS_HEIGHT.square ? plan : { ...plan, pods: { ...pods, h } };
}

/** Keeps only the given optional parts, and makes room for them. On a low card, they share or cover other rows. */
export function withExtras({ capacity, rules, ...bare }: CardPlan, extras: readonly Extra[]): CardPlan {
  const noteHeight = textSizeOf(bare.form) + 3;
  let plan: CardPlan = bare;
  if (rules && extras.includes("rules")) {
    const countdown = bare.countdown && { ...bare.countdown, w: rules.x - bare.countdown.x };
    plan = { ...plan, rules, ...(countdown && { countdown }) };
  }
  if (capacity && extras.includes("capacity")) plan = withCapacity(plan, capacity);
  if (extras.includes("notice")) {
    if (plan.form !== "signs")
      plan = extras.includes("covered") ? withCoveredParts(plan) : withNotice(plan, noteHeight);
    else if (!plan.ports) plan = withCompactNotice(plan, noteHeight - 2);
  }
  if (extras.includes("status") && !hasOutageInNotice(plan)) plan = withTray(plan);
  const { countdown: chips } = plan;
  const shared = chips && extras.includes("chips") ? { ...plan, chips } : plan;
  const separate = (extras.includes("chips") && plan.runtime && withRow(plan, "chips", noteHeight)) || shared;
  if (!extras.includes("rejection")) return separate;
  const over = rect(2, bottom(plan.head) + 3, plan.w - 4, labelHeightOf(plan.form) + 2);
  const height = (plan.w < TWO_COLUMN_WIDTH ? 2 : 1) * noteHeight;
  // If there is only one row, the chips give it up.
  const withReason = withRow(separate, "rejection", height) ?? withRow(shared, "rejection", height);
  return withReason ?? { ...separate, rejection: over };
}
