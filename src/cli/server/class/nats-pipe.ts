/**
 * Proxies pages' WebSockets to the class's NATS server. The page's CSP allows only its own server, NATS need be
 * reachable only from this one, and no page learns a NATS password.
 */
import type { IncomingMessage } from "node:http";
import { pipeline, type Duplex } from "node:stream";
import { createWebSocketStream, WebSocket, WebSocketServer } from "ws";
import { OpenSockets } from "../open-sockets";
import { RateLimiter } from "./limits";
import { filterOperations, type NatsAccess } from "./nats-filter";

const TIMEOUT_MS = 10_000;
const DEVICE_BYTES = 64 * 1024;
const TEACHER_BYTES = 16 * 1024 * 1024;
/** Joining takes 2 KB, a quiz answer 200 bytes. */
const DEVICE_BYTES_PER_SECOND = 4 * 1024;

export class NatsPipe {
  readonly #server: string;
  readonly #open = new OpenSockets();

  /** @param server the NATS server's WebSocket URL */
  constructor(server: string) {
    this.#server = server;
  }

  close(): void {
    this.#open.close();
  }

  /** The caller has checked Host, Origin and role. */
  proxy(request: IncomingMessage, socket: Duplex, head: Buffer, access: NatsAccess): void {
    this.#open.add(socket);
    const maxPayload = access.role === "teacher" ? TEACHER_BYTES : DEVICE_BYTES;
    const acceptor = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload });
    acceptor.handleUpgrade(request, socket, head, (opened) => {
      const upstream = new WebSocket(this.#server, {
        handshakeTimeout: TIMEOUT_MS,
        perMessageDeflate: false,
      });
      const [page, nats] = [createWebSocketStream(opened), createWebSocketStream(upstream)];
      const end = (): void => {
        page.destroy();
        nats.destroy();
      };
      if (access.role !== "teacher") {
        const limiter = new RateLimiter(DEVICE_BYTES, DEVICE_BYTES_PER_SECOND);
        socket.on("data", (chunk: Buffer) => limiter.take(chunk.length) || end());
      }
      socket.once("close", end);
      pipeline(
        page,
        (chunks: AsyncIterable<Buffer>) => filterOperations(chunks, access, maxPayload),
        nats,
        end,
      );
      pipeline(nats, page, end);
    });
  }
}
