/** The displayed views' repeated queries. */

/** Polls without waiting for the interval. Resolves with an answer that is no older than the call. */
type Refresh = () => Promise<void>;

const polls = new Set<Refresh>();

export const activePolls = (): readonly Refresh[] => [...polls];

/**
 * Polls now and at an interval, one call at a time.
 * @param poll must not reject
 * @returns a function that stops
 */
export function startPolling(poll: () => Promise<void>, intervalMs: number): () => void {
  let running: Promise<void> | undefined;
  const run = (): Promise<void> => (running ??= poll().finally(() => (running = undefined)));
  const refresh: Refresh = async () => {
    await running;
    if (polls.has(refresh)) await run();
  };
  polls.add(refresh);
  void run();
  const timer = setInterval(() => void run(), intervalMs);
  return () => {
    polls.delete(refresh);
    clearInterval(timer);
  };
}
