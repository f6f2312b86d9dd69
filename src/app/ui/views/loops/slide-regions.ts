/** Divides a slide, or a figure with `parts`, among the diagram's parts. Lengths are in em. */
import { bottom, rect, right, type Rect, type Size } from "../shared/kit/geometry";

export type Regions = Readonly<Record<"controlPlane" | "etcd" | "hub" | "user" | "column" | "workers", Rect>>;

/** The number of loops in the control plane, and of rows on a worker. */
export type RowCounts = Readonly<Record<"central" | "worker", number>>;

export const clamp = (min: number, value: number, max: number): number => Math.max(min, Math.min(value, max));

/** Leaves room for outlines. The slide supplies the visible margins. */
const MARGIN = 0.12;
/** Fits a worker's head and two rows of pod cards. */
const WORKER_HEIGHT = 8.15;
/** Fits etcd's head and eight records. */
const ETCD_HEIGHT = 12.9;

function outerRegions(
  { w, h }: Size,
  user: Size,
  band: number,
  gap: number,
): Pick<Regions, "controlPlane" | "user" | "workers"> {
  const y = h - MARGIN - user.h;
  const controlPlane = rect(MARGIN, MARGIN, w - 2 * MARGIN, y - band - MARGIN);
  return {
    controlPlane,
    user: rect(MARGIN, y, user.w, user.h),
    workers: rect(MARGIN + user.w + gap, y, controlPlane.w - user.w - gap, user.h),
  };
}

/** Without `hasColumn`, etcd also takes the place of the control plane's loops. */
export function wideSlide(size: Size, hasColumn: boolean): Regions {
  const isRoomy = size.w >= 60;
  const [padding, head] = isRoomy ? [0.6, 1.9] : [0.45, 1.7];
  const user = { w: isRoomy ? 7 : 5, h: clamp(6.2, size.h * 0.34, WORKER_HEIGHT) };
  const outer = outerRegions(size, user, size.h < 21 ? 1.6 : 2.3, isRoomy ? 0.9 : 0.6);
  const { x, y, w, h } = outer.controlPlane;
  const gap = size.w < 53 ? 1.9 : clamp(4.2, w * 0.068, 6);
  const hubWidth = isRoomy ? w * 0.112 : 4.8;
  const rest = w - 2 * padding - 2 * gap - hubWidth;
  const etcdShare = hasColumn ? (isRoomy ? 0.562 : 0.6) : 1;
  const etcd = rect(x + padding, y + head, rest * etcdShare, h - head - padding);
  const hub = { ...etcd, x: right(etcd) + gap, w: hubWidth };
  return { ...outer, etcd, hub, column: { ...etcd, x: right(hub) + gap, w: rest - etcd.w } };
}

/** The application's users take the lower half of the user's card. */
export function splitUser({ x, y, w, h }: Rect): readonly [user: Rect, users: Rect] {
  const half = h / 2 - 0.2;
  return [rect(x, y, w, half), rect(x, y + h - half, w, half)];
}

/** The wires to the loops run down the left side. The user stays outside the control plane's frame. */
export function stackedSlide(size: Size, rows: RowCounts, hasColumn: boolean): Regions {
  const [padding, head, band, hubHeight, gutter] = [0.4, 1.7, 1.6, 2.7, 2];
  const user = { w: 4.1, h: Math.min(5.5 + 1.7 * rows.worker, size.h * 0.26) };
  const outer = outerRegions(size, user, band, 0.3);
  const { x, y, w, h } = outer.controlPlane;
  const lists = h - head - padding - 2 * band - hubHeight;
  const loopRows = rows.central + 1;
  const columnHeight = !hasColumn
    ? 0
    : Math.min(clamp(1.55 * loopRows, lists - ETCD_HEIGHT, 2.1 * loopRows), lists * 0.63);
  const etcd = rect(x + padding, y + head, w - 2 * padding, lists - columnHeight);
  const hub = { ...etcd, y: bottom(etcd) + band, h: hubHeight };
  return {
    ...outer,
    etcd,
    hub,
    column: rect(hub.x + gutter, bottom(hub) + band, hub.w - gutter, columnHeight),
  };
}
