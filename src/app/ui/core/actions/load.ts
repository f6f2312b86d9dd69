/** Sets the users' rate of requests. Quick clicks add up to one command. */
import { create } from "zustand";
import { text } from "../../../i18n/text";
import { sceneOf, useCluster, type ClusterState } from "../scene/cluster-store";
import { run } from "../session/session-transport";
import { extendBurst, hasBurst } from "./burst";
import { attempt } from "./requests";

/** The rates that the menu and the − and + offer, in requests per second. */
export const LOAD_STEPS: readonly number[] = [0, 10, 50, 100, 200, 400];

const BURST = "load";

/** The rate that is asked for, but not yet in the scene. */
const usePendingRate = create<number | null>()(() => null);

const rateOf = (state: ClusterState): number => sceneOf(state)?.traffic.requestsPerSecond ?? 0;

/** The rate from which the next click counts. */
export function useTargetRate(): number {
  const pending = usePendingRate();
  return useCluster((state) => pending ?? rateOf(state));
}

/** Undefined at the end of the steps. A script may have set a rate between two of them. */
export const stepFrom = (rate: number, by: 1 | -1): number | undefined =>
  by > 0 ? LOAD_STEPS.find((step) => step > rate) : LOAD_STEPS.findLast((step) => step < rate);

export function setLoad(rate: number): void {
  const settle = (): void => {
    if (!hasBurst(BURST) && usePendingRate.getState() === rate) usePendingRate.setState(null);
  };
  attempt(text.menu.traffic(rate), run({ type: "set-traffic", requestsPerSecond: rate }).finally(settle));
}

/** Counts a click on + or −. Clicks that cancel out send nothing. */
export function stepLoad(by: 1 | -1): void {
  const before = usePendingRate.getState() ?? rateOf(useCluster.getState());
  const next = stepFrom(before, by);
  if (next === undefined) return;
  const discard = (): void => usePendingRate.setState(null);
  const send = (): void => {
    const rate = usePendingRate.getState() ?? before;
    if (rate === before) discard();
    else setLoad(rate);
  };
  extendBurst(BURST, { send, discard });
  usePendingRate.setState(next);
}
