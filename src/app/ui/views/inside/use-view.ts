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
import { insideRequest, narratedSince } from "./query";

export interface InsideResponse {
  readonly view: InsideView;
  /** The place that was requested. A response stays visible until the next one arrives. */
  readonly place: InsidePlace;
}

export function useInsideView(place: InsidePlace): InsideResponse | Error | undefined {
  const response = useQuery<InsideResponse>(
    useCallback(
      async (at, signal) => {
        const since = narratedSince(getLayer("inside")?.station, endOfSetup());
        // A read leaves the cluster just after a slide's step, and only its present has keys and queues.
        const isPresent =
          since !== undefined && isAtPin() && useCluster.getState().pinned?.cluster === "reached";
        const view = await sendToWorker(insideRequest(place, since, isPresent ? undefined : at), signal);
        return view && { view, place };
      },
      [place],
    ),
  );
  useEffect(() => () => void sendToWorker({ t: "inside", query: null }).catch(() => undefined), []);
  return response;
}
