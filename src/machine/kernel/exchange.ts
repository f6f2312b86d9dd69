import { assert } from "../../shared/assert";
import type { Connection } from "./connection";
import type { KernelEvent } from "./event-queue";
import { Future } from "./future";
import type { Kernel } from "./kernel";
import type { MessageKind } from "./message";
import type { Call } from "./round";
import { Mailbox, type Task } from "./task";
import type { Micros } from "./time";

/**
 * The reason a call got no response. `refused`: no listener. `reset`: the peer died. `lost`: the keepalive expired.
 * `timeout`: the caller's timeout. `closed`: closed locally.
 */
export type TransportError = "refused" | "reset" | "lost" | "timeout" | "closed";

export type RpcResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: TransportError };

/** Marks the end of a stream in an exchange's inbox. `exchange.endError` is set if the stream broke. */
export const STREAM_END: unique symbol = Symbol("stream end");

export interface CallOptions {
  /** Timeout for the response, not for stream items. Default 60 s; 0 disables it. */
  readonly timeout?: Micros;
  /** Marks routine traffic such as heartbeats. Defaults to the sending event's flag. */
  readonly quiet?: boolean | undefined;
}

/**
 * One request and its response, optionally followed by stream items in both directions. Both ends share this object,
 * but each learns about the other only from messages that arrive.
 */
export class Exchange {
  readonly connection: Connection;
  readonly request: unknown;
  readonly quiet: boolean;
  /** Client: the response or the transport error. */
  readonly response: Future<RpcResult>;
  /** Client: the reason the stream broke; undefined if it ended normally. */
  endError: TransportError | undefined;
  /** The request's causal context, kept while it waits for the connection to open. */
  origin: KernelEvent | undefined;
  /** This call's record in the round that sent it. Used only by the round log. */
  readonly call: Call | undefined;
  /** Links in the connection's list of in-flight exchanges. */
  newer: Exchange | undefined;
  older: Exchange | undefined;
  readonly #kernel: Kernel;
  #inbox: Mailbox<unknown> | undefined;
  #input: Mailbox<unknown> | undefined;
  #closed: Future<void> | undefined;
  #timer: KernelEvent | undefined;
  #streaming = false;
  #clientDone = false;
  #serverDone = false;
  #clientLeft = false;

  constructor(connection: Connection, request: unknown, quiet: boolean, kernel: Kernel) {
    this.connection = connection;
    this.request = request;
    this.quiet = quiet;
    this.#kernel = kernel;
    this.response = new Future(kernel);
    this.call = kernel.rounds?.call(request, quiet);
  }

  /** Client: the stream's items, then `STREAM_END`. */
  get inbox(): Mailbox<unknown> {
    return (this.#inbox ??= new Mailbox(this.#kernel));
  }

  /** Client: forwards all remaining stream items to `to`. */
  *pipeTo(to: Exchange): Task {
    for (;;) {
      const item = yield* this.inbox.receive();
      if (item === STREAM_END) return;
      to.push(item);
    }
  }

  /** Server: the client's input after the request, then `STREAM_END` when the client disconnects or cancels. */
  get input(): Mailbox<unknown> {
    if (this.#input === undefined) {
      this.#input = new Mailbox(this.#kernel);
      if (this.#clientLeft) this.#input.push(STREAM_END);
    }
    return this.#input;
  }

  /** Server: settles on learning that the client disconnected or cancelled. */
  get closed(): Future<void> {
    if (this.#closed === undefined) {
      this.#closed = new Future<void>(this.#kernel);
      if (this.#clientLeft) this.#closed.resolve();
    }
    return this.#closed;
  }

  /** Server: true while the client is still waiting, as far as the server knows. */
  get open(): boolean {
    return !this.#serverDone;
  }

  /** True if items follow the response. The client may read this once the response has arrived, like a header. */
  get streaming(): boolean {
    return this.#streaming;
  }

  /** Server: sends a complete response. */
  respond(value: unknown, quiet?: boolean): void {
    if (this.#serverDone) return;
    assert(!this.#streaming, "respond after begin: end the stream instead");
    this.#serverDone = true;
    this.connection.transmit(this, "response", value, quiet);
    this.#forgetIfDone();
  }

  /** Server: sends a response that starts a stream. */
  begin(value: unknown, quiet?: boolean): void {
    if (this.#serverDone) return;
    assert(!this.#streaming, "a stream begins once");
    this.#streaming = true;
    this.connection.transmit(this, "response", value, quiet);
  }

  /** Server: sends a stream item. */
  push(item: unknown, quiet?: boolean): void {
    if (this.#serverDone) return;
    assert(this.#streaming, "push before begin");
    this.connection.transmit(this, "stream", item, quiet);
  }

  /** Server: ends the stream. */
  end(): void {
    if (this.#serverDone) return;
    assert(this.#streaming, "end before begin");
    this.#serverDone = true;
    this.connection.transmit(this, "end", undefined);
    this.#forgetIfDone();
  }

  /** Client: sends input on a started stream, such as text typed into a shell. */
  send(item: unknown, quiet?: boolean): void {
    if (this.#clientDone) return;
    assert(this.response.settled, "send before the answer");
    this.#kernel.tracer?.().onInput(this, item);
    this.connection.transmit(this, "input", item, quiet);
  }

  /** Client: cancels the exchange. The server learns of it when the message arrives. */
  cancel(error: TransportError = "closed"): void {
    if (this.#clientDone) return;
    this.connection.transmit(this, "cancel", undefined, true);
    this.failClient(error);
  }

  /** Client: starts the timeout. Called by the connection. */
  arm(timeout: Micros): void {
    if (timeout > 0) this.#timer = this.#kernel.schedule(timeout, expire, this as Exchange, this.quiet);
  }

  /** Delivers a message to the side it is for. Called by the connection. */
  deliver(kind: MessageKind, payload: unknown): void {
    if (kind === "cancel") {
      this.closeServer();
      return;
    }
    if (kind === "input") {
      if (!this.#serverDone) this.input.push(payload);
      return;
    }
    if (this.#clientDone) return;
    if (kind === "stream") {
      this.inbox.push(payload);
      return;
    }
    if (kind === "end") {
      this.#clientDone = true;
      this.inbox.push(STREAM_END);
    } else {
      this.#disarm();
      if (!this.#streaming) this.#clientDone = true;
      this.#resolveResponse({ ok: true, value: payload });
    }
    this.#forgetIfDone();
  }

  /** Ends the client side with an error. Called by the connection. */
  failClient(error: TransportError): void {
    this.#disarm();
    this.origin = undefined;
    if (this.#clientDone) return;
    this.#clientDone = true;
    this.endError = error;
    if (this.response.settled) this.inbox.push(STREAM_END);
    else this.#resolveResponse({ ok: false, error });
    this.#forgetIfDone();
  }

  /** Closes the server side when the client disconnects. Called by the connection. */
  closeServer(): void {
    this.#serverDone = true;
    if (!this.#clientLeft) this.#input?.push(STREAM_END);
    this.#clientLeft = true;
    this.#closed?.resolve();
    this.#forgetIfDone();
  }

  #resolveResponse(result: RpcResult): void {
    this.#kernel.callObserver?.callEnded(this.connection, result, this.request);
    if (this.call !== undefined) {
      this.call.response = result;
      this.call.respondedAt = this.#kernel.now;
    }
    this.response.resolve(result);
  }

  #forgetIfDone(): void {
    if (this.#clientDone && this.#serverDone) this.connection.forget(this);
  }

  #disarm(): void {
    if (this.#timer !== undefined) this.#kernel.cancel(this.#timer);
    this.#timer = undefined;
  }
}

function expire(exchange: Exchange): void {
  exchange.cancel("timeout");
}
