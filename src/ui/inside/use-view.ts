/** What the worker sees inside the open component, asked again while time passes. */
import { useCallback, useEffect } from "react";
import type { InsideView } from "../../scene/inside/types";
import type { InsidePlace } from "../../shared/components";
import { useQuery } from "../store/use-query";
import { tell } from "../store/wire";

export interface Answer {
  readonly view: InsideView;
  /** What was asked for. The last answer stays until the next has come. */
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
