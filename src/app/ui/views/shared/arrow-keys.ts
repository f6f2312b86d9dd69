/** Moves the focus within a diagram by the positions of its controls on the screen. */
import { useUi } from "../../core/settings/ui-store";

type ArrowPress = Pick<
  KeyboardEvent,
  "key" | "target" | "currentTarget" | "shiftKey" | "altKey" | "ctrlKey" | "metaKey" | "preventDefault"
>;

/** A phone has the workload cards among the machines. They keep their own Tab stops. */
const CONTROL = ":is(button:enabled, a[href]):not(.ledger *)";

export const isControl = (target: EventTarget | null): target is HTMLElement =>
  target instanceof HTMLElement && target.matches(CONTROL);

export const controlsOf = (diagram: Element): readonly HTMLElement[] => [
  ...diagram.querySelectorAll<HTMLElement>(CONTROL),
];

export const isDrawn = (element: Element): boolean =>
  element.getClientRects().length > 0 && getComputedStyle(element).visibility === "visible";

/** A box's start and end along a direction, and across it. */
type Spans = readonly [start: number, end: number, low: number, high: number];

const SPANS: Readonly<Record<string, (box: DOMRect) => Spans>> = {
  ArrowLeft: ({ left, right, top, bottom }) => [-right, -left, top, bottom],
  ArrowRight: ({ left, right, top, bottom }) => [left, right, top, bottom],
  ArrowUp: ({ left, right, top, bottom }) => [-bottom, -top, left, right],
  ArrowDown: ({ left, right, top, bottom }) => [top, bottom, left, right],
};

/** Edges that are closer than this count as touching (px). */
const TOLERANCE = 2;
/** The cost of a sideways pixel, for a box in the same row or column, and for any other. */
const SIDEWAYS_COST = { inLine: 0.1, offLine: 6 };

/** @returns undefined if the second box does not lie ahead */
function distanceOf(
  [start, end, low, high]: Spans,
  [toStart, toEnd, toLow, toHigh]: Spans,
): number | undefined {
  const ahead = (toStart + toEnd - start - end) / 2;
  const sideways = Math.abs(toLow + toHigh - low - high) / 2;
  const isInLine = Math.min(high, toHigh) - Math.max(low, toLow) > TOLERANCE;
  if (isInLine ? ahead < TOLERANCE : toStart < end - TOLERANCE) return undefined;
  return ahead + sideways * SIDEWAYS_COST[isInLine ? "inLine" : "offLine"];
}

/** Focuses the nearest control in a direction. Projector mode requires Shift, because clickers send plain arrows. */
export function onArrowKey(event: ArrowPress): void {
  const { key, target, currentTarget, shiftKey, altKey, ctrlKey, metaKey } = event;
  const spansOf = SPANS[key];
  if (!spansOf || !isControl(target) || !(currentTarget instanceof Element)) return;
  if (altKey || ctrlKey || metaKey || shiftKey !== useUi.getState().present) return;
  event.preventDefault();
  const from = spansOf(target.getBoundingClientRect());
  const ahead = controlsOf(currentTarget).flatMap((control) => {
    const distance = distanceOf(from, spansOf(control.getBoundingClientRect()));
    return distance === undefined ? [] : { control, distance };
  });
  const nearest = ahead.toSorted((a, b) => a.distance - b.distance).find(({ control }) => isDrawn(control));
  nearest?.control.focus();
}
