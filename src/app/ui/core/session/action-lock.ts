/** Blocks user actions while a lesson sets up the cluster. */
import { RewoundError } from "../../../worker/client/client";

interface ActionLock {
  readonly released: Promise<void>;
  /** Explains to the user why a control did nothing. */
  readonly onRefused: () => void;
}

let lock: ActionLock | undefined;
let cancellations = 0;

/** Drops the actions that wait for a lock, because they were aimed at a lesson that has been left. */
export const cancelWaitingActions = (): void => {
  cancellations++;
};

/** Resolves when the current lock is released. Rejects if the waiting actions were cancelled meanwhile. */
export async function waitForUnlock(): Promise<void> {
  const before = cancellations;
  await lock?.released;
  if (cancellations !== before) throw new RewoundError("the lesson was left before this could run");
}

export const actionLock = (): ActionLock | undefined => lock;

/** Locks until `work` settles, unless a later lock has replaced this one. */
export function lockActionsDuring(work: Promise<unknown>, onRefused: () => void): void {
  const release = (): void => {
    if (lock === own) lock = undefined;
  };
  const own: ActionLock = { released: work.then(release, release), onRefused };
  lock = own;
}
