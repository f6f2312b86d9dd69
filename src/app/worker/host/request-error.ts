/** An invalid request from the page, with a user-facing message. Any other error is a bug. */
export class RequestError extends Error {}

/** Returns the cluster or its recorder. @throws RequestError if there is none yet */
export function requireStarted<T>(cluster: T | undefined): T {
  if (cluster === undefined) throw new RequestError("there is no cluster yet");
  return cluster;
}
