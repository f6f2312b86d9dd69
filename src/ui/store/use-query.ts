/** Asks the worker about the instant that the stage shows, and again while time passes. */
import { useEffect, useState } from "react";
import { useCluster } from "./cluster-store";

const REFRESH_MS = 200;

/**
 * The last answer stays until the next has come.
 * @param query the same function for the same question. It gets the earlier instant that is looked at, if one is, and
 * may answer null: nothing has changed.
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
