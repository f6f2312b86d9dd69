/**
 * Crops the message canvas to the part of the stage that is in use. The browser copies and composites a changed canvas
 * whole, so the cost of a frame grows with the canvas's area, however little is drawn on it.
 */
import { bottom, expandRect, rect, right } from "../../shared/kit/geometry";
import type { Rect, Size } from "../../shared/kit/geometry";
import type { Route } from "../wires/routes";

/** Edges are multiples of this, so that they fall on device pixels at the usual pixel ratios. */
const GRID = 20;
/** Resizing reallocates the canvas, so it shrinks only to what was needed during this long (ms). */
export const SHRINK_MS = 2000;

function union(a: Rect, b: Rect = a): Rect {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return rect(x, y, Math.max(right(a), right(b)) - x, Math.max(bottom(a), bottom(b)) - y);
}

/** Rounds outwards to the grid, within the stage. The result is never empty. */
function snap(box: Rect, stage: Size): Rect {
  const span = (from: number, to: number, max: number): [start: number, length: number] => {
    const start = Math.floor(Math.max(0, Math.min(from, max - 1)) / GRID) * GRID;
    return [start, Math.max(1, Math.min(max, Math.ceil(to / GRID) * GRID) - start)];
  };
  const [[x, w], [y, h]] = [span(box.x, right(box), stage.w), span(box.y, bottom(box), stage.h)];
  return rect(x, y, w, h);
}

function routeBox({ points }: Route): Rect {
  const [xs, ys] = [points.filter((_, at) => at % 2 === 0), points.filter((_, at) => at % 2 === 1)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return rect(x, y, Math.max(...xs) - x, Math.max(...ys) - y);
}

/** The box around one or more routes as the camera shows them, with a margin in pixels. */
export function boundsOf(
  routes: readonly Route[],
  [dx, dy, zoom]: readonly [number, number, number],
  margin: number,
): Rect {
  const box = routes.map(routeBox).reduce((all, one) => union(all, one));
  return expandRect(
    rect(box.x * zoom + dx, box.y * zoom + dy, box.w * zoom, box.h * zoom),
    margin,
    margin,
    margin,
  );
}

/** Returns a function that gives the region for a frame. The region grows at once, and shrinks with a delay. */
export function createCanvasRegion(stage: Size): (needed: Rect, now: number) => Rect {
  let region: Rect | undefined;
  let recent: Rect | undefined;
  let since = -Infinity;
  return (needed, now) => {
    const box = snap(needed, stage);
    recent = union(box, recent);
    if (now - since >= SHRINK_MS) [region, recent, since] = [recent, undefined, now];
    return (region = union(box, region));
  };
}

/** A canvas that is drawn on in the stage's pixels, but covers only the region in use. */
export class CroppedCanvas {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  #stage = rect(0, 0, 0, 0);
  #ratio = 1;
  #regionFor = createCanvasRegion(this.#stage);
  #region: Rect | undefined;
  /** The region that has been drawn on since it was last cleared. */
  #drawn: Rect | undefined;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
  }

  setStage({ w, h }: Size, ratio: number): void {
    this.#stage = rect(0, 0, w, h);
    this.#ratio = Math.min(2, ratio);
    this.#regionFor = createCanvasRegion(this.#stage);
    this.#region = undefined;
  }

  clear(): void {
    const drawn = this.#drawn;
    if (drawn) this.#context?.clearRect(drawn.x, drawn.y, drawn.w + 1, drawn.h + 1);
    this.#drawn = undefined;
  }

  /** Returns the context for a frame that stays within `needed`, by default the whole stage. */
  begin(needed: Rect | undefined, now: number): CanvasRenderingContext2D | null {
    const region = this.#regionFor(needed ?? this.#stage, now);
    const { x, y, w, h } = region;
    const [canvas, ratio, old] = [this.#canvas, this.#ratio, this.#region];
    if (old?.x !== x || old.y !== y || old.w !== w || old.h !== h) {
      canvas.width = Math.round(w * ratio);
      canvas.height = Math.round(h * ratio);
      canvas.style.cssText = `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;
      this.#context?.setTransform(ratio, 0, 0, ratio, -x * ratio, -y * ratio);
    }
    this.#region = region;
    this.#drawn = region;
    return this.#context;
  }
}
