/** A frame that scrolls follows the step. */
import { useEffect, type RefObject } from "react";

/** The most specific first. */
const SUBJECTS = [
  "[aria-current=step]",
  "[data-tour-actor]",
  "[data-pointed]",
  "[data-change], [data-changed-value]",
  ".pod[data-lit]",
  "[data-lit], [data-acting]",
  "[data-link-reason]",
];

/** Centers a box along each axis on which it is not wholly visible. */
function offsetTo(box: DOMRect, view: DOMRect): [x: number, y: number] {
  const along = (start: number, spare: number): number =>
    start >= 0 && start <= spare ? 0 : start - Math.max(0, spare / 2);
  return [along(box.x - view.x, view.width - box.width), along(box.y - view.y, view.height - box.height)];
}

function scrollToSubject(frame: HTMLElement): void {
  if (!frame.hasAttribute("data-scrolls")) return;
  const view = frame.getBoundingClientRect();
  const boxes = SUBJECTS.map((selector) =>
    Array.from(frame.querySelectorAll(selector), (one) => one.getBoundingClientRect()).filter(
      ({ width }) => width > 0,
    ),
  ).find(({ length }) => length > 0);
  const [box] = boxes ?? [];
  if (!box || boxes?.some((one) => offsetTo(one, view).every((offset) => offset === 0))) return;
  // `scrollIntoView` would also scroll the page around a figure.
  frame.scrollBy(...offsetTo(box, view));
}

export function useSubjectInView(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current: frame } = ref;
    if (!frame) return undefined;
    let [request, last] = [0, ""];
    const follow = (): void => {
      if (!frame.hasAttribute("data-scrolls")) return;
      // The user's own scrolling stays until the subjects or the frame change.
      const subjects = SUBJECTS.map((selector) =>
        Array.from(
          frame.querySelectorAll(selector),
          (one) => one.getAttribute("data-entity") ?? one.getAttribute("data-station"),
        ),
      );
      const now = [frame.clientWidth, frame.clientHeight, ...subjects].join();
      if (now !== last) scrollToSubject(frame);
      last = now;
    };
    const schedule = (): void => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(follow);
    };
    const [observer, sizeObserver] = [new MutationObserver(schedule), new ResizeObserver(schedule)];
    sizeObserver.observe(frame);
    const attributeFilter = [
      "aria-current",
      "data-tour-actor",
      "data-pointed",
      "data-change",
      "data-lit",
      "data-acting",
      "data-form",
      "data-scrolls",
    ];
    observer.observe(frame, { subtree: true, childList: true, attributeFilter });
    follow();
    return () => {
      observer.disconnect();
      sizeObserver.disconnect();
      cancelAnimationFrame(request);
    };
  }, [ref]);
}
