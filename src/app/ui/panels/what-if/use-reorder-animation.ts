import { useLayoutEffect, useRef, type RefObject } from "react";
import { REDUCED_MOTION_QUERY } from "../../../../shared/contracts/reduced-motion";

const TIMING = { duration: 450, easing: "ease-in-out" };

/** Animates list items to their new positions when a batch ends, so that the reordering is easy to follow. */
export function useReorderAnimation(batch: ReadonlySet<string>): RefObject<HTMLOListElement | null> {
  const list = useRef<HTMLOListElement>(null);
  const tops = useRef(new WeakMap<Element, number>());
  useLayoutEffect(() => {
    const shouldAnimate = batch.size === 0 && !matchMedia(REDUCED_MOTION_QUERY).matches;
    const items = Array.from(list.current?.querySelectorAll("li") ?? [], (item) => ({
      item,
      top: item.offsetTop,
    }));
    for (const { item, top } of items) {
      const offset = (tops.current.get(item) ?? top) - top;
      tops.current.set(item, top);
      if (shouldAnimate && offset !== 0) item.animate({ translate: [`0 ${offset}px`, "0 0"] }, TIMING);
    }
  }, [batch]);
  return list;
}
