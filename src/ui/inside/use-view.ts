/** What the worker sees inside the open component, asked again while time passes. */
import { useEffect, useState } from "react";
import type { InsideView } from "../../scene/inside/types";
import type { InsidePlace } from "../../shared/components";
import { useCluster } from "../store/cluster-store";
import { tell } from "../store/wire";

const REFRESH_MS = 200;

export interface Answer {
  readonly view: InsideView;
  /** What was asked for. The last answer stays until the next has come. */
  readonly place: InsidePlace;
}

export function useView(place: InsidePlace, withTrail: boolean): Answer | Error | undefined {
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
        const view = await tell({ t: "inside", query: { ...place, at: looking?.time, withTrail } });
        if (view && !isOver) setAnswer({ view, place });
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
  }, [place, withTrail]);
  useEffect(() => () => void tell({ t: "inside", query: null }).catch(() => undefined), []);
  return answer;
}
