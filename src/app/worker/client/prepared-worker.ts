/** A spare worker that boots the next cluster in its own thread while the current one is still shown. */
import type { ClusterConfig } from "../protocol/protocol";
import { acquireWorker, type WorkerLease } from "./worker-pool";

let spare: { readonly worker: WorkerLease; isBooting: boolean } | undefined;

function discardSpare(): void {
  // A boot cannot be interrupted.
  if (spare?.isBooting) spare.worker.terminate();
  else spare?.worker.release();
  spare = undefined;
}

/**
 * Replaces the spare worker. Without a configuration, it only loads its code.
 * @returns a function that discards it, unless it was taken meanwhile
 */
export function prepareWorker(config?: ClusterConfig): () => void {
  discardSpare();
  const worker = acquireWorker();
  const prepared = (spare = { worker, isBooting: config !== undefined });
  const discard = (): void => {
    if (spare === prepared) discardSpare();
  };
  worker.onError = discard;
  worker.onMessage = ({ t }) => {
    if (t === "reply") prepared.isBooting = false;
    else if (t === "fatal") discard();
  };
  // A client's ids start at 1, so it ignores the reply if it takes over before that.
  if (config) worker.postMessage({ id: 0, request: { t: "prepare", config } });
  return discard;
}

/** Takes the spare worker, or one of the pool. Either can start any cluster; only the prepared one is faster. */
export function takeWorker(): WorkerLease {
  const worker = spare?.worker ?? acquireWorker();
  spare = undefined;
  return worker;
}
