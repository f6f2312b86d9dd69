/** Converts a simulated response to a web-standard Response. */
import { bytesOfText } from "../../shared/encoding/bytes-text";
import { serviceUnavailable } from "../../kubernetes/api/requests/status";
import type { Status } from "../../kubernetes/api/types";
import type { HttpRequestSpec } from "../../cluster/commands";
import type { WorkstationResponse } from "../../cluster/machines/workstation";
import type { Backend } from "./backend";
import type { RequestTime } from "./request-time";

/** A watch client that falls this far behind is disconnected. */
const MAX_BACKLOG_BYTES = 8 * 1024 * 1024;
/** A simulated server cannot honour backpressure, so this only sizes the queue. */
const HIGH_WATER_BYTES = 64 * 1024;

/** Status codes that never have a body. */
const NO_BODY = new Set([204, 304]);

const encoder = new TextEncoder();

/**
 * @param signal aborts if the client disconnects before the response
 * @param time converts cluster timestamps for this request's client
 */
export function forwardRequest(
  backend: Backend,
  request: HttpRequestSpec,
  signal: AbortSignal,
  time: RequestTime,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    let items: StreamingBody | undefined;
    let encode = bodyEncoder(time, {});
    const cancelCall = (): void => call.cancel();
    const respond = (response: WorkstationResponse, more: boolean): Response => {
      if (response.status === 0) return unavailableResponse(request.path, response.error);
      encode = bodyEncoder(time, response);
      if (!more) return bufferedResponse(response, encode);
      items = new StreamingBody(cancelCall);
      if (time.timeoutSeconds !== undefined) items.endAfter(time.timeoutSeconds);
      const headers = { "content-type": "application/json", ...toLatin1Headers(response.headers) };
      return new Response(items.stream, { status: response.status, headers });
    };
    const call = backend.stream(request, {
      onResponse(response, more) {
        const retryPath = time.retryPath(response.status, response.body);
        if (retryPath !== undefined) {
          // Defer until the simulation has finished its current step.
          const retry = async (): Promise<Response> =>
            forwardRequest(backend, { ...request, path: retryPath }, signal, time);
          resolve(Promise.resolve().then(retry));
          return;
        }
        try {
          resolve(respond(response, more));
        } catch (error) {
          // A response that HTTP cannot represent fails only this request, not the cluster.
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      },
      onItem: (item) => items?.push(encode(item)),
      onEnd: (error) => items?.end(error),
    });
    if (signal.aborted) cancelCall();
    else signal.addEventListener("abort", cancelCall, { once: true });
  });
}

/**
 * Reports that the backend did not respond. Clients print a Status message, except during discovery (client-go
 * `discovery_client.go` uses the raw body), so those paths get a plain-text 502.
 */
function unavailableResponse(path: string, error: string): Response {
  if (!/^\/apis?(?:\?|$)/.test(path)) return errorResponse(serviceUnavailable(error));
  return new Response(error, { status: 502, headers: { "content-type": "text/plain; charset=utf-8" } });
}

/** Encodes a body or stream item: bytes unchanged, strings as text, anything else as a line of JSON. */
type BodyEncoder = (payload: unknown) => Uint8Array<ArrayBuffer>;

function bodyEncoder(time: RequestTime, { body, headers }: Partial<WorkstationResponse>): BodyEncoder {
  const type = headers?.["content-type"] ?? (typeof body === "string" ? "text/plain" : "application/json");
  const isText = type.startsWith("text/");
  return (payload) => {
    if (payload instanceof Uint8Array) return payload as Uint8Array<ArrayBuffer>;
    return bytesOfText(
      isText && typeof payload === "string" ? time.logToClient(payload) : time.toClient(payload),
    );
  };
}

class StreamingBody {
  readonly stream: ReadableStream<Uint8Array>;
  readonly #cancelCall: () => void;
  #controller: ReadableStreamDefaultController<Uint8Array> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(cancelCall: () => void) {
    this.#cancelCall = cancelCall;
    this.stream = new ReadableStream<Uint8Array>(
      {
        start: (controller) => {
          this.#controller = controller;
          // An empty chunk flushes the headers, which clients await before reading the first event.
          controller.enqueue(new Uint8Array());
        },
        cancel: () => {
          this.#close();
          cancelCall();
        },
      },
      { highWaterMark: HIGH_WATER_BYTES, size: (chunk) => chunk.byteLength },
    );
  }

  push(bytes: Uint8Array): void {
    const controller = this.#controller;
    if (controller === undefined) return;
    controller.enqueue(bytes);
    if (HIGH_WATER_BYTES - (controller.desiredSize ?? 0) <= MAX_BACKLOG_BYTES) return;
    this.end("the client reads too slowly");
    this.#cancelCall();
  }

  endAfter(seconds: number): void {
    this.#timer = setTimeout(() => {
      this.end("");
      this.#cancelCall();
    }, seconds * 1000);
  }

  /** A broken stream must not look like a clean end. */
  end(error: string): void {
    if (error === "") this.#controller?.close();
    else this.#controller?.error(new Error(error));
    this.#close();
  }

  #close(): void {
    clearTimeout(this.#timer);
    this.#controller = undefined;
  }
}

function bufferedResponse({ status, headers, body }: WorkstationResponse, encode: BodyEncoder): Response {
  const bytes = body === undefined ? encoder.encode("") : encode(body);
  // Omit Content-Type: clients would apply it to their cached document.
  if (NO_BODY.has(status)) return new Response(null, { status, headers: toLatin1Headers(headers) });
  return new Response(bytes, {
    status,
    headers: {
      "content-type": typeof body === "string" ? "text/plain; charset=utf-8" : "application/json",
      ...toLatin1Headers(headers),
      "content-length": String(bytes.byteLength),
    },
  });
}

/** Encodes header values as UTF-8 bytes, as Go servers do (e.g. `Warning`). Node expects one character per byte. */
export function toLatin1Headers(headers: WorkstationResponse["headers"]): Record<string, string> {
  const texts = Object.entries(headers).map(([name, value]): [string, string] => [
    name,
    Buffer.from(value, "utf8").toString("latin1"),
  ]);
  return Object.fromEntries(texts);
}

/** An error response from the HTTP server itself, not from the cluster. */
export function errorResponse(status: Status): Response {
  const response = bufferedResponse(
    { status: status.code ?? 500, headers: {}, body: status, error: "" },
    (payload) => encoder.encode(`${JSON.stringify(payload)}\n`),
  );
  // An unread remainder of the request would be parsed as the next request.
  response.headers.set("connection", "close");
  return response;
}
