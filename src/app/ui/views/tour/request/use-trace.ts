/** Loads the trace of a tour, and controls the clock while it is shown. */
import { useEffect, useMemo, useState } from "react";
import type { RequestTrace } from "../../../../../shared/contracts/request-trace";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { leaveInside } from "../../../core/navigation/inside";
import { isLayerOpen } from "../../../core/navigation/navigation";
import { useQuery } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";
import { useTourClock } from "../use-tour-clock";

interface Lookup {
  readonly id: number;
  readonly trace: RequestTrace | null;
}

/** A trace never changes, so it is fetched only until it is found. */
function traceQuery(id: number): () => Promise<Lookup> {
  let last: Lookup | undefined;
  return async () => {
    if (last?.trace) return last;
    const traces = await sendToWorker({ t: "traces" });
    return (last = { id, trace: traces.find((trace) => trace.id === id) ?? null });
  };
}

/** @returns undefined while loading, and null if the cluster has no such trace */
export function useTrace(id: number): RequestTrace | null | undefined {
  const newest = useCluster((state) => sceneOf(state)?.lastTrace);
  const found = useQuery(useMemo(() => traceQuery(id), [id]));
  if (newest?.id === id) return newest;
  if (found instanceof Error) return null;
  return found?.id === id ? found.trace : undefined;
}

/**
 * Pauses the cluster, unless the user is fixing the request. Any other action ends the tour, so
 * that its effects are narrated, and so does going back to a time before the request.
 * @returns whether the user has acted since the tour opened
 */
export function useRequestClock({ id, ok, startedAt, endedAt }: RequestTrace): boolean {
  const [actedAfter, setActedAfter] = useState<number>();
  const isPast = useCluster(({ looking }) => looking !== null);
  useEffect(
    () =>
      useCluster.subscribe(({ clock: { marks, led }, looking, pinned }, before) => {
        if (led) return;
        if (looking && looking.time < startedAt) return leaveInside();
        const action = marks.length > before.clock.marks.length ? marks.at(-1) : undefined;
        if (!action || action.deed.key === "trace-request" || action.at < endedAt) return;
        // A read keeps a slide's step.
        if (pinned && action.isRead) return;
        if (ok && !isLayerOpen("inspector")) leaveInside();
        else setActedAfter(id);
      }),
    [id, ok, startedAt, endedAt],
  );
  const hasActed = actedAfter === id;
  useTourClock(isPast ? null : hasActed ? "running" : "paused");
  return hasActed;
}
