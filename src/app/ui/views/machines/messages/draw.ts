/** Draws the signs of the canvas. */
import type { Point } from "../../shared/kit/geometry";

export interface CanvasPalette {
  readonly bg: string;
  readonly card: string;
  readonly text: string;
  readonly line: string;
  /** By the shape of a version. */
  readonly versions: readonly string[];
  readonly bad: string;
}

/** Resolves the theme's CSS colors for the canvas. */
export function canvasPaletteOf(element: Element): CanvasPalette {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(name).trim();
  return {
    bg: read("--bg"),
    card: read("--card"),
    text: read("--ink"),
    line: read("--line2"),
    versions: ["--ready", "--version-1", "--version-2", "--version-3"].map(read),
    bad: read("--bad-text"),
  };
}

type Context = CanvasRenderingContext2D;

function disc(ctx: Context, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.arc(x, y, r, 0, Math.PI * 2);
}

/** The corners of the versions' shapes after the circle, as in `version.css`: a diamond, a square and a triangle. */
const POLYGONS = [undefined, [4, 0], [4, 0.5], [3, 0]] as const;

export function drawRequest(
  ctx: Context,
  [x, y]: Point,
  r: number,
  shape: number,
  palette: CanvasPalette,
): void {
  const [corners = 0, turn = 0] = POLYGONS[shape] ?? [];
  if (corners === 0) disc(ctx, x, y, r * 0.8);
  else ctx.beginPath();
  for (let corner = 0; corner < corners; corner++) {
    const angle = (2 * Math.PI * (corner + turn)) / corners;
    ctx.lineTo(x + r * Math.sin(angle), y - r * Math.cos(angle));
  }
  ctx.fillStyle = palette.versions[shape] ?? "";
  ctx.fill();
}

export function drawCross(ctx: Context, x: number, y: number, r: number, palette: CanvasPalette): void {
  ctx.beginPath();
  ctx.moveTo(x - r, y - r);
  ctx.lineTo(x + r, y + r);
  ctx.moveTo(x + r, y - r);
  ctx.lineTo(x - r, y + r);
  ctx.lineCap = "round";
  ctx.lineWidth = r * 0.5 + 2;
  ctx.strokeStyle = palette.bg;
  ctx.stroke();
  ctx.lineWidth = r * 0.5;
  ctx.strokeStyle = palette.bad;
  ctx.stroke();
}

/** Draws a "no entry" sign where a policy blocked a message. */
export function drawNoEntry(ctx: Context, x: number, y: number, r: number, palette: CanvasPalette): void {
  disc(ctx, x, y, r * 1.5);
  ctx.fillStyle = palette.bad;
  ctx.strokeStyle = palette.bg;
  ctx.lineWidth = r * 0.5;
  ctx.stroke();
  ctx.fill();
  ctx.beginPath();
  ctx.moveTo(x - r * 0.8, y);
  ctx.lineTo(x + r * 0.8, y);
  ctx.lineCap = "butt";
  ctx.lineWidth = r * 0.55;
  ctx.stroke();
}

/** Draws a label below and to the right of a point, clamped to the canvas. `size` is that of its font. */
export function drawLabel(
  ctx: Context,
  label: string,
  [x, y]: Point,
  width: number,
  palette: CanvasPalette,
  size: number,
): void {
  ctx.font = `500 ${size}px "Inter Variable", system-ui, sans-serif`;
  const w = ctx.measureText(label).width + size;
  const left = Math.max(4, Math.min(x, width - w - 4));
  ctx.beginPath();
  ctx.roundRect(left, y, w, 1.5 * size, 6);
  ctx.fillStyle = palette.card;
  ctx.strokeStyle = palette.line;
  ctx.lineWidth = 1;
  ctx.fill();
  ctx.stroke();
  ctx.fillStyle = palette.text;
  ctx.textBaseline = "middle";
  ctx.fillText(label, left + size / 2, y + 0.8 * size);
}
