/** Draws message sprites on a canvas. Shape is the primary cue and colour the secondary one. */
import type { MessageShape } from "../../../../worker/protocol/protocol";

export interface CanvasPalette {
  readonly bg: string;
  readonly card: string;
  readonly text: string;
  readonly quiet: string;
  readonly line: string;
  readonly write: string;
  readonly watch: string;
  readonly raft: string;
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
    quiet: read("--mut"),
    line: read("--line2"),
    write: read("--ready"),
    watch: read("--pull"),
    raft: read("--gold"),
    bad: read("--bad-text"),
  };
}

const HTTP_ERROR = 400;

export function colourOf(shape: MessageShape, code: number, palette: CanvasPalette): string {
  if (code >= HTTP_ERROR || code < 0) return palette.bad;
  switch (shape) {
    case "watch":
      return palette.watch;
    case "raft":
    case "raft-reply":
      return palette.raft;
    case "traffic":
    case "call":
    case "cri":
    case "heartbeat":
      return palette.quiet;
    case "write":
    case "read":
    case "response":
      return palette.write;
  }
}

type Context = CanvasRenderingContext2D;

function disc(ctx: Context, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.arc(x, y, r, 0, Math.PI * 2);
}

function diamond(ctx: Context, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.moveTo(x, y - r);
  ctx.lineTo(x + r, y);
  ctx.lineTo(x, y + r);
  ctx.lineTo(x - r, y);
  ctx.closePath();
}

function square(ctx: Context, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.rect(x - r, y - r, 2 * r, 2 * r);
}

/** Draws a plus or minus sign in the center of a response sprite. */
function drawSign(ctx: Context, plus: boolean, x: number, y: number, r: number): void {
  ctx.beginPath();
  ctx.moveTo(x - r * 0.4, y);
  ctx.lineTo(x + r * 0.4, y);
  if (plus) {
    ctx.moveTo(x, y - r * 0.4);
    ctx.lineTo(x, y + r * 0.4);
  }
  ctx.lineWidth = r * 0.3;
  ctx.stroke();
}

/** Draws one message at a point; `r` is its radius in pixels. */
export function drawShape(
  ctx: Context,
  shape: MessageShape,
  code: number,
  x: number,
  y: number,
  r: number,
  palette: CanvasPalette,
): void {
  const colour = colourOf(shape, code, palette);
  const filled = (): void => {
    ctx.fillStyle = colour;
    ctx.strokeStyle = palette.bg;
    ctx.lineWidth = r * 0.36;
    ctx.stroke();
    ctx.fill();
  };
  const hollow = (): void => {
    ctx.fillStyle = palette.bg;
    ctx.strokeStyle = colour;
    ctx.lineWidth = r * 0.42;
    ctx.fill();
    ctx.stroke();
  };
  switch (shape) {
    case "write":
      disc(ctx, x, y, r);
      filled();
      return;
    case "read":
      disc(ctx, x, y, r * 0.82);
      hollow();
      return;
    case "response":
      disc(ctx, x, y, r * 0.85);
      hollow();
      ctx.beginPath();
      ctx.arc(x, y, r * 0.85, Math.PI / 2, Math.PI * 1.5);
      ctx.fillStyle = colour;
      ctx.fill();
      return;
    case "watch":
      diamond(ctx, x, y, r * 1.25);
      filled();
      return;
    case "raft":
      square(ctx, x, y, r * 0.88);
      filled();
      return;
    case "raft-reply":
      square(ctx, x, y, r * 0.82);
      hollow();
      drawSign(ctx, code > 0, x, y, r);
      return;
    case "call":
      disc(ctx, x, y, r * 0.5);
      hollow();
      return;
    case "cri":
      square(ctx, x, y, r * 0.42);
      filled();
      return;
    case "heartbeat":
    case "traffic":
      disc(ctx, x, y, r * 0.5);
      filled();
  }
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

/** The head of an arrow in front of a sprite. */
export function drawHead(ctx: Context, x: number, y: number, angle: number, r: number, colour: string): void {
  ctx.save();
  ctx.translate(x, y);
  ctx.rotate(angle);
  ctx.beginPath();
  ctx.moveTo(r * 2.5, 0);
  ctx.lineTo(r * 1.4, -r * 0.8);
  ctx.lineTo(r * 1.4, r * 0.8);
  ctx.closePath();
  ctx.fillStyle = colour;
  ctx.fill();
  ctx.restore();
}

/** Draws a label beside a point, clamped to the canvas. `scale` enlarges it for reading at a distance. */
export function drawLabel(
  ctx: Context,
  label: string,
  x: number,
  y: number,
  width: number,
  palette: CanvasPalette,
  scale = 1,
): void {
  ctx.font = `500 ${11.5 * scale}px "Inter Variable", system-ui, sans-serif`;
  const w = ctx.measureText(label).width + 14 * scale;
  const left = Math.max(4, Math.min(x + 10, width - w - 4));
  const top = Math.max(4, y - 28);
  ctx.beginPath();
  ctx.roundRect(left, top, w, 20 * scale, 6);
  ctx.fillStyle = palette.card;
  ctx.strokeStyle = palette.line;
  ctx.lineWidth = 1;
  ctx.fill();
  ctx.stroke();
  ctx.fillStyle = palette.text;
  ctx.textBaseline = "middle";
  ctx.fillText(label, left + 7 * scale, top + 10.5 * scale);
}
