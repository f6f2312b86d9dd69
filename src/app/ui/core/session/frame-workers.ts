/** Lets a frame of this page use the page's pool of workers. */
import { acquireWorker, acquireWorkersFrom, type WorkerLease } from "../../../worker/client/worker-pool";

interface BorrowingFrame extends Element {
  acquireWorker?: () => WorkerLease;
}

/** Call before the frame loads. @returns a function that releases the frame's workers */
export function lendWorkers(frame: BorrowingFrame): () => void {
  const leases: WorkerLease[] = [];
  frame.acquireWorker = () => {
    const lease = acquireWorker();
    leases.push(lease);
    return lease;
  };
  return () => {
    for (const lease of leases) lease.release();
  };
}

/** Call in the frame, before it starts a session. */
export function borrowWorkers(): void {
  const frame: BorrowingFrame | null = window.frameElement;
  if (frame?.acquireWorker) acquireWorkersFrom(frame.acquireWorker);
}
