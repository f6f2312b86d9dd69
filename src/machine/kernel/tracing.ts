/** Hooks for following one request across processes. Observers must not schedule events or draw random numbers. */
import type { Connection, Exchange } from "./connection";
import type { Host, Packet, Translation } from "./host";
import type { Kernel } from "./kernel";
import type { Listener } from "./listener";
import type { Process } from "./process";

export interface Address {
  readonly ip: string;
  readonly port: number | string;
}

/** Events above the network, by name. The modules that emit them extend this interface. */
export interface SpanEvents {
  /** A connection to an address outside the simulated network. */
  readonly external: { readonly packet: Packet; readonly filteredBy: unknown; readonly isBlocked: boolean };
}

/** The work of one process for a traced request. Threads inherit the current span, `kernel.span`. */
export interface Span {
  /** Called for each new connection. */
  observe(connection: Connection): ConnectionObserver | undefined;
  emit<Name extends keyof SpanEvents>(name: Name, event: SpanEvents[Name]): void;
}

export interface ConnectionObserver {
  /** A host has applied its address translation. A retransmitted SYN is translated again. */
  onTranslate(
    host: Host,
    to: Address,
    incoming: boolean,
    result: Translation | undefined,
    isRetry: boolean,
  ): void;
  onFilter(host: Host, packet: Packet, incoming: boolean, blockedBy: unknown): void;
  onDrop(host: Host, reason: "firewall" | "no-route"): void;
  /** The SYN is sent or retransmitted over a link. */
  onSend(from: Host, to: Host): void;
  /** The SYN has reached the host of its address. A listener that is bound to another address does not accept it. */
  onDeliver(host: Host, to: Address, listener: Listener | undefined, isAccepted: boolean): void;
  /** A proxy has picked its next target, or has none. */
  onForward(proxy: Process, target: Address | "drop" | undefined): void;
  onOpen(): void;
  /** The client sends a request, or the server its response. */
  onRequest(exchange: Exchange): void;
  onResponse(response: unknown): void;
  /** The response has reached the client. */
  onReceive(): void;
  onClose(): void;
  /** The span in which the server handles this connection. */
  readonly serverSpan: Span | undefined;
}

/** The outcome of a request, as its client saw it. */
export interface ClientResult {
  readonly status?: number;
  readonly body?: string;
  readonly error?: "unresolved" | "refused" | "timeout" | "reset" | "tls" | "cancelled";
}

export interface ActiveTrace {
  readonly span: Span;
  /** Ends the trace. Subsequent calls have no effect. */
  end(result: ClientResult): void;
}

export interface Tracer {
  start(client: Process, url: string): ActiveTrace;
  /** An item is sent as a stream's input. A tunnel passes the same item over several connections. */
  onInput(exchange: Exchange, item: unknown): void;
  /** Returns the span associated with a stream input item. */
  spanOf(item: unknown): Span | undefined;
}

export function withSpan(kernel: Kernel, span: Span | undefined, run: () => void): void {
  const outer = kernel.span;
  kernel.span = span;
  try {
    run();
  } finally {
    kernel.span = outer;
  }
}
