/** The displayed views' repeated queries. */

/** Polls without waiting for the interval. Resolves with an answer that is no older than the call. */
type Refresh = () => Promise<void>;

const polls = new Set<Refresh>();

export const activePolls = (): readonly Refresh[] => [...polls];

/**
 * Polls now and at an interval, one call at a time.
 * @param poll must not reject
 * @param subscribe reports further reasons to poll, until the function that it returns is called
 * @returns a function that stops
 */
export function startPolling(
  poll: () => Promise<void>,
  intervalMs: number,
  subscribe?: (refresh: Refresh) => () => void,
): () => void {
  let running: Promise<void> | undefined;
  const run = (): Promise<void> => (running ??= poll().finally(() => (running = undefined)));
  const refresh: Refresh = async () => {
    await running;
    if (polls.has(refresh)) await run();
  };
  polls.add(refresh);
  void run();
  const timer = setInterval(() => void run(), intervalMs);
  const unsubscribe = subscribe?.(refresh);
  return () => {
    unsubscribe?.();
    polls.delete(refresh);
    clearInterval(timer);
  };
}
