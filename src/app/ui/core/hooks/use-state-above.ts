import { useMedia } from "./use-media";

/** Below this width the top bar fits only one status item. */
const NARROW = "(width < 1000px)";

/** True if cluster health is shown above the machines instead of in the top bar. */
export function useStateAbove(isPresenting: boolean): boolean {
  return useMedia(NARROW) || isPresenting;
}
