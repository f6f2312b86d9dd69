/** Queries the worker for the displayed instant, and again whenever that changes. */
import { useEffect, useState } from "react";
import { useCluster } from "./cluster-store";

const REFRESH_MS = 200;

/**
 * Keeps the last result until the next arrives.
 * @param query must be referentially stable. Receives the past time being viewed, if any, and may return null for
 * "unchanged".
 */
export function useQuery<Answer>(
  query: (at: number | undefined) => Promise<Answer | null>,
): Answer | Error | undefined {
  const [answer, setAnswer] = useState<Answer | Error>();
  useEffect(() => {
    let isOver = false;
    let isAsking = false;
    let askedAt = "";
    const ask = async (): Promise<void> => {
      const { clock, epoch, looking, rewinding } = useCluster.getState();
      const now = `${epoch} ${clock.done} ${looking?.time ?? clock.time}`;
      if (isAsking || now === askedAt || rewinding > 0) return;
      [isAsking, askedAt] = [true, now];
      try {
        const next = await query(looking?.time);
        if (next !== null && !isOver) setAnswer(next);
      } catch (error) {
        if (error instanceof Error && !isOver) setAnswer((before) => before ?? error);
      }
      isAsking = false;
    };
    void ask();
    const timer = setInterval(() => void ask(), REFRESH_MS);
    return () => {
      isOver = true;
      clearInterval(timer);
    };
  }, [query]);
  return answer;
}
