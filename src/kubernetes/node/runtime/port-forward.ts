/**
 * Port forwarding (containerd `internal/cri/server/sandbox_portforward_linux.go`). Connections originate from
 * `localhost` in the pod's network namespace.
 */
import { CHANNEL, type StreamInput, type StreamOutput } from "../../../shared/http/http";
import { readForwardInput, type ForwardInput, type ForwardOutput } from "../../api/objects/forwarding";
import {
  STREAM_END,
  type Connection,
  type Exchange,
  type TransportError,
} from "../../../machine/kernel/connection";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { shimsOf } from "./shims";
import { withSpan } from "../../../machine/kernel/tracing";

const LOCALHOST = "127.0.0.1";

interface Forwarded {
  readonly port: number;
  readonly connection: Connection;
  readonly calls: Map<number, Exchange>;
}

/** Forwards connections until the client disconnects. */
export function* forwardPorts(runtime: Process, exchange: Exchange, sandboxId: string): Task {
  exchange.begin({ ok: true, value: null });
  const { kernel } = runtime;
  const ports = new PodPorts(runtime, exchange, sandboxId);
  for (;;) {
    const item = yield* exchange.input.receive();
    if (item === STREAM_END) break;
    const { channel, data } = item as StreamInput;
    const frame = channel === CHANNEL.stdin ? readForwardInput(data) : undefined;
    if (frame !== undefined) withSpan(kernel, kernel.tracer?.().spanOf(item), () => ports.handleInput(frame));
  }
  ports.close();
}

class PodPorts {
  readonly #runtime: Process;
  readonly #exchange: Exchange;
  readonly #sandboxId: string;
  readonly #open = new Map<number, Forwarded>();

  constructor(runtime: Process, exchange: Exchange, sandboxId: string) {
    this.#runtime = runtime;
    this.#exchange = exchange;
    this.#sandboxId = sandboxId;
  }

  handleInput(frame: ForwardInput): void {
    const { id } = frame;
    const known = this.#open.get(id);
    if (frame.t === "connect") {
      if (known === undefined) this.#runtime.spawn("port-forward", this.#connect(id, frame.port));
    } else if (known === undefined) return;
    else if (frame.t === "close") this.#drop(id);
    else if (frame.t === "ask") {
      if (!known.calls.has(frame.call))
        this.#runtime.spawn("port-forward", this.#forwardRequest(id, known, frame.call, frame.request));
    } else {
      const call = known.calls.get(frame.call);
      if (frame.t === "cancel") call?.cancel();
      else if (call?.streaming === true) call.send(frame.item);
    }
  }

  close(): void {
    for (const id of this.#open.keys()) this.#drop(id);
  }

  *#connect(id: number, port: number): Task {
    const sandbox = shimsOf(this.#runtime.host).sandboxes.get(this.#sandboxId);
    if (sandbox === undefined) {
      this.#fail(id, port, `network namespace for sandbox "${this.#sandboxId}" is closed`);
      return;
    }
    const connection = this.#runtime.connect(LOCALHOST, port, { source: sandbox.ip });
    this.#open.set(id, { port, connection, calls: new Map() });
    const error = yield* connection.open();
    // The client may have disconnected in the meantime.
    if (!this.#open.has(id)) return;
    if (error === undefined) {
      const { certificate } = connection;
      this.#send({ t: "connected", id, ...(certificate === undefined ? {} : { certificate }) });
      return;
    }
    const how = error === "refused" ? "refused" : "timed out";
    const refused = `IPv4: dial tcp4 ${LOCALHOST}:${port}: connect: connection ${how}`;
    const inside = `failed to connect to localhost:${port} inside namespace "${this.#sandboxId}"`;
    this.#fail(
      id,
      port,
      this.#namespaced(`${inside}, ${refused} IPv6 dial tcp6: address localhost: no suitable address found `),
    );
  }

  *#forwardRequest(id: number, { connection, port, calls }: Forwarded, call: number, request: unknown): Task {
    const forwarded = connection.start(request, { timeout: 0 });
    calls.set(call, forwarded);
    const response = yield* forwarded.response;
    if (!response.ok) {
      this.#broke(id, port, response.error);
      return;
    }
    this.#send({ t: "answer", id, call, value: response.value, more: forwarded.streaming });
    while (forwarded.streaming) {
      const item = yield* forwarded.inbox.receive();
      if (item === STREAM_END) break;
      this.#send({ t: "item", id, call, item });
    }
    calls.delete(call);
    if (!forwarded.streaming) return;
    if (forwarded.endError === undefined) this.#send({ t: "end", id, call });
    else this.#broke(id, port, forwarded.endError);
  }

  #broke(id: number, port: number, error: TransportError): void {
    // The connection was closed locally.
    if (error === "closed") return;
    this.#fail(id, port, this.#namespaced(`read tcp4 ${LOCALHOST}:${port}: read: connection reset by peer`));
  }

  /** Adds containerd's network namespace prefix to an error. */
  #namespaced(why: string): string {
    const hostNetwork = shimsOf(this.#runtime.host).sandboxes.get(this.#sandboxId)?.config.hostNetwork;
    const [, a, b, c, d, e] = /^(.{8})(.{4})(.{4})(.{4})(.{12})/.exec(this.#sandboxId) ?? [];
    const path = hostNetwork === true ? "host" : `/var/run/netns/cni-${[a, b, c, d, e].join("-")}`;
    return `failed to execute portforward in network namespace "${path}": ${why}`;
  }

  #fail(id: number, port: number, why: string): void {
    this.#drop(id);
    this.#send({
      t: "failed",
      id,
      error: `error forwarding port ${port} to pod ${this.#sandboxId}, uid : ${why}`,
    });
  }

  #drop(id: number): void {
    const known = this.#open.get(id);
    this.#open.delete(id);
    known?.connection.close();
  }

  #send(frame: ForwardOutput): void {
    this.#exchange.push({ channel: CHANNEL.stdout, data: JSON.stringify(frame) } satisfies StreamOutput);
  }
}
