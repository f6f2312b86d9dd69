/** The entry of a figure that shows a slide of the lecture. */
import { mountFigure } from "../figure/mount";
import { replay, runSlide, stepBy, stepTo } from "./player";
import { SlideFigurePage } from "./slide-figure-page";

const STEP_KEYS: ReadonlyMap<string, 1 | -1> = new Map([
  ["ArrowRight", 1],
  ["ArrowLeft", -1],
]);

function onKeyDown(event: KeyboardEvent): void {
  const by = STEP_KEYS.get(event.key);
  if (!by || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  stepBy(by);
}

export async function startSlideFigure(
  early: readonly MessageEvent[],
  earlyKeys: readonly KeyboardEvent[],
): Promise<void> {
  await mountFigure(early, { Page: SlideFigurePage, run: runSlide, stepBy, stepTo, reset: replay });
  for (const event of earlyKeys) onKeyDown(event);
  window.onkeydown = onKeyDown;
}
