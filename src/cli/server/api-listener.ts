import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import type { Duplex } from "node:stream";
import { toNodeHandler } from "srvx/node";
import { internalError } from "../../kubernetes/api/requests/status";
import { errorResponse } from "./response";
import type { Backend } from "./backend";
import { ClientTime } from "./client-time";
import { UpgradeHandler } from "./upgrade-handler";
import { Guard } from "./guard";
import { apiHandler, type Handler } from "./handler";
import { listen } from "./listen";
import { OpenSockets } from "./open-sockets";
import { enableTls, createTlsIdentity } from "./tls";
import { PipelineQueue } from "./pipeline-queue";

const MAX_CONNECTIONS = 256;
const MAX_HEADER_BYTES = 32 * 1024;

/** Handlers served in addition to the API. */
export interface ExtraRoutes {
  /** @returns undefined to leave the request to the API */
  readonly handle: (request: Request) => Promise<Response | undefined>;
  /**
   * Handles an upgrade request.
   * @returns whether it took over the connection
   */
  readonly upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => boolean;
}

/** The API's HTTP and HTTPS server. Listens on loopback only, and bounds all resource use. */
export class ApiListener {
  /** The PEM certificate that TLS clients must trust. */
  readonly certificate: string;
  readonly #token: string;
  readonly #server: Server;
  readonly #upgrades: UpgradeHandler;
  readonly #open = new OpenSockets();
  #guard: Guard;

  /** @param clock converts between client and cluster time */
  constructor(backend: Backend, token: string, extraRoutes?: ExtraRoutes, clock = new ClientTime()) {
    this.#token = token;
    this.#guard = new Guard(token, 0);
    const api = apiHandler(backend, () => this.#guard, clock);
    const handle: Handler = async (request) => (await extraRoutes?.handle(request)) ?? (await api(request));
    // The declared type also covers HTTP/2 requests.
    const turns = new PipelineQueue(toNodeHandler(withErrorHandling(handle)) as RequestListener);
    this.#server = createServer(
      {
        maxHeaderSize: MAX_HEADER_BYTES,
        headersTimeout: 10_000,
        requestTimeout: 30_000,
        // Matches upstream servers and the expectations of Go clients.
        keepAliveTimeout: 90_000,
        connectionsCheckingInterval: 5_000,
      },
      turns.enqueue,
    );
    this.#server.maxConnections = MAX_CONNECTIONS;
    const identity = createTlsIdentity();
    this.certificate = identity.cert;
    enableTls(this.#server, identity, (socket) => this.#open.add(socket));
    this.#upgrades = new UpgradeHandler(backend, () => this.#guard);
    this.#server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      // Without a listener, a socket error would crash the server.
      socket.on("error", () => socket.destroy());
      // A pending HTTP response could not be sent after the upgrade.
      if (turns.hasPendingResponse(socket)) socket.destroy();
      else if (extraRoutes?.upgrade(request, socket, head) !== true) {
        this.#upgrades.begin(request, socket, head);
      }
    });
  }

  /**
   * Listens on loopback. Rejects if the port is in use.
   * @returns the actual port
   */
  async open(port: number): Promise<number> {
    const actual = await listen(this.#server, port, "127.0.0.1");
    this.#guard = new Guard(this.#token, actual);
    return actual;
  }

  /** Stops listening and closes all connections. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#upgrades.close();
    this.#open.close();
    await closed;
  }
}

/** Turns handler failures (a disconnected client or a bug) into a generic 500 that leaks no details. */
function withErrorHandling(handle: Handler): Handler {
  return (request) =>
    handle(request).catch((error: unknown) => {
      if (!request.signal.aborted) console.error(error);
      return errorResponse(internalError("internal server error"));
    });
}
