import type { Exchange } from "./exchange";
import type { Host } from "./host";
import type { Process } from "./process";
import type { Micros } from "./time";

/**
 * A message's role on its connection; a `datagram` has no connection. `input`: client data after the request. `syn`:
 * a connection attempt blocked by the last host on its route, with the blocking rule as payload.
 */
export type MessageKind = "syn" | "request" | "input" | "response" | "stream" | "end" | "cancel" | "datagram";

/** A sent network message, whether or not it arrives. */
export class Message {
  /** The ID of the event that delivers the message, or an unused ID if the message is dropped. */
  id = 0;
  readonly cause: number;
  /** The latest fact in the message's causal chain. */
  readonly story: number;
  readonly quiet: boolean;
  readonly kind: MessageKind;
  readonly from: Process;
  /** The receiving process; undefined until it is known. */
  to: Process | undefined;
  /** The hosts from sender to receiver, inclusive. A local message lists its host twice. */
  readonly route: readonly Host[];
  /** The destination port of the connection or datagram, which identifies the protocol. */
  readonly port: number | string;
  readonly sent: Micros;
  received: Micros;
  readonly payload: unknown;
  /** The message's exchange; undefined for datagrams. */
  readonly exchange: Exchange | undefined;
  /** Sequence number within its connection and direction, from 0. */
  readonly seq: number;
  dropped = false;

  /**
   * Creates a message sent at the current time. Its cause is the current context, or that of `original` for a
   * retransmission.
   */
  constructor(
    kind: MessageKind,
    from: Process,
    to: Process | undefined,
    route: readonly Host[],
    port: number | string,
    payload: unknown,
    quiet: boolean,
    exchange?: Exchange,
    seq = 0,
    original?: Message,
  ) {
    const { context, now } = from.kernel;
    this.cause = original?.cause ?? context.id;
    this.story = original?.story ?? context.story;
    this.quiet = quiet;
    this.kind = kind;
    this.from = from;
    this.to = to;
    this.route = route;
    this.port = port;
    this.sent = now;
    this.received = now;
    this.payload = payload;
    this.exchange = exchange;
    this.seq = seq;
  }

  /** A copy of this message, sent now. */
  retransmission(): Message {
    const { kind, from, to, route, port, payload, quiet, exchange, seq } = this;
    return new Message(kind, from, to, route, port, payload, quiet, exchange, seq, this);
  }
}
