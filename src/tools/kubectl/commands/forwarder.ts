/** Forwards connections from local ports to a pod (client-go `tools/portforward/portforward.go`). */
import { CHANNEL, type StreamOutput } from "../../../shared/http/http";
import type { ForwardInput, ForwardOutput } from "../../../kubernetes/api/objects/forwarding";
import { STREAM_END, type Connection, type Exchange } from "../../../machine/kernel/connection";
import type { Task } from "../../../machine/kernel/task";
import { klogError } from "../cli/klog";
import type { Context } from "../context";
import type { Stream } from "../rest/client";

export interface ForwardedPort {
  readonly local: number;
  readonly remote: number;
}

interface Forwarded {
  readonly connection: Connection;
  readonly port: ForwardedPort;
  readonly accept: (certificate?: unknown) => void;
  readonly calls: Map<number, Exchange>;
}

export class Forwarder {
  readonly #context: Context;
  readonly #stream: Stream;
  readonly #ids = new Map<Connection, number>();
  readonly #open = new Map<number, Forwarded>();
  #count = 0;

  constructor(context: Context, stream: Stream) {
    this.#context = context;
    this.#stream = stream;
  }

  listen(port: ForwardedPort, addresses: readonly string[]): void {
    this.#context.io.process.listenRelay(port.local, {
      addresses,
      onConnect: (connection, respond) => this.#connect(port, connection, respond),
      onRequest: (exchange) => this.#forwardRequest(exchange),
    });
  }

  /** Relays messages in both directions until the stream to the pod ends. */
  *run(): Task {
    for (;;) {
      const item = (yield* this.#stream.next()) as StreamOutput | undefined;
      if (item === undefined) return;
      if (item.channel !== CHANNEL.stdout) continue;
      const frame = JSON.parse(item.data) as ForwardOutput;
      const known = this.#open.get(frame.id);
      if (known === undefined) continue;
      if (frame.t === "failed") {
        this.#fail(known, frame.error);
        return;
      }
      if (frame.t === "connected") known.accept(frame.certificate);
      else this.#onCallFrame(known, frame);
    }
  }

  #connect(port: ForwardedPort, connection: Connection, respond: Forwarded["accept"]): void {
    const id = this.#count++;
    this.#context.out(`Handling connection for ${port.local}\n`);
    this.#ids.set(connection, id);
    this.#open.set(id, { connection, port, accept: respond, calls: new Map() });
    this.#sendFrame({ t: "connect", id, port: port.remote });
    connection.closed.addWaiter({
      settled: () => {
        this.#ids.delete(connection);
        if (this.#open.delete(id)) this.#sendFrame({ t: "close", id });
      },
    });
  }

  #forwardRequest(exchange: Exchange): void {
    const id = this.#ids.get(exchange.connection);
    const known = id === undefined ? undefined : this.#open.get(id);
    if (id === undefined || known === undefined) return;
    const call = this.#count++;
    known.calls.set(call, exchange);
    this.#sendFrame({ t: "ask", id, call, request: exchange.request });
    exchange.closed.addWaiter({
      settled: () => {
        if (known.calls.delete(call)) this.#sendFrame({ t: "cancel", id, call });
      },
    });
  }

  #onCallFrame({ calls }: Forwarded, frame: Extract<ForwardOutput, { call: number }>): void {
    const { id, call } = frame;
    const exchange = calls.get(call);
    if (exchange === undefined) return;
    if (frame.t === "item") {
      exchange.push(frame.item);
      return;
    }
    if (frame.t === "answer" && frame.more) {
      exchange.begin(frame.value);
      this.#context.io.process.spawn("port-forward", this.#passInput(exchange, id, call));
      return;
    }
    calls.delete(call);
    if (frame.t === "answer") exchange.respond(frame.value);
    else exchange.end();
  }

  *#passInput(exchange: Exchange, id: number, call: number): Task {
    for (;;) {
      const item = yield* exchange.input.receive();
      if (item === STREAM_END) return;
      this.#sendFrame({ t: "say", id, call, item });
    }
  }

  /** As upstream, one failed connection closes the whole tunnel. */
  #fail({ connection, port: { local, remote }, accept }: Forwarded, error: string): void {
    const what = `an error occurred forwarding ${local} -> ${remote}: ${error}`;
    this.#context.err(klogError(this.#context.io.process, "portforward.go:522", what));
    accept();
    connection.abort();
  }

  #sendFrame(frame: ForwardInput): void {
    this.#stream.exchange.send({ channel: CHANNEL.stdin, data: JSON.stringify(frame) });
  }
}
