/** Chooses the scale at which a view fills a figure. */
import type { ViewName } from "../../../../shared/contracts/views";

type Size = readonly [w: number, h: number];

/** `parts` is Loops with chosen parts, which is drawn as on a slide. */
type Layout = ViewName | "inside" | "parts";

/** The sizes that each view can be laid out for, in pixels, the preferred one first. */
const LAYOUT_SIZES: Readonly<Record<Layout, readonly Size[]>> = {
  loops: [
    [640, 262],
    [340, 430],
    [510, 230],
  ],
  parts: [
    [820, 350],
    [340, 560],
  ],
  machines: [[560, 320]],
  objects: [
    [820, 340],
    [640, 340],
  ],
  traffic: [[700, 320]],
  sequence: [[760, 320]],
  inside: [
    [720, 320],
    [420, 380],
  ],
};

/** Below this scale, a later size is used if it gives larger text. */
const MIN_PREFERRED_SCALE = 0.8;

const FONT = 14;

/** An area in which the map's text would be too small, and the compact map fits. */
const COMPACT_MAP = { maxWidth: 420, minHeight: 380 };

/** The view is laid out for `width` × `height` with this font size, and then scaled. */
export type Fit = Readonly<Record<"width" | "height" | "font" | "scale", number>> & {
  readonly isCompact?: true;
};

export function fitView(view: Layout, area: Readonly<Record<"w" | "h", number>>): Fit {
  if (view === "machines" && area.w < COMPACT_MAP.maxWidth && area.h >= COMPACT_MAP.minHeight)
    return { width: area.w, height: area.h, font: FONT, scale: 1, isCompact: true };
  const scales = LAYOUT_SIZES[view].map(([w, h]) => Math.min(area.w / w, area.h / h));
  const best = scales.find((one) => one >= MIN_PREFERRED_SCALE) ?? Math.max(...scales);
  // React Flow measures the Objects view's handles on the screen, so that view must zoom by its font size.
  if (view === "objects") return { width: area.w, height: area.h, font: FONT * best, scale: 1 };
  // The map enlarges itself, which keeps its canvas sharp.
  const scale = view === "machines" ? Math.min(1, best) : best;
  return { width: Math.floor(area.w / scale), height: Math.floor(area.h / scale), font: FONT, scale };
}
