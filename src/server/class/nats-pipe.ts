/**
 * Proxies pages' WebSockets to the class's NATS server unchanged. The page's CSP allows only its own server, and
 * NATS need be reachable only from this one.
 */
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import type { Duplex } from "node:stream";
import { serviceUnavailable } from "../../sim/api/requests/status";
import { OpenSockets } from "../open-sockets";
import { refuse } from "../refuse";
import { Allowance } from "./limits";

/** All other headers stay with this server. */
const PASSED_ON = ["sec-websocket-key", "sec-websocket-version", "sec-websocket-extensions"] as const;
const PATIENCE_MS = 10_000;

/** A student device's burst and rate per second, in bytes. Joining takes 2 KB, a quiz answer 200 bytes. */
export const allowanceOfStudent = (): Allowance => new Allowance(64 * 1024, 4 * 1024);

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

  lead(request: IncomingMessage, socket: Duplex, head: Buffer, allowance?: Allowance): void {
    const server = this.#server;
    this.#open.add(socket);
    const headers: Record<string, string> = { connection: "Upgrade", upgrade: "websocket" };
    for (const name of PASSED_ON) headers[name] = request.headers[name] ?? "";
    const isSecure = server.protocol === "wss:";
    const asked = (isSecure ? httpsRequest : httpRequest)({
      host: server.hostname.replace(/^\[|\]$/g, ""),
      port: server.port || (isSecure ? 443 : 80),
      path: server.pathname + server.search,
      headers,
      timeout: PATIENCE_MS,
      agent: false,
    });
    let isLed = false;
    asked.on("error", () => {
      if (!isLed) refuse(socket, serviceUnavailable("the NATS server of this class does not answer"));
    });
    asked.on("timeout", () => asked.destroy(new Error("timeout")));
    asked.on("response", () => asked.destroy(new Error("no WebSocket")));
    asked.on("upgrade", (response, far, farHead) => {
      isLed = true;
      far.setTimeout(0);
      far.on("error", () => far.destroy());
      far.on("close", () => socket.destroy());
      socket.on("close", () => far.destroy());
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${linesOf(response)}\r\n\r\n`);
      socket.write(farHead);
      far.write(head);
      if (allowance)
        socket.on("data", (chunk: Buffer) => void (allowance.take(chunk.length) || socket.destroy()));
      socket.pipe(far);
      far.pipe(socket);
    });
    socket.on("close", () => asked.destroy());
    asked.end();
  }
}

function linesOf({ rawHeaders }: IncomingMessage): string {
  const lines: string[] = [];
  for (let i = 0; i < rawHeaders.length; i += 2) lines.push(`${rawHeaders[i]}: ${rawHeaders[i + 1]}`);
  return lines.join("\r\n");
}
