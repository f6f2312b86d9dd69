/** Draws short, non-overlapping labels on message sprites. */
import type { Detail } from "../layout/card-plans";
import type { CanvasPalette } from "./draw";

export interface CanvasLabel {
  readonly text: string;
  /** Centre, in pixels. */
  readonly x: number;
  readonly y: number;
  readonly colour: string;
  readonly alpha: number;
}

/** Label size in pixels. Estimated, because measuring is slow and the labels are digits. */
const DIGIT_WIDTH = 7;
const PADDING = 4;
const HEIGHT = 14;

const widthOf = ({ text }: CanvasLabel, scale: number): number =>
  (text.length * DIGIT_WIDTH + PADDING) * scale;

/** Drops labels that overlap an earlier one. */
export function withoutOverlaps(labels: readonly CanvasLabel[], scale = 1): CanvasLabel[] {
  const placed: CanvasLabel[] = [];
  for (const label of labels) {
    const free = placed.every(
      (other) =>
        Math.abs(label.y - other.y) >= HEIGHT * scale ||
        2 * Math.abs(label.x - other.x) >= widthOf(label, scale) + widthOf(other, scale),
    );
    if (free) placed.push(label);
  }
  return placed;
}

/** Matches the label size to the text on the cards. */
export const labelScale = (zoom: number, detail: Detail): number =>
  Math.max(1, (detail === "large" ? 1.82 : 1.1) * zoom);

/** Draws the labels that fit. Failures take priority, then the newest, which are last in the list. */
export function paintMessageLabels(
  ctx: CanvasRenderingContext2D,
  labels: readonly CanvasLabel[],
  { bad, bg }: CanvasPalette,
  zoom: number,
  detail: Detail,
): void {
  const scale = detail === "large" ? labelScale(zoom, detail) : Math.max(1, zoom);
  // Setting the font is slow.
  if (labels.length === 0) return;
  const failed = labels.filter(({ colour }) => colour === bad);
  // In large text, only the codes of failures are worth their space.
  const others = detail === "large" ? [] : labels.filter(({ colour }) => colour !== bad);
  ctx.font = `600 ${11 * scale}px "Inter Variable", system-ui, sans-serif`;
  ctx.textBaseline = "middle";
  ctx.textAlign = "center";
  ctx.lineJoin = "round";
  ctx.lineWidth = 3;
  ctx.strokeStyle = bg;
  for (const { text, x, y, colour, alpha } of withoutOverlaps([...failed, ...others.toReversed()], scale)) {
    ctx.globalAlpha = alpha;
    ctx.strokeText(text, x, y);
    ctx.fillStyle = colour;
    ctx.fillText(text, x, y);
  }
  ctx.globalAlpha = 1;
  ctx.textAlign = "start";
}
