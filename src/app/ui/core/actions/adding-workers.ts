/** Adds workers. Quick clicks add up to one command. */
import { create } from "zustand";
import { MAX_WORKERS } from "../../../../shared/contracts/machine-spec";
import { text } from "../../../i18n/text";
import { currentLists } from "../scene/cluster-store";
import { run } from "../session/session-transport";
import { extendBurst } from "./burst";
import { attempt } from "./requests";

/** The number of workers that are asked for, but not yet sent. */
export const usePendingWorkers = create<number>()(() => 0);

/** Why no further worker can be added, if so. */
export const workerLimitReason = (): string | undefined =>
  currentLists().workers.length + usePendingWorkers.getState() >= MAX_WORKERS
    ? text.selection.workerLimit(MAX_WORKERS)
    : undefined;

const discard = (): void => usePendingWorkers.setState(0);

function send(): void {
  const count = usePendingWorkers.getState();
  discard();
  attempt(text.menu.addWorker, run({ type: "add-worker", ...(count > 1 && { count }) }));
}

/** Counts a click on the + for workers. */
export function addWorker(): void {
  extendBurst("add-worker", { send, discard });
  usePendingWorkers.setState((count) => count + 1);
}
