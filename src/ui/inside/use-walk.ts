/** Steps through a round's stations with the clock held, and from round to round when following an action. */
import { useEffect } from "react";
import { readingTime } from "../components/reading-time";
import { useCluster } from "../store/cluster-store";
import { leaveInside, moveInside, registerStepper, useInside } from "../store/inside";
import { nextBeat } from "../store/time-navigation";
import { sendToWorker } from "../store/worker-connection";
import type { Station } from "./drawing";
import type { InsideResponse } from "./use-view";

export interface Walk {
  /** Undefined if narration has ended or there are no stations. */
  readonly current: Station | undefined;
  /** The stations that have a caption. */
  readonly steps: readonly Station[];
  /** Index of the current stop on the followed action's trail, or -1 before the first. */
  readonly stop: number;
}

/** A round that has waited this long may never finish, so the next key press leaves it (µs). */
const STUCK_TIMEOUT = 60e6;

/** Holds the clock while `isSessionLocked` is true. */
function useHold(isHeld: boolean): void {
  useEffect(() => {
    if (!isHeld) return;
    const hold = (on: boolean): void => void sendToWorker({ t: "hold", on }).catch(() => undefined);
    hold(true);
    return () => hold(false);
  }, [isHeld]);
}

/** Unless `isHealthy` (for a stopped or standby component), old rounds are narrated only on request. */
export function useWalk(
  { view, place: requested }: InsideResponse,
  stations: readonly Station[],
  isHealthy: boolean,
): Walk {
  const { place, following, told } = useInside();
  const isLed = useCluster(({ clock }) => clock.led !== undefined);
  const plays = useCluster(({ clock, looking }) => clock.playing && looking === null);
  const isDirected = useCluster(({ clock }) => clock.pace.mode === "director");
  const { trail, trailState } = view;
  const round = view.round?.id ?? 0;
  const stop = trail.findIndex((one) => one.round === requested.round);
  const steps = following && stop < 0 ? [] : stations.filter(({ said }) => said !== undefined);
  // Heartbeats are too frequent to narrate, as is everything when playing at a manual speed.
  const shouldNarrate = requested.round !== undefined || (isHealthy && round > 0 && (isDirected || !plays));
  const at = Math.min(steps.length, told?.round === round ? told.station : shouldNarrate ? 0 : Infinity);
  const current = steps[at];
  // The next station has not been reached yet, so the clock must run.
  const waits = at === steps.length - 1 && current?.state === "waiting";
  const isStuck = view.time - (view.round?.at ?? 0) > STUCK_TIMEOUT;
  const isCurrent = place === requested && !isLed;
  const next = trail[stop + 1];
  useHold(!isLed && current !== undefined && !waits);

  const ms = isCurrent && plays && !following && !waits && current?.said ? readingTime(current.said) : 0;
  useEffect(() => {
    if (ms === 0) return;
    const timer = setTimeout(() => moveInside({ told: { round, station: at + 1 } }), ms);
    return () => clearTimeout(timer);
  }, [ms, round, at]);

  useEffect(() => {
    // The user may have stopped following since this render.
    if (isCurrent && following && !current && next && useInside.getState().following)
      moveInside({ place: next });
  }, [isCurrent, following, current, next]);

  useEffect(() =>
    registerStepper((by) => {
      const before = trail[stop - 1];
      const station = at + by;
      if (place !== requested) return true;
      if (station < 0 && before) moveInside({ place: before });
      // Past the last caption, leave the key to other handlers.
      else if (station < 0 || (!following && station >= steps.length)) {
        if (station > 0 && !waits) moveInside({ told: { round, station } });
        return false;
      } else if (by > 0 && !current && trailState !== "open") leaveInside();
      else if (by > 0 && (!current || (waits && !isStuck))) nextBeat();
      else {
        moveInside({ told: { round, station } });
        if (station === steps.length && !next) nextBeat();
      }
      return true;
    }),
  );
  return { current, steps, stop };
}
