import { useEffect, useMemo, useState } from "react";
import { useStaggered } from "../../core/components/staggered";

/** Cards added per frame. Covers a small cluster; 60 at once would block the page. */
const BATCH_SIZE = 14;

/** Reveals a long list incrementally, one batch per frame. The first does not share a task with its container. */
export function useBatches<T>(all: readonly T[]): T[] {
  const [shown, setShown] = useState(0);
  const now = useStaggered(all.length > 0) ? Math.min(all.length, shown + BATCH_SIZE) : 0;
  useEffect(() => {
    if (now === shown) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Defer past the frame, so painting one batch and preparing the next are separate tasks.
    const frame = requestAnimationFrame(() => (timer = setTimeout(() => setShown(now))));
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [now, shown]);
  return useMemo(() => all.slice(0, now), [all, now]);
}
