/** Converts a simulated response to a web-standard Response. */
import { bytesOfText } from "../shared/bytes-text";
import { serviceUnavailable } from "../sim/api/requests/status";
import type { Status } from "../sim/api/types";
import type { HttpRequestSpec } from "../sim/cluster/commands";
import type { Answer } from "../sim/cluster/workstation";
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
export function passOn(
  backend: Backend,
  request: HttpRequestSpec,
  signal: AbortSignal,
  time: RequestTime,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    let items: Items | undefined;
    let tell = teller(time, {});
    const hangUp = (): void => call.cancel();
    const respond = (answer: Answer, more: boolean): Response => {
      if (answer.status === 0) return unanswered(request.path, answer.error);
      tell = teller(time, answer);
      if (!more) return wholeAnswer(answer, tell);
      items = new Items(hangUp);
      if (time.seconds !== undefined) items.endAfter(time.seconds);
      const headers = { "content-type": "application/json", ...inBytes(answer.headers) };
      return new Response(items.stream, { status: answer.status, headers });
    };
    const call = backend.stream(request, {
      onResponse(answer, more) {
        const instead = time.instead(answer.status, answer.body);
        if (instead !== undefined) {
          // Defer until the simulation has finished its current step.
          const again = async (): Promise<Response> =>
            passOn(backend, { ...request, path: instead }, signal, time);
          resolve(Promise.resolve().then(again));
          return;
        }
        try {
          resolve(respond(answer, more));
        } catch (error) {
          // A response that HTTP cannot represent fails only this request, not the cluster.
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      },
      onItem: (item) => items?.push(tell(item)),
      onEnd: (error) => items?.end(error),
    });
    if (signal.aborted) hangUp();
    else signal.addEventListener("abort", hangUp, { once: true });
  });
}

/**
 * Reports that the backend did not respond. Clients print a Status message, except during discovery (client-go
 * `discovery_client.go` uses the raw body), so those paths get a plain-text 502.
 */
function unanswered(path: string, error: string): Response {
  if (!/^\/apis?(?:\?|$)/.test(path)) return refusal(serviceUnavailable(error));
  return new Response(error, { status: 502, headers: { "content-type": "text/plain; charset=utf-8" } });
}

/** Encodes a body or stream item: bytes unchanged, strings as text, anything else as a line of JSON. */
type Tell = (said: unknown) => Uint8Array<ArrayBuffer>;

function teller(time: RequestTime, { body, headers }: Partial<Answer>): Tell {
  const type = headers?.["content-type"] ?? (typeof body === "string" ? "text/plain" : "application/json");
  const isText = type.startsWith("text/");
  return (said) => {
    if (said instanceof Uint8Array) return said as Uint8Array<ArrayBuffer>;
    return bytesOfText(isText && typeof said === "string" ? time.logToClient(said) : time.toClient(said));
  };
}

class Items {
  readonly stream: ReadableStream<Uint8Array>;
  readonly #hangUp: () => void;
  #controller: ReadableStreamDefaultController<Uint8Array> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(hangUp: () => void) {
    this.#hangUp = hangUp;
    this.stream = new ReadableStream<Uint8Array>(
      {
        start: (controller) => {
          this.#controller = controller;
          // An empty chunk flushes the headers, which clients await before reading the first event.
          controller.enqueue(new Uint8Array());
        },
        cancel: () => {
          this.#close();
          hangUp();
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
    this.#hangUp();
  }

  endAfter(seconds: number): void {
    this.#timer = setTimeout(() => {
      this.end("");
      this.#hangUp();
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

function wholeAnswer({ status, headers, body }: Answer, tell: Tell): Response {
  const bytes = body === undefined ? encoder.encode("") : tell(body);
  // Omit Content-Type: clients would apply it to their cached document.
  if (NO_BODY.has(status)) return new Response(null, { status, headers: inBytes(headers) });
  return new Response(bytes, {
    status,
    headers: {
      "content-type": typeof body === "string" ? "text/plain; charset=utf-8" : "application/json",
      ...inBytes(headers),
      "content-length": String(bytes.byteLength),
    },
  });
}

/** Encodes header values as UTF-8 bytes, as Go servers do (e.g. `Warning`). Node expects one character per byte. */
export function inBytes(headers: Answer["headers"]): Record<string, string> {
  const texts = Object.entries(headers).map(([name, value]): [string, string] => [
    name,
    Buffer.from(value, "utf8").toString("latin1"),
  ]);
  return Object.fromEntries(texts);
}

/** An error response from the HTTP server itself, not from the cluster. */
export function refusal(status: Status): Response {
  const answer = wholeAnswer({ status: status.code ?? 500, headers: {}, body: status, error: "" }, (said) =>
    encoder.encode(`${JSON.stringify(said)}\n`),
  );
  // An unread remainder of the request would be parsed as the next request.
  answer.headers.set("connection", "close");
  return answer;
}
