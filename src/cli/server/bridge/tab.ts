import type { WebSocket } from "ws";
import type { StreamInput, StreamOutput } from "../../../shared/http/http";
import type { HttpRequestSpec } from "../../../cluster/commands";
import type { StreamSink } from "../../../cluster/machines/workstation";
import {
  decodeFromTab,
  type FromTab,
  type PayloadForm,
  type ToTab,
} from "../../../app/worker/protocol/bridge";
import type { Call } from "../backend";

/** Maximum bytes buffered for a tab that is not reading. */
const MAX_BACKLOG_BYTES = 16 * 1024 * 1024;
/** Maximum in-flight requests per tab, including watches. */
const MAX_CALLS = 1000;
/** WebSocket close code for unsupported data. */
const UNSUPPORTED = 1003;

interface PendingCall {
  readonly sink: StreamSink;
  /** True for `exec`, whose items are parsed rather than passed through. */
  readonly talks: boolean;
  answered: boolean;
}

/** A tab that runs a cluster, and its in-flight requests. */
export class Tab {
  readonly #socket: WebSocket;
  readonly #calls = new Map<number, PendingCall>();
  #count = 0;
  /** The cluster time of the tab's latest message, in virtual microseconds. */
  time = 0;

  /** @param onFocus called when the tab gains focus */
  constructor(socket: WebSocket, onFocus: () => void) {
    this.#socket = socket;
    socket.on("message", (data: Buffer) => {
      const decoded = decodeFromTab(data.toString("utf8"));
      if (decoded?.message.t === "focus") onFocus();
      else if (decoded === undefined || !this.#handleMessage(decoded.message, decoded.payload)) {
        socket.close(UNSUPPORTED);
      }
    });
    socket.on("close", () => this.#end());
    socket.on("error", () => socket.terminate());
  }

  /** @returns an error message if the tab cannot accept the request */
  open(request: HttpRequestSpec, sink: StreamSink): Call | string {
    if (this.#calls.size >= MAX_CALLS) return "the tab has too many requests in flight";
    if (this.#socket.bufferedAmount > MAX_BACKLOG_BYTES) return "the tab is reading requests too slowly";
    const id = ++this.#count;
    this.#calls.set(id, { sink, talks: request.headers?.["upgrade"] !== undefined, answered: false });
    this.#send({ t: "open", id, request });
    return {
      cancel: () => {
        if (this.#calls.delete(id)) this.#send({ t: "cancel", id });
      },
      send: (input: StreamInput) => {
        if (this.#calls.has(id)) this.#send({ t: "input", id, input });
      },
    };
  }

  /** Proves the server's identity to the tab. */
  greet(proof: string): void {
    this.#send({ t: "hello", proof });
  }

  /** Notifies the tab whether requests are routed to it. */
  setActive(active: boolean): void {
    this.#send({ t: "active", active });
  }

  #send(message: ToTab): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    this.#socket.send(JSON.stringify(message));
    if (this.#socket.bufferedAmount > 2 * MAX_BACKLOG_BYTES) this.#socket.terminate();
  }

  /** @returns whether the message is valid */
  #handleMessage(message: Exclude<FromTab, { t: "focus" }>, payload: string): boolean {
    const call = this.#calls.get(message.id);
    // The client may have cancelled while this was in transit.
    if (call === undefined) return true;
    if (message.t !== "end") this.time = message.time;
    switch (message.t) {
      case "answer": {
        const { status, headers, error, more, form } = message;
        if (more) call.answered = true;
        else this.#calls.delete(message.id);
        const type = form === "json" ? { "content-type": "application/json" } : {};
        const body = bodyOf(form, payload);
        call.sink.onResponse({ status, headers: { ...type, ...headers }, body, error }, more);
        return true;
      }
      case "item": {
        const item = call.talks ? parseOutput(payload) : itemOf(message.form, payload);
        if (item === undefined) return false;
        call.sink.onItem(item);
        return true;
      }
      case "end":
        this.#calls.delete(message.id);
        call.sink.onEnd(message.error);
        return true;
    }
  }

  /** Ends all in-flight requests as if the server had shut down. */
  #end(): void {
    for (const { sink, answered } of this.#calls.values()) {
      const error = "the tab with the cluster was closed";
      if (answered) sink.onEnd("");
      else sink.onResponse({ status: 0, headers: {}, body: undefined, error }, false);
    }
    this.#calls.clear();
  }
}

function itemOf(form: PayloadForm, payload: string): unknown {
  return form === "json" ? `${payload}\n` : bodyOf(form, payload);
}

/** Parses an exec output frame. Returns undefined if it is invalid. */
function parseOutput(payload: string): StreamOutput | undefined {
  try {
    const { channel, data } = (JSON.parse(payload) ?? {}) as { channel?: unknown; data?: unknown };
    const known = Number.isInteger(channel) && typeof data === "string";
    return known ? ({ channel, data } as StreamOutput) : undefined;
  } catch {
    return undefined;
  }
}

/** JSON is passed through unparsed. */
function bodyOf(form: PayloadForm, payload: string): unknown {
  if (form === "none") return undefined;
  return form === "bytes" ? new Uint8Array(Buffer.from(payload, "base64")) : payload;
}
