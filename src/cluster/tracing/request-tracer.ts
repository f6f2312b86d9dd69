import type { RequestTrace, TraceRequest } from "../../shared/contracts/request-trace";
import { isRecord } from "../../shared/data/record";
import { readForwardInput } from "../../kubernetes/api/objects/forwarding";
import type { Exchange } from "../../machine/kernel/exchange";
import type { Process } from "../../machine/kernel/process";
import type { Span, Tracer } from "../../machine/kernel/tracing";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";
import { callerOf } from "./containers";
import { SpanRecord } from "./span-record";
import { planTraceRequest } from "./trace-command";
import { TraceRecord } from "./trace-record";
import { TunnelRecord } from "./tunnel-record";
import { assert } from "../../shared/assert";

const PORT_FORWARD_PATH = /\/pods\/[^/]+\/portforward$/;

/** Starts a cluster's traces. Finished ones are in `cluster.traces`. */
export class RequestTracer implements Tracer {
  /** The trace of the newest `trace-request` command. */
  #lastCommand: TraceRecord | undefined;
  readonly #cluster: Cluster;
  readonly #tunnels = new WeakMap<object, TunnelRecord>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  plan(request: TraceRequest): Plan {
    return planTraceRequest(this.#cluster, request, (trace) => (this.#lastCommand = trace));
  }

  /** Advances time until the request of the newest `trace-request` command has ended. */
  finishCommand(): RequestTrace {
    const { kernel } = this.#cluster;
    const trace = this.#lastCommand;
    assert(trace !== undefined, "no request was sent");
    // The trace's deadline is a pending event, so this loop terminates.
    while (trace.result === undefined) kernel.step();
    kernel.runUntil(kernel.now);
    return trace.result;
  }

  start(client: Process, url: string): TraceRecord {
    return new TraceRecord(this.#cluster, client, { from: callerOf(client), url, origin: "terminal" });
  }

  onInput(exchange: Exchange, item: unknown): void {
    if (!isRecord(item)) return;
    const tunnel = this.#tunnels.get(item) ?? this.#openTunnel(exchange, item["data"]);
    if (tunnel === undefined) return;
    this.#tunnels.set(item, tunnel);
    tunnel.onRelay(exchange.connection);
  }

  spanOf(item: unknown): Span | undefined {
    return isRecord(item) ? this.#tunnels.get(item)?.span : undefined;
  }

  /** Follows the frame that opens a forwarded connection, in its client's trace or in a new one. */
  #openTunnel({ request, connection: { client } }: Exchange, data: unknown): TunnelRecord | undefined {
    const isForward = isRecord(request) && PORT_FORWARD_PATH.test(String(request["path"]));
    const frame = isForward && typeof data === "string" ? readForwardInput(data) : undefined;
    if (frame?.t !== "connect") return undefined;
    const { span } = client.kernel;
    if (span instanceof SpanRecord) return span.add(new TunnelRecord(span, client, frame.port));
    const url = `tcp://127.0.0.1:${frame.port}`;
    const trace = new TraceRecord(this.#cluster, client, {
      from: callerOf(client),
      url,
      origin: "port-forward",
    });
    return trace.span.add(new TunnelRecord(trace.span, client, frame.port));
  }
}
