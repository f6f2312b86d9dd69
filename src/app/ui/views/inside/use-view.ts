/** Queries the worker for the open component's state, and refreshes it as time passes. */
import { useCallback, useEffect } from "react";
import type { InsideView } from "../../../../scene/inside/types";
import type { InsidePlace } from "../../../../shared/contracts/components";
import { getLayer } from "../../core/navigation/navigation";
import { isAtPin } from "../../core/playback/time-navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { useQuery } from "../../core/scene/use-query";
import { sendToWorker } from "../../core/session/worker-connection";
import { endOfSetup } from "../../core/session/slide-setup";

export interface InsideResponse {
  readonly view: InsideView;
  /** The place that was requested. A response stays visible until the next one arrives. */
  readonly place: InsidePlace;
}

/** Leaves out the rounds of a slide's setup, unless its step names a station of the newest round. */
function narratedSince(): number | undefined {
  const { station } = getLayer("inside") ?? {};
  return station && station.round === undefined ? undefined : endOfSetup();
}

export function useInsideView(place: InsidePlace): InsideResponse | Error | undefined {
  const response = useQuery<InsideResponse>(
    useCallback(
      async (at) => {
        const since = narratedSince();
        // A read leaves the cluster just after a slide's step, and only its present has keys and queues.
        const isPresent =
          since !== undefined && isAtPin() && useCluster.getState().pinned?.cluster === "reached";
        const view = await sendToWorker({
          t: "inside",
          query: { ...place, since: place.since ?? since, at: isPresent ? undefined : at },
        });
        return view && { view, place };
      },
      [place],
    ),
  );
  useEffect(() => () => void sendToWorker({ t: "inside", query: null }).catch(() => undefined), []);
  return response;
}
