/** Keeps user actions out of a cluster while a lesson sets it up. */

interface ActionLock {
  readonly released: Promise<void>;
  /** Explains to the user why a control did nothing. */
  readonly onRefused: () => void;
}

let lock: ActionLock | undefined;

export const actionLock = (): ActionLock | undefined => lock;

/** Locks until `work` settles, unless a later lock has replaced this one. */
export function lockActionsDuring(work: Promise<unknown>, onRefused: () => void): void {
  const release = (): void => {
    if (lock === own) lock = undefined;
  };
  const own: ActionLock = { released: work.then(release, release), onRefused };
  lock = own;
}
