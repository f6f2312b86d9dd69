/** The class's HTTP server. All resources are bounded, so a few clients cannot starve the rest. */
import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { toNodeHandler } from "srvx/node";
import { Turns } from "../turns";
import { Places } from "./limits";

/** A browser opens up to six connections while loading the page. */
const MAX_CONNECTIONS = 2400;
const MAX_FROM_ONE = 800;

/** @param isProxied whether all clients connect through one proxy or tunnel */
export function createListener(
  handle: (request: Request) => Promise<Response>,
  onUpgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void,
  isBehind: boolean,
): Server {
  const safely = (request: Request): Promise<Response> =>
    handle(request).catch((error: unknown) => {
      if (!request.signal.aborted) console.error(error);
      return new Response("the server failed\n", { status: 500 });
    });
  // The declared type also covers HTTP/2 requests.
  const turns = new Turns(toNodeHandler(safely) as RequestListener);
  const server = createServer(
    {
      maxHeaderSize: 16 * 1024,
      headersTimeout: 10_000,
      requestTimeout: 20_000,
      keepAliveTimeout: 10_000,
      connectionsCheckingInterval: 5000,
    },
    turns.take,
  );
  const places = new Places(MAX_CONNECTIONS, isBehind ? MAX_CONNECTIONS : MAX_FROM_ONE);
  server.on("connection", (socket: Socket) => {
    const leave = places.take(socket.remoteAddress ?? "");
    if (leave === undefined) socket.destroy();
    else socket.once("close", leave);
  });
  server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    // Without a listener, a socket error would crash the server.
    socket.on("error", () => socket.destroy());
    if (turns.owed(socket)) socket.destroy();
    else onUpgrade(request, socket, head);
  });
  return server;
}
