/**
 * The page's only animation loop. Runs at the refresh rate while something moves, a few times a second while
 * only clocks and rings change, and not at all when idle.
 */
import { prefersReducedMotion } from "../../../worker/client/reduced-motion";
import { createDisplayClock } from "./display-clock";

/** Draws at wall time `now` (ms) and virtual time `time` (µs). Returns true to request another frame. */
export type Painter = (now: number, time: number) => boolean;
/** Called at most ten times a second, while time passes. */
export type SlowPainter = (time: number) => void;

const SLOW_MS = 100;
/** Longer than the interval of the worker's routine frames, so that a quiet cluster is painted once for each. */
const QUIET_MS = 250;

export const displayClock = createDisplayClock();

const painters = new Set<Painter>();
const slowPainters = new Set<SlowPainter>();
let request = 0;
let timer: ReturnType<typeof setTimeout> | undefined;
let lastSlow = -Infinity;
let shownTime = 0;

function loop(): void {
  request = 0;
  clearTimeout(timer);
  timer = undefined;
  const now = performance.now();
  const time = displayClock.timeAt(now);
  shownTime = time;
  let busy = false;
  for (const paint of painters) busy = paint(now, time) || busy;
  if (now - lastSlow >= SLOW_MS) {
    lastSlow = now;
    for (const paint of slowPainters) paint(time);
  }
  if (busy && !prefersReducedMotion()) {
    if (request === 0) request = requestAnimationFrame(loop);
  } else if (busy || lastSlow !== now) {
    // The last change must reach the clocks and rings, too.
    scheduleSlowFrame(SLOW_MS);
  } else if (displayClock.gliding(now)) requestSlowPaint();
}

function scheduleSlowFrame(delay: number): void {
  if (request !== 0) return;
  clearTimeout(timer);
  timer = setTimeout(() => {
    timer = undefined;
    if (request === 0) request = requestAnimationFrame(loop);
  }, delay);
}

export function requestPaint(): void {
  if (request === 0) request = requestAnimationFrame(loop);
}

/** Use when only time has changed: clocks and rings can wait. */
export function requestSlowPaint(): void {
  // With reduced motion, these are the only frames.
  if (timer === undefined) scheduleSlowFrame(prefersReducedMotion() ? SLOW_MS : QUIET_MS);
}

/** @returns a function that unsubscribes */
export function onPaint(paint: Painter): () => void {
  painters.add(paint);
  requestPaint();
  return () => void painters.delete(paint);
}

/** Sets a label's text. Unlike `textContent`, it keeps the text node, so `:has()` rules are not evaluated again. */
export function paintText(label: Element | null, text: string): void {
  // A browser's translator may have replaced the text node with an element.
  if (!(label?.firstChild instanceof Text)) label?.replaceChildren(text);
  else if (label.firstChild.nodeValue !== text) label.firstChild.nodeValue = text;
}

/** @returns a function that unsubscribes */
export function onSlowPaint(paint: SlowPainter): () => void {
  slowPainters.add(paint);
  paint(shownTime);
  return () => void slowPainters.delete(paint);
}
