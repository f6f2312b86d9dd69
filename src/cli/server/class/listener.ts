/** The class's HTTP server. All resources are bounded, so a few clients cannot starve the rest. */
import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { toNodeHandler } from "srvx/node";
import { PipelineQueue } from "../pipeline-queue";
import { ConnectionLimiter } from "./limits";

/** A browser opens up to six connections while loading the page. */
const MAX_CONNECTIONS = 2400;
const MAX_PER_ADDRESS = 800;

/** @param isProxied whether all clients connect through one proxy or tunnel */
export function createListener(
  handle: (request: Request) => Promise<Response>,
  onUpgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void,
  isProxied: boolean,
): Server {
  const safely = (request: Request): Promise<Response> =>
    handle(request).catch((error: unknown) => {
      if (!request.signal.aborted) console.error(error);
      return new Response("internal server error\n", { status: 500 });
    });
  // The declared type also covers HTTP/2 requests.
  const turns = new PipelineQueue(toNodeHandler(safely) as RequestListener);
  const server = createServer(
    {
      maxHeaderSize: 16 * 1024,
      headersTimeout: 10_000,
      requestTimeout: 20_000,
      keepAliveTimeout: 10_000,
      connectionsCheckingInterval: 5000,
    },
    turns.enqueue,
  );
  const limiter = new ConnectionLimiter(MAX_CONNECTIONS, isProxied ? MAX_CONNECTIONS : MAX_PER_ADDRESS);
  server.on("connection", (socket: Socket) => {
    const release = limiter.take(socket.remoteAddress ?? "");
    if (release === undefined) socket.destroy();
    else socket.once("close", release);
  });
  server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // Without a listener, a socket error would crash the server.
    socket.on("error", () => socket.destroy());
    if (turns.hasPendingResponse(socket)) socket.destroy();
    else onUpgrade(request, socket, head);
  });
  return server;
}
