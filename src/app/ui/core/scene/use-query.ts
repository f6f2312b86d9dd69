/** Queries the worker for the displayed instant, and again whenever that changes. */
import { useEffect, useState } from "react";
import { useCluster } from "./cluster-store";
import { startPolling } from "../scheduling/polling";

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
    let polledAt = "";
    const poll = async (): Promise<void> => {
      const { clock, epoch, looking, rewinding } = useCluster.getState();
      const now = `${epoch} ${clock.done} ${clock.time} ${looking?.time}`;
      if (now === polledAt || rewinding > 0) return;
      polledAt = now;
      try {
        const next = await query(queriedTime());
        if (next !== null && !isCancelled) setResult(next);
      } catch (error) {
        if (error instanceof Error && !isCancelled) setResult((before) => before ?? error);
      }
    };
    const stop = startPolling(poll, REFRESH_MS);
    return () => {
      isCancelled = true;
      stop();
    };
  }, [query]);
  return result;
}
