import { startPolling } from "../scheduling/polling";
import { useCluster } from "./cluster-store";

/**
 * Polls for the displayed instant, and at once when a slide shows another step.
 * @param poll its signal aborts when that step is left, or polling stops
 * @returns a function that stops
 */
export function pollDisplayed(poll: (signal: AbortSignal) => Promise<void>, intervalMs: number): () => void {
  let step = new AbortController();
  const stop = startPolling(
    () => poll(step.signal),
    intervalMs,
    (refresh) =>
      useCluster.subscribe(({ pinned }, before) => {
        if (!pinned || pinned.time === before.pinned?.time) return;
        step.abort();
        step = new AbortController();
        // By then, the view has rendered the step, and may have stopped.
        setTimeout(() => void refresh());
      }),
  );
  return () => {
    step.abort();
    stop();
  };
}
