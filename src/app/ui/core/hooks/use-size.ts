import { useCallback, useLayoutEffect, useState, type RefCallback, type RefObject } from "react";

type Size = Readonly<Record<"w" | "h", number>>;

/** The content size of the element that receives the ref. */
export function useSize(): readonly [Size | undefined, RefCallback<HTMLElement>] {
  const [size, setSize] = useState<Size>();
  const observe = useCallback((element: HTMLElement | null) => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ w: Math.floor(entry.contentRect.width), h: Math.floor(entry.contentRect.height) });
    });
    if (element) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [size, observe];
}

/** The element's last size while it was visible, in its own em. */
export function useSizeInEm(
  ref: RefObject<HTMLElement | null>,
): Record<"width" | "height", number> | undefined {
  const [size, setSize] = useState<Record<"width" | "height", number>>();
  useLayoutEffect(() => {
    const { current: box } = ref;
    if (!box) return;
    const observer = new ResizeObserver(() => {
      const em = Number.parseFloat(getComputedStyle(box).fontSize);
      if (box.clientWidth > 0) setSize({ width: box.clientWidth / em, height: box.clientHeight / em });
    });
    observer.observe(box);
    return () => observer.disconnect();
  }, [ref]);
  return size;
}
