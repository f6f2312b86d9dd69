/** Queries the worker for the displayed instant, and again whenever that changes. */
import { useEffect, useState } from "react";
import { shallow } from "zustand/shallow";
import { useCluster, type ClusterState } from "./cluster-store";
import { pollDisplayed } from "./poll-displayed";

const REFRESH_MS = 200;
/** In microseconds. Half a refresh less than a second, so that queries are one second apart on average. */
const ROUTINE_INTERVAL = 900_000;

export type Query<Result> = (at: number | undefined, signal?: AbortSignal) => Promise<Result>;

type Inputs = (state: ClusterState) => readonly unknown[];

export const playsInRealTime = ({ clock, looking }: ClusterState): boolean =>
  clock.playing && clock.speed === 1 && looking === null;

/** Returns a function to call at each refresh, which tells whether to query. */
export function refreshGate(inputsOf: Inputs): (state: ClusterState) => boolean {
  let last: readonly unknown[] = [];
  let dueAt = 0;
  return (state) => {
    const inputs = [state.epoch, state.clock.done, ...inputsOf(state)];
    if (playsInRealTime(state) && shallow(inputs, last) && state.clock.time < dueAt) return false;
    last = inputs;
    dueAt = state.clock.time + ROUTINE_INTERVAL;
    return true;
  };
}

/** The time to query. Undefined if the cluster is at the displayed instant, so that its full state is available. */
export function queriedTime({ looking, pinned, clock } = useCluster.getState()): number | undefined {
  // A slide without moves ends one microsecond after its opening.
  const isThere = pinned && looking?.done === clock.done && clock.time - looking.time <= 1;
  return isThere ? undefined : looking?.time;
}

/**
 * Keeps the last result until the next arrives.
 * @param query must be referentially stable. Receives the past time being viewed, if any, and may return null for
 * "unchanged". The signal aborts when the instant is no longer displayed.
 * @param inputsOf must be referentially stable. In real time, limits the query to once a second while these
 * values stay the same.
 */
export function useQuery<Result>(query: Query<Result | null>, inputsOf?: Inputs): Result | Error | undefined {
  const [result, setResult] = useState<Result | Error>();
  useEffect(() => {
    let isCancelled = false;
    let polledAt = "";
    const isDue = inputsOf && refreshGate(inputsOf);
    const poll = async (signal: AbortSignal): Promise<void> => {
      const { clock, epoch, looking, rewinding } = useCluster.getState();
      const now = `${epoch} ${clock.done} ${clock.time} ${looking?.time}`;
      if (now === polledAt || rewinding > 0 || isDue?.(useCluster.getState()) === false) return;
      polledAt = now;
      try {
        const next = await query(queriedTime(), signal);
        if (next !== null && !isCancelled) setResult(next);
      } catch (error) {
        if (signal.aborted) polledAt = "";
        else if (error instanceof Error) setResult((before) => before ?? error);
      }
    };
    const stop = pollDisplayed(poll, REFRESH_MS);
    return () => {
      isCancelled = true;
      stop();
    };
  }, [query, inputsOf]);
  return result;
}
