/** Merges quick clicks on one control into one action, with one story and one Undo. */
import { finishFlight } from "../scene/flight";
import { trackWork } from "../scheduling/pending-work";
import { flushHeldAction, holdAction } from "../session/startup-progress";

/** Clicks that are less than this apart are one action. */
const BURST_GAP_MS = 600;

export interface BurstHandlers {
  /** Called after a pause in the clicks, or before any other action. */
  readonly send: () => void;
  /** Called instead if the clicks are taken back. */
  readonly discard: () => void;
}

interface Burst {
  readonly id: string;
  readonly extend: () => void;
  readonly cancel: () => void;
}

/** The clicks that have not been sent yet. */
let burst: Burst | undefined;

function beginBurst(id: string, { send, discard }: BurstHandlers): Burst {
  const ended = Promise.withResolvers<void>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  void trackWork(ended.promise);
  const close = (then: () => void): void => {
    holdAction(undefined);
    clearTimeout(timer);
    burst = undefined;
    ended.resolve();
    then();
  };
  holdAction(() => close(send));
  const extend = (): void => {
    clearTimeout(timer);
    timer = setTimeout(flushHeldAction, BURST_GAP_MS);
  };
  return { id, extend, cancel: () => close(discard) };
}

/** Counts a click on the control `id`. The handlers of a burst's first click apply. */
export function extendBurst(id: string, handlers: BurstHandlers): void {
  finishFlight();
  if (burst?.id !== id) flushHeldAction();
  burst ??= beginBurst(id, handlers);
  burst.extend();
}

/** @param id by default, any control */
export const hasBurst = (id = burst?.id): boolean => burst !== undefined && burst.id === id;

/** Takes back the clicks that have not been sent. @returns whether there were any */
export function cancelBurst(): boolean {
  if (!burst) return false;
  burst.cancel();
  return true;
}
