/** Queries the worker for the displayed instant, and again whenever that changes. */
import { useEffect, useState } from "react";
import { useCluster } from "./cluster-store";

const REFRESH_MS = 200;

/** The time to query. Undefined if the cluster is at the displayed instant, so that its full state is available. */
export function queriedTime(): number | undefined {
  const { looking, pinned, clock } = useCluster.getState();
  // A slide without moves ends one microsecond after its opening.
  const isThere = pinned && looking?.done === clock.done && clock.time - looking.time <= 1;
  return isThere ? undefined : looking?.time;
}

/**
 * Keeps the last result until the next arrives.
 * @param query must be referentially stable. Receives the past time being viewed, if any, and may return null for
 * "unchanged".
 */
export function useQuery<Result>(
  query: (at: number | undefined) => Promise<Result | null>,
): Result | Error | undefined {
  const [result, setResult] = useState<Result | Error>();
  useEffect(() => {
    let isCancelled = false;
    let isPolling = false;
    let polledAt = "";
    const poll = async (): Promise<void> => {
      const { clock, epoch, looking, rewinding } = useCluster.getState();
      const now = `${epoch} ${clock.done} ${clock.time} ${looking?.time}`;
      if (isPolling || now === polledAt || rewinding > 0) return;
      [isPolling, polledAt] = [true, now];
      try {
        const next = await query(queriedTime());
        if (next !== null && !isCancelled) setResult(next);
      } catch (error) {
        if (error instanceof Error && !isCancelled) setResult((before) => before ?? error);
      }
      isPolling = false;
    };
    void poll();
    const timer = setInterval(() => void poll(), REFRESH_MS);
    return () => {
      isCancelled = true;
      clearInterval(timer);
    };
  }, [query]);
  return result;
}
