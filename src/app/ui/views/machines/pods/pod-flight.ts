/**
 * Animates pods from their positions in one view to those in the next. Uses clones, because cards clip their
 * contents.
 */

const MAX_PODS = 30;
const TIMING = { duration: 550, easing: "ease-in-out" };
/** Maximum wait for the next view to render a pod. */
const TIMEOUT_MS = 1200;

const frameOf = ({ x, y, width, height }: DOMRect): Keyframe => ({
  translate: `${x}px ${y}px`,
  width: `${width}px`,
  height: `${height}px`,
});

const isInSight = ({ width, top, bottom }: DOMRect): boolean => width > 0 && bottom > 0 && top < innerHeight;

function cloneOf(pod: Element, from: DOMRect): HTMLElement {
  const clone = document.createElement("div");
  clone.className = "pod pointer-events-none fixed top-0 left-0 z-float items-center overflow-hidden text-lg";
  clone.ariaHidden = "true";
  clone.textContent = pod.querySelector(".podname")?.textContent ?? "";
  for (const name of ["data-look", "data-fill"]) clone.setAttribute(name, pod.getAttribute(name) ?? "");
  clone.dataset["flying"] = "";
  Object.assign(clone.style, frameOf(from));
  document.querySelector("main")?.append(clone);
  return clone;
}

/** @param starts the pod elements of the outgoing view, with their positions */
export function fly(starts: ReadonlyMap<Element, DOMRect>): void {
  const seen = [...starts].filter(([, from]) => isInSight(from));
  const waiting = new Map(seen.slice(0, MAX_PODS));
  const end = performance.now() + TIMEOUT_MS;
  const poll = (): void => {
    // Read all positions before any DOM write.
    const arrived = [...waiting].flatMap(([pod, from]) => {
      const mark = CSS.escape(pod.getAttribute("data-entity") ?? "");
      const target = document.querySelector(`#stage .pod[data-entity="${mark}"]`);
      if (target === pod || !target?.checkVisibility({ visibilityProperty: true })) return [];
      return { pod, from, target, to: target.getBoundingClientRect() };
    });
    for (const { pod, from, target, to } of arrived) {
      waiting.delete(pod);
      if (!isInSight(to)) continue;
      const clone = cloneOf(pod, from);
      target.animate({ opacity: [0, 0, 0, 0, 1] }, TIMING);
      clone.animate([frameOf(to)], TIMING).addEventListener("finish", () => clone.remove());
    }
    if (waiting.size > 0 && performance.now() < end) requestAnimationFrame(poll);
  };
  requestAnimationFrame(poll);
}
