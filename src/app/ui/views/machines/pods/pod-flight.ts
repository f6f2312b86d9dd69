/**
 * Animates pods from their positions in one picture to those in the next. Uses clones, because cards clip their
 * contents.
 */
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { trackWork } from "../../../core/scheduling/pending-work";

const MAX_PODS = 30;
const VIEW_CHANGE_MS = 550;
/** Maximum wait for the next picture to render a pod. */
const TIMEOUT_MS = 1200;

export interface PodStart {
  /** The pod's element in the outgoing picture, and its position. */
  readonly pod: Element;
  readonly from: DOMRect;
  /** The pod flies to this machine's bar, if it has no element there. */
  readonly node?: string;
}

const frameOf = ({ x, y, width, height }: DOMRect): Keyframe => ({
  translate: `${x}px ${y}px`,
  width: `${width}px`,
  height: `${height}px`,
});

const isInSight = ({ width, top, bottom }: DOMRect): boolean => width > 0 && bottom > 0 && top < innerHeight;

function cloneOf({ pod, from }: PodStart, fontSize: number): HTMLElement {
  const clone = document.createElement("div");
  clone.className =
    "pod pointer-events-none fixed top-0 left-0 z-float items-center overflow-hidden contain-strict";
  clone.ariaHidden = "true";
  clone.translate = false;
  clone.textContent = pod.querySelector(".podname")?.textContent ?? "";
  for (const name of ["data-look", "data-fill"]) clone.setAttribute(name, pod.getAttribute(name) ?? "");
  for (const [name, value] of Object.entries(OMIT_FROM_PICTURES)) clone.setAttribute(name, `${value}`);
  clone.dataset["flying"] = "";
  Object.assign(clone.style, frameOf(from), { fontSize: `${fontSize}px` });
  // A preview of the stage is transformed, which would move a fixed child.
  document.body.append(clone);
  return clone;
}

function targetOf({ pod, node }: PodStart): HTMLElement | undefined {
  const selectors = [`.pod[data-entity="${CSS.escape(pod.getAttribute("data-entity") ?? "")}"]`];
  if (node) selectors.push(`[data-host="${CSS.escape(node)}"] .stack`);
  return selectors
    .flatMap((selector) => document.querySelector<HTMLElement>(`#stage ${selector}`) ?? [])
    .find((one) => one !== pod && one.checkVisibility({ visibilityProperty: true }));
}

/** @param signal shows the pods at their targets at once */
export function fly(starts: readonly PodStart[], duration = VIEW_CHANGE_MS, signal?: AbortSignal): void {
  const waiting = new Set(starts.filter(({ from }) => isInSight(from)).slice(0, MAX_PODS));
  const end = performance.now() + TIMEOUT_MS;
  const timing = { duration, easing: "ease-in-out" };
  const poll = (): void => {
    if (signal?.aborted) return;
    const found = [...waiting].flatMap((start) => {
      const target = targetOf(start);
      return target ? { start, target, entrances: target.getAnimations() } : [];
    });
    // A new pod grows, so it does not have its size yet.
    for (const one of found.flatMap(({ entrances }) => entrances))
      if (one instanceof CSSAnimation) one.cancel();
    // Read all positions before any DOM write.
    const arrived = found.map(({ start, target }) => {
      const to = target.getBoundingClientRect();
      const scale = to.width / target.offsetWidth;
      return { start, target, to, fontSize: Number.parseFloat(getComputedStyle(target).fontSize) * scale };
    });
    for (const { start, target, to, fontSize } of arrived) {
      waiting.delete(start);
      if (!isInSight(to)) continue;
      const clone = cloneOf(start, fontSize);
      const move = clone.animate([frameOf(to)], { ...timing, fill: "forwards" });
      const reveal = target.matches(".pod")
        ? target.animate({ opacity: [0, 0, 0, 0, 1] }, timing)
        : undefined;
      const finish = (): void => [move, reveal].forEach((one) => one?.finish());
      signal?.addEventListener("abort", finish);
      void trackWork(move.finished).then(() => {
        signal?.removeEventListener("abort", finish);
        clone.remove();
      });
    }
    if (waiting.size > 0 && performance.now() < end) requestAnimationFrame(poll);
  };
  requestAnimationFrame(poll);
}
