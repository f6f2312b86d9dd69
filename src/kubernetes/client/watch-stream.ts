import type { WatchEvent } from "../../shared/http/http";
import { STREAM_END, type Exchange, type TransportError } from "../../machine/kernel/connection";
import type { Mailbox, Task } from "../../machine/kernel/task";

/** The events of a watch, in order. */
export class WatchStream<T> {
  readonly exchange: Exchange;
  /** Received events that are not yet consumed, ending with `STREAM_END`. */
  readonly inbox: Mailbox<unknown>;

  constructor(exchange: Exchange) {
    this.exchange = exchange;
    this.inbox = exchange.inbox;
  }

  /** The error that ended the stream, valid once `next` returns undefined. Undefined if the server ended it. */
  get endError(): TransportError | undefined {
    return this.exchange.endError;
  }

  /** Returns the next event, or undefined when the stream has ended. */
  *next(): Task<WatchEvent<T> | undefined> {
    const item = yield* this.inbox.receive();
    return item === STREAM_END ? undefined : (item as WatchEvent<T>);
  }

  /** Stops watching. */
  close(): void {
    this.exchange.cancel();
  }
}
