/** Tracks the visible part of a scroll container, in em. */
import { useLayoutEffect, useState, type RefObject } from "react";
import type { Size } from "./layout";

export interface Viewport extends Size {
  readonly top: number;
  /** The size of one em in pixels; 0 until measured. */
  readonly em: number;
}

export function useViewport(ref: RefObject<HTMLElement | null>): Viewport {
  const [viewport, setViewport] = useState<Viewport>({ width: 80, height: 0, top: 0, em: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (): void => {
      const em = Number.parseFloat(getComputedStyle(element).fontSize);
      setViewport({
        width: element.clientWidth / em,
        height: element.clientHeight / em,
        top: element.scrollTop / em,
        em,
      });
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener("scroll", measure, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener("scroll", measure);
    };
  }, [ref]);
  return viewport;
}
