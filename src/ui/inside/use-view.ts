/** Queries the worker for the open component's state, and refreshes it as time passes. */
import { useCallback, useEffect } from "react";
import type { InsideView } from "../../scene/inside/types";
import type { InsidePlace } from "../../shared/components";
import { useQuery } from "../store/use-query";
import { tell } from "../store/wire";

export interface Answer {
  readonly view: InsideView;
  /** The place that was requested. A response stays visible until the next one arrives. */
  readonly place: InsidePlace;
}

export function useView(place: InsidePlace, withTrail: boolean): Answer | Error | undefined {
  const answer = useQuery<Answer>(
    useCallback(
      async (at) => {
        const view = await tell({ t: "inside", query: { ...place, at, withTrail } });
        return view && { view, place };
      },
      [place, withTrail],
    ),
  );
  useEffect(() => () => void tell({ t: "inside", query: null }).catch(() => undefined), []);
  return answer;
}
