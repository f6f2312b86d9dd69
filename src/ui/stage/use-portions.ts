import { useEffect, useMemo, useState } from "react";

/** So many cards come with each picture, which is all of a small cluster: sixty at once would hold the page up. */
const PORTION = 14;

/** A long list comes in portions, one after each picture; what was there stays. */
export function usePortions<T>(all: readonly T[]): T[] {
  const [shown, setShown] = useState(0);
  const now = Math.min(all.length, shown + PORTION);
  useEffect(() => {
    if (now === shown) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    // Not within the frame: to draw one portion and to prepare the next are two tasks.
    const frame = requestAnimationFrame(() => (timer = setTimeout(() => setShown(now))));
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [now, shown]);
  return useMemo(() => all.slice(0, now), [all, now]);
}
