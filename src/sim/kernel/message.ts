import type { Exchange } from "./exchange";
import type { Host } from "./host";
import type { Process } from "./process";
import type { Micros } from "./time";

/**
 * What a message does on its connection; `datagram` has none. `input`: what a client says after its request. `syn`:
 * asks for a connection, and was stopped by the firewall of the last host of its route; its payload says what did.
 */
export type MessageKind = "syn" | "request" | "input" | "response" | "stream" | "end" | "cancel" | "datagram";

/** A message on the network: one that was sent, whether it arrives or not. */
export class Message {
  /** Id of the event that delivers it; of no event while it does not get through. */
  id = 0;
  readonly cause: number;
  /** Newest fact in its chain of causes. */
  readonly story: number;
  readonly quiet: boolean;
  readonly kind: MessageKind;
  readonly from: Process;
  /** undefined while nobody is known to listen at the other end. */
  to: Process | undefined;
  /** Hosts from sender to receiver, both included; one host twice for a message within it. */
  readonly route: readonly Host[];
  /** Port that the connection (or datagram) goes to: tells the protocol. */
  readonly port: number | string;
  readonly sent: Micros;
  received: Micros;
  readonly payload: unknown;
  /** The exchange that it belongs to; undefined for datagrams. */
  readonly exchange: Exchange | undefined;
  /** Place among those of its connection and direction, from 0. */
  readonly seq: number;
  dropped = false;

  /** It sets off now, caused by what happens now, or by what caused the one that it repeats. */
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
    repeated?: Message,
  ) {
    const { context, now } = from.kernel;
    this.cause = repeated?.cause ?? context.id;
    this.story = repeated?.story ?? context.story;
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

  /** The same, sent once more now. */
  again(): Message {
    const { kind, from, to, route, port, payload, quiet, exchange, seq } = this;
    return new Message(kind, from, to, route, port, payload, quiet, exchange, seq, this);
  }
}
