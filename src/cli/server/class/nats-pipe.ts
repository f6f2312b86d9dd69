/**
 * Proxies pages' WebSockets to the class's NATS server unchanged. The page's CSP allows only its own server, and
 * NATS need be reachable only from this one.
 */
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import type { Duplex } from "node:stream";
import { serviceUnavailable } from "../../../kubernetes/api/requests/status";
import { OpenSockets } from "../open-sockets";
import { rejectUpgrade } from "../reject-upgrade";
import { RateLimiter } from "./limits";

/** All other headers stay with this server. */
const FORWARDED_HEADERS = ["sec-websocket-key", "sec-websocket-version", "sec-websocket-extensions"] as const;
const TIMEOUT_MS = 10_000;

/** A student device's burst and rate per second, in bytes. Joining takes 2 KB, a quiz answer 200 bytes. */
export const studentByteLimiter = (): RateLimiter => new RateLimiter(64 * 1024, 4 * 1024);

export class NatsPipe {
  readonly #server: URL;
  readonly #open = new OpenSockets();

  /** @param server the NATS server's WebSocket URL */
  constructor(server: string) {
    this.#server = new URL(server);
  }

  close(): void {
    this.#open.close();
  }

  proxy(request: IncomingMessage, socket: Duplex, head: Buffer, limiter?: RateLimiter): void {
    const server = this.#server;
    this.#open.add(socket);
    const headers: Record<string, string> = { connection: "Upgrade", upgrade: "websocket" };
    for (const name of FORWARDED_HEADERS) headers[name] = request.headers[name] ?? "";
    const isSecure = server.protocol === "wss:";
    const upstreamRequest = (isSecure ? httpsRequest : httpRequest)({
      host: server.hostname.replace(/^\[|\]$/g, ""),
      port: server.port || (isSecure ? 443 : 80),
      path: server.pathname + server.search,
      headers,
      timeout: TIMEOUT_MS,
      agent: false,
    });
    let isUpgraded = false;
    upstreamRequest.on("error", () => {
      if (!isUpgraded)
        rejectUpgrade(socket, serviceUnavailable("the NATS server of this class does not respond"));
    });
    upstreamRequest.on("timeout", () => upstreamRequest.destroy(new Error("timeout")));
    upstreamRequest.on("response", () => upstreamRequest.destroy(new Error("no WebSocket")));
    upstreamRequest.on("upgrade", (response, upstream, upstreamHead) => {
      isUpgraded = true;
      upstream.setTimeout(0);
      upstream.on("error", () => upstream.destroy());
      upstream.on("close", () => socket.destroy());
      socket.on("close", () => upstream.destroy());
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${linesOf(response)}\r\n\r\n`);
      socket.write(upstreamHead);
      upstream.write(head);
      if (limiter)
        socket.on("data", (chunk: Buffer) => void (limiter.take(chunk.length) || socket.destroy()));
      socket.pipe(upstream);
      upstream.pipe(socket);
    });
    socket.on("close", () => upstreamRequest.destroy());
    upstreamRequest.end();
  }
}

function linesOf({ rawHeaders }: IncomingMessage): string {
  const lines: string[] = [];
  for (let i = 0; i < rawHeaders.length; i += 2) lines.push(`${rawHeaders[i]}: ${rawHeaders[i + 1]}`);
  return lines.join("\r\n");
}
