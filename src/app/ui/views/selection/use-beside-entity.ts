/** Keeps a floating card beside the element of an entity. */
import { useLayoutEffect, type RefObject } from "react";
import { overlap, placeCard } from "../../core/components/card-placement";

/** The polling interval. The view can move without re-rendering the card, when it pans or mounts. */
const REPOSITION_MS = 150;
const MARGIN = 6;
/** Everything around the drawing, and the part that a lesson points at. */
const KEPT_FREE =
  "main :is([data-pointed=step], .workload-bar, .view-bar, .health-fact, " +
  ".caption, .offers, .panels, .note, .toasts > *)";

const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
const isDrawn = (element: Element): boolean => element.getClientRects().length > 0;

export const elementsOf = (mark: string): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>(`main [data-entity="${CSS.escape(mark)}"]`)].filter(isDrawn);

/** A view can draw an entity several times. The one that was clicked comes first. */
function anchorOf(mark: string): Element | undefined {
  const all = elementsOf(mark);
  return all.find((element) => element.matches(":hover, :focus-within")) ?? all[0];
}

export function useBesideEntity(card: RefObject<HTMLElement | null>, mark: string): void {
  useLayoutEffect(() => {
    const element = card.current;
    const main = element?.closest("main");
    if (!element || !main) return undefined;
    let anchor: Element | undefined;
    let placedFor = "";
    let placedHeight = 0;
    const update = (): void => {
      if (!anchor || !isDrawn(anchor)) anchor = anchorOf(mark);
      const [placed, { x, y, width, height }] = [boxOf(element), boxOf(main)];
      const area = new DOMRect(x + MARGIN, y + MARGIN, width - 2 * MARGIN, height - 2 * MARGIN);
      const beside = anchor ? boxOf(anchor) : new DOMRect(area.right, area.bottom);
      const others = [...document.querySelectorAll(KEPT_FREE)].filter(isDrawn).map(boxOf);
      const covered = others.filter((other) => overlap(placed, other, 0) > 0);
      // While the pointer is on the card, a longer text must not move its buttons away.
      const inputs = JSON.stringify([area, beside, covered]);
      const isInside = placed.top >= y && placed.bottom <= y + height;
      const isInUse = element.matches(":hover") && overlap(placed, beside, 0) === 0;
      if (inputs === placedFor && isInside && (placed.height <= placedHeight || isInUse)) return;
      placedFor = inputs;
      placedHeight = placed.height;
      element.style.setProperty("max-height", `${area.height}px`);
      // A machine's name counts again, so that it stays free where the whole machine cannot.
      const own = elementsOf(mark).filter((one) => anchor?.contains(one));
      const box = placeCard(boxOf(element), area, beside, [...own.map(boxOf), ...others], MARGIN);
      element.style.setProperty("left", `${Math.round(box.x)}px`);
      element.style.setProperty("top", `${Math.round(box.y)}px`);
    };
    update();
    const observer = new ResizeObserver(update);
    observer.observe(element);
    const timer = setInterval(update, REPOSITION_MS);
    return () => {
      observer.disconnect();
      clearInterval(timer);
    };
  }, [card, mark]);
}
