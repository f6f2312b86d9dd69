/** The page asked for something that cannot be done; its message is for the user. Any other error is a bug. */
export class RequestError extends Error {}

/** The cluster that a request is about, or its film. @throws RequestError when there is none yet */
export function needed<T>(cluster: T | undefined): T {
  if (cluster === undefined) throw new RequestError("there is no cluster yet");
  return cluster;
}
