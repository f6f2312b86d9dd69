import { createContext, useContext, useSyncExternalStore } from "react";
import { REDUCED_MOTION_QUERY } from "../../../../shared/contracts/reduced-motion";

/** Subscribes to a media query. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (changed) => {
      const list = matchMedia(query);
      list.addEventListener("change", changed);
      return () => list.removeEventListener("change", changed);
    },
    () => matchMedia(query).matches,
  );
}

export const useReducedMotion = (): boolean => useMedia(REDUCED_MOTION_QUERY);

let size = "";

const measureWindow = (): void => {
  size = `${window.innerWidth} ${window.innerHeight}`;
};

/** Returns the cached window size, because reading it forces a layout. */
function cachedSize(): string {
  if (size === "") {
    measureWindow();
    // Registered first, so that subscribers see the new size.
    window.addEventListener("resize", measureWindow);
  }
  return size;
}

/** Overrides the window size for a subtree, such as a scaled-down preview. */
export const WindowSizeOverride = createContext<readonly number[] | null>(null);

/** Width and height of the window. */
export function useWindowSize(): readonly number[] {
  const another = useContext(WindowSizeOverride);
  const now = useSyncExternalStore((changed) => {
    window.addEventListener("resize", changed);
    return () => window.removeEventListener("resize", changed);
  }, cachedSize);
  return another ?? now.split(" ").map(Number);
}

/** Scales side panels with the screen, like the stage, to keep them legible from the back row. */
export const sideScale = (width: number): number => Math.min(1.5, Math.max(1, width / 1400));
