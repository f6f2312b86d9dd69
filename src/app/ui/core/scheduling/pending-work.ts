/** Work that is about to change what is displayed. `kubarium.settled()` waits for it. */
const pending = new Set<Promise<unknown>>();

export const hasPendingWork = (): boolean => pending.size > 0;

/** @param work must end without the user, and while the cluster is paused */
export function trackWork<T>(work: Promise<T>): Promise<T> {
  pending.add(work);
  return work.finally(() => pending.delete(work));
}
