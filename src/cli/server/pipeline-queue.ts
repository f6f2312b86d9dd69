import type { RequestListener } from "node:http";
import type { Duplex } from "node:stream";

/** The maximum number of pipelined requests queued on one connection. */
const MAX_WAITING = 16;
/** A client that reads nothing of a finished response for this long is disconnected. */
const STALL_TIMEOUT_MS = 30_000;

/**
 * Handles a connection's requests one at a time, like Go's server. Pipelined requests are queued, and too many close
 * the connection. A client that stops reading holds at most one response in memory, until a timeout.
 */
export class PipelineQueue {
  /** The waiting requests of each connection that has a response in progress. */
  readonly #queues = new WeakMap<Duplex, (() => void)[]>();
  readonly #listener: RequestListener;

  constructor(listener: RequestListener) {
    this.#listener = listener;
  }

  hasPendingResponse(socket: Duplex): boolean {
    return this.#queues.has(socket);
  }

  /** Handles a request once all earlier ones on its connection have completed. */
  readonly enqueue: RequestListener = (request, response) => {
    const { socket } = request;
    const begin = (): void => {
      // Clear the previous response's timeout, which would close an idle watch.
      socket.setTimeout(0);
      // Node closes a connection that times out.
      response.once("prefinish", () => socket.setTimeout(STALL_TIMEOUT_MS));
      response.once("close", () => {
        const next = this.#queues.get(socket)?.shift();
        if (next === undefined || socket.destroyed) this.#queues.delete(socket);
        else next();
      });
      this.#listener(request, response);
    };
    const waiting = this.#queues.get(socket);
    if (waiting === undefined) {
      this.#queues.set(socket, []);
      begin();
    } else if (waiting.length < MAX_WAITING) waiting.push(begin);
    else socket.destroy();
  };
}
