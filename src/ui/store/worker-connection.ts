/** The connection to the current worker: the page's only channel to the simulation. */
import type { ClientHandlers, ClusterClient, ReplyTo } from "../../worker/client/client";
import { startClient } from "../../worker/client/client";
import type { PageRequest } from "../../worker/protocol/protocol";

let client: ClusterClient | null = null;

/** Ends the worker, if there is one, and starts another. */
export function connectWorker(handlers: ClientHandlers): void {
  client?.close();
  client = startClient(handlers);
}

export function markDisconnected(): void {
  client = null;
}

/** Sends a request directly, regardless of the instant being viewed. */
export function sendToWorker<R extends PageRequest>(request: R): Promise<ReplyTo<R>> {
  if (!client) return Promise.reject(new Error("no cluster is running"));
  return client.send(request);
}
