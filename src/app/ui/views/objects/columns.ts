/** Assigns columns by role. Roles share a column if space is short. The unit is 1/16 em. */
import type { Card } from "../../../../scene/objects/types";

export interface Column {
  readonly x: number;
  readonly w: number;
}

export interface Columns {
  /** The owner columns, indexed by depth in the ownership tree. */
  readonly owners: readonly Column[];
  readonly pods: Column;
  /** The columns for EndpointSlices, Services and routes. */
  readonly finders: readonly Column[];
  readonly gap: number;
}

/** Margin for edges within a column, which run along its outer side. */
export const BRACKET = 20;
const MIN_WIDTH = { owner: 168, set: 146, pod: 192, finder: 138, gap: 28 };
const MAX_STRETCH = 1.4;

const sum = (all: readonly number[]): number => all.reduce((a, b) => a + b, 0);

const widthsOf = (owners: number, finders: number): number[] => [
  ...Array.from({ length: owners }, (_, at) => (at === 0 ? MIN_WIDTH.owner : MIN_WIDTH.set)),
  MIN_WIDTH.pod,
  ...Array.from({ length: finders }, () => (finders === 1 ? MIN_WIDTH.set : MIN_WIDTH.finder)),
];

const requiredWidth = (widths: readonly number[]): number =>
  sum(widths) + (widths.length - 1) * MIN_WIDTH.gap;

/** @param depth the length of the longest ownership chain above a pod */
export function columnsOf(cards: readonly Card[], depth: number, width: number): Columns {
  const available = width - 2 * (BRACKET + 2);
  let owners = Math.max(2, depth);
  let finders = cards.some(({ role }) => role === "route") ? 3 : 2;
  while (requiredWidth(widthsOf(owners, finders)) > available && owners + finders > 2) {
    if (finders > 1) finders--;
    else owners--;
  }
  const widths = widthsOf(owners, finders);
  const share = available / requiredWidth(widths);
  // Part of any extra width goes to the gaps that edges run through.
  const stretch = Math.min(MAX_STRETCH, share > 1 ? 1 + (share - 1) * 0.7 : share);
  const gap = (available - sum(widths) * stretch) / (widths.length - 1);
  const columnAt = (at: number): Column => ({
    x: Math.round(BRACKET + 2 + sum(widths.slice(0, at)) * stretch + at * gap),
    w: Math.round((widths[at] ?? 0) * stretch),
  });
  const all = widths.map((_, at) => columnAt(at));
  return { owners: all.slice(0, owners), pods: columnAt(owners), finders: all.slice(owners + 1), gap };
}

export function columnOf({ owners, pods, finders }: Columns, { role }: Card, depth: number): Column {
  const among = (all: readonly Column[], at: number): Column => all[Math.min(at, all.length - 1)] ?? pods;
  if (role === "pod") return pods;
  if (role === "owner") return among(owners, depth);
  if (role === "set") return among(owners, Math.max(1, depth));
  if (role === "rule") return among(owners, Math.max(0, depth - 1));
  return among(finders, role === "route" ? 2 : role === "service" ? 1 : 0);
}
