/** Assigns columns by role. Roles share a column if space is short. The unit is 1/16 em. */
import type { Card, ObjectsView, Role } from "../../../../scene/objects/types";

export interface Column {
  readonly x: number;
  readonly w: number;
}

export interface Columns {
  /** The owner columns, indexed by depth in the ownership tree. */
  readonly owners: readonly Column[];
  readonly pods: Column;
  /** The columns for EndpointSlices, Services and routes, and their roles before any were merged. */
  readonly finders: readonly Column[];
  readonly finderRoles: readonly Role[];
  readonly gap: number;
  /** The width that the columns need, with their margins. In a narrower area they are squeezed. */
  readonly minWidth: number;
}

export type Drawn = Pick<ObjectsView, "cards"> & Partial<Pick<ObjectsView, "hiddenKinds">>;

/** Margin for edges within a column, which run along its outer side. */
export const BRACKET = 20;
export const MARGIN = BRACKET + 2;
const MIN_WIDTH = { owner: 168, set: 152, pod: 188, slice: 132, finder: 152, gap: 25 };
/** Three columns are squeezed to this width, which a phone has at the smallest font. */
export const NARROW_WIDTH = 480;
const MAX_STRETCH = 1.4;
const MAX_GAP = 130;

const sum = (all: readonly number[]): number => all.reduce((a, b) => a + b, 0);

const requiredWidth = (widths: readonly number[]): number =>
  sum(widths) + (widths.length - 1) * MIN_WIDTH.gap;

/** Widens columns to fill the area, and centers them if it is much wider. */
export function spread(
  widths: readonly number[],
  width: number,
): { readonly all: readonly Column[]; readonly gap: number; readonly minWidth: number } {
  const available = width - 2 * MARGIN;
  const share = available / requiredWidth(widths);
  // Part of any extra width goes to the gaps that edges run through.
  const stretch = Math.min(MAX_STRETCH, share > 1 ? 1 + (share - 1) * 0.7 : share);
  const free = available - sum(widths) * stretch;
  const gap = Math.min(MAX_GAP, free / Math.max(1, widths.length - 1));
  const left = MARGIN + (free - gap * (widths.length - 1)) / 2;
  const all = widths.map((w, at) => ({
    x: Math.round(left + sum(widths.slice(0, at)) * stretch + at * gap),
    w: Math.round(w * stretch),
  }));
  return { all, gap, minWidth: requiredWidth(widths) + 2 * MARGIN };
}

/** Columns are reserved for the objects that controllers are about to create, so that no card moves when they do. */
function neededColumns({ cards, hiddenKinds = [] }: Drawn, depth: number): { owners: number; roles: Role[] } {
  const hasRole = (...wanted: Role[]): boolean => cards.some(({ role }) => wanted.includes(role));
  const hasKind = (wanted: string): boolean => cards.some(({ kind }) => kind === wanted);
  const hasTwoOwners =
    (hasKind("Deployment") && !hiddenKinds.includes("replicaset")) ||
    (hasKind("CronJob") && !hiddenKinds.includes("job")) ||
    (hasRole("owner") && hasRole("set"));
  const hasSlices = hasRole("slice") || (hasRole("service") && !hiddenKinds.includes("endpointslice"));
  const roles = (["slice", "service", "route"] as const).filter((role) =>
    role === "slice" ? hasSlices : hasRole(role),
  );
  return {
    owners: Math.max(depth, hasTwoOwners ? 2 : Number(hasRole("rule"))),
    roles: roles.length === 0 && hasRole("policy", "claim", "config") ? ["config"] : roles,
  };
}

/** With the pods' owners hidden, the columns are reversed, so that the edges still lead from left to right. */
const startsWithServices = ({ cards, hiddenKinds = [] }: Drawn): boolean =>
  hiddenKinds.some((kind) => ["replicaset", "statefulset", "daemonset"].includes(kind)) &&
  cards.some(({ role }) => role === "service") &&
  cards.every(({ role }) => !["owner", "set", "rule", "claim"].includes(role));

/** @param depth the length of the longest ownership chain above a pod */
export function columnsOf(drawn: Drawn, depth: number, width: number): Columns {
  const needed = neededColumns(drawn, depth);
  const { roles } = needed;
  let [owners, finders] = [needed.owners, roles.length];
  // Policies share the column of the EndpointSlices, and need more width for their selectors.
  const hasOnlySlices = roles[0] === "slice" && drawn.cards.every(({ role }) => role !== "policy");
  const widths = (): number[] => [
    ...Array.from({ length: owners }, (_, at) => (at === 0 ? MIN_WIDTH.owner : MIN_WIDTH.set)),
    MIN_WIDTH.pod,
    ...Array.from({ length: finders }, (_, at) =>
      at === 0 && finders > 1 && hasOnlySlices ? MIN_WIDTH.slice : MIN_WIDTH.finder,
    ),
  ];
  while (requiredWidth(widths()) > width - 2 * MARGIN && Math.max(owners, finders) > 1) {
    if (finders > 1) finders--;
    else owners--;
  }
  // In an even narrower area, a single level of owners goes above its pods.
  if (needed.owners === 1 && finders > 0 && width < NARROW_WIDTH - MIN_WIDTH.gap) owners = 0;
  const { all: placed, gap, minWidth } = spread(widths(), width);
  const all = startsWithServices(drawn) ? placed.map(({ x, w }) => ({ x: width - x - w, w })) : placed;
  const pods = all[owners] ?? { x: MARGIN, w: MIN_WIDTH.pod };
  return {
    owners: all.slice(0, owners),
    pods,
    finders: all.slice(owners + 1),
    finderRoles: roles,
    gap,
    minWidth,
  };
}

export function columnOf(
  { owners, pods, finders, finderRoles }: Columns,
  { role }: Card,
  depth: number,
): Column {
  const among = (all: readonly Column[], at: number): Column => all[Math.min(at, all.length - 1)] ?? pods;
  if (role === "pod") return pods;
  if (role === "owner") return among(owners, depth);
  if (role === "set") return among(owners, Math.max(1, depth));
  if (role === "rule") return among(owners, Math.max(0, depth - 1));
  return among(finders, Math.max(0, finderRoles.indexOf(role)));
}
