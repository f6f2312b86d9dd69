/**
 * Bridges upgraded connections to streams in the simulation. `exec` and `attach` use a WebSocket whose messages
 * start with a channel number (v5.channel.k8s.io; client-go `tools/remotecommand/websocket.go`). `port-forward` uses
 * SPDY, inside a WebSocket or, before 1.31, directly.
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type RawData, type WebSocket } from "ws";
import { BytesReader, bytesOfText } from "../../shared/encoding/bytes-text";
import { CHANNEL, type StreamInput, type StreamOutput } from "../../shared/http/http";
import { badRequest, methodNotSupported, forbidden } from "../../kubernetes/api/requests/status";
import type { Status } from "../../kubernetes/api/types";
import type { HttpRequestSpec } from "../../cluster/commands";
import type { WorkstationResponse } from "../../cluster/machines/workstation";
import type { Backend } from "./backend";
import { Tunnel } from "./forward/tunnel";
import type { Guard } from "./guard";
import { headersFor } from "./handler";
import { OpenSockets } from "./open-sockets";
import { rejectUpgrade, rejectUpgradeWith } from "./reject-upgrade";

/** Supported protocols, preferred first. v5 only adds closing a channel. */
const PROTOCOLS = ["v5.channel.k8s.io", "v4.channel.k8s.io"] as const;
/** The port-forward protocol, and its name when tunnelled over WebSocket. */
const PORT_FORWARD_PROTOCOL = "portforward.k8s.io";
const TUNNELLED = `SPDY/3.1+${PORT_FORWARD_PROTOCOL}`;
const MAX_MESSAGE_BYTES = 1024 * 1024;
/** Maximum bytes buffered for a client that is not reading. */
const MAX_BACKLOG_BYTES = 8 * 1024 * 1024;
/** Size of the rejection cache. */
const MAX_REJECTIONS = 16;
/** WebSocket close codes for normal closure and internal error. */
const NORMAL = 1000;
const BROKEN = 1011;

export class UpgradeHandler {
  readonly #backend: Backend;
  readonly #guard: () => Guard;
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
    handleProtocols: (offered) => [...PROTOCOLS, TUNNELLED].find((p) => offered.has(p)) ?? false,
  });
  readonly #open = new OpenSockets();
  /** Recent rejections by path. A rejected client immediately retries over SPDY. */
  readonly #rejections = new Map<string, WorkstationResponse>();

  constructor(backend: Backend, guard: () => Guard) {
    this.#backend = backend;
    this.#guard = guard;
  }

  /** Closes all connections. */
  close(): void {
    this.#open.close();
  }

  /** Takes over a connection that requests an upgrade. */
  begin(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    this.#open.add(socket);
    const headers = new Headers(Object.entries(request.headers).map(([k, v]) => [k, String(v)]));
    const path = this.#guard().admit(request.method ?? "", request.url ?? "/", headers);
    if (!path.ok) {
      rejectUpgrade(socket, path.error);
      return;
    }
    if (request.method === "HEAD") {
      rejectUpgrade(socket, methodNotSupported({ group: "", resource: "" }, "head"));
      return;
    }
    const of = /^([^?]*\/pods\/([^/?]+))\/(exec|attach|portforward)(?:\?|$)/.exec(path.value);
    if (of === null) {
      rejectUpgrade(socket, badRequest("this endpoint does not support protocol upgrades"));
      return;
    }
    const [, podPath = "", pod = "", verb = ""] = of;
    const spec = { method: request.method as HttpRequestSpec["method"], path: path.value };
    const earlier = isWebSocket(headers) ? undefined : this.#rejections.get(path.value);
    if (earlier !== undefined) {
      this.#rejections.delete(path.value);
      rejectUpgradeWith(socket, earlier);
      return;
    }
    const why = upgradeError(verb, pod, headers);
    const passed = headersFor(headers);
    if (why === undefined) this.#connect(request, { ...spec, headers: passed }, socket, head);
    else this.#refuseUnlessMissing({ method: "GET", path: podPath, headers: passed }, socket, why);
  }

  /** A missing pod takes precedence over protocol errors, as in a real server. */
  #refuseUnlessMissing(pod: HttpRequestSpec, socket: Duplex, why: Status): void {
    const call = this.#backend.stream(pod, {
      onResponse(response) {
        if (response.status === 200) rejectUpgrade(socket, why);
        else rejectUpgradeWith(socket, response);
      },
      onItem() {},
      onEnd() {},
    });
    socket.once("close", () => call.cancel());
  }

  #remember(path: string, rejection: WorkstationResponse): void {
    this.#rejections.set(path, rejection);
    for (const oldest of this.#rejections.keys()) {
      if (this.#rejections.size <= MAX_REJECTIONS) return;
      this.#rejections.delete(oldest);
    }
  }

  #connect(request: IncomingMessage, spec: HttpRequestSpec, socket: Duplex, head: Buffer): void {
    let client: Client | undefined;
    const isTunnel = /\/portforward(?:\?|$)/.test(spec.path);
    // Buffers output that arrives with the response, before the WebSocket is open.
    const early: StreamOutput[] = [];
    let ended: string | undefined;
    const call = this.#backend.stream(
      { ...spec, headers: { ...spec.headers, upgrade: "websocket" } },
      {
        onResponse: (response, more) => {
          if (!more) {
            this.#remember(spec.path, response);
            rejectUpgradeWith(socket, response);
            return;
          }
          const begin = (opened: Client): void => {
            client = opened;
            for (const output of early) client.hear(output);
            if (ended !== undefined) client.end(ended);
          };
          const send = (input: StreamInput): void => call.send?.(input);
          if (isTunnel && request.headers.upgrade?.toLowerCase() !== "websocket")
            begin(spdyClient(socket, head, send));
          else
            this.#server.handleUpgrade(request, socket, head, (opened) =>
              begin(isTunnel ? tunnelledClient(opened, send) : channelClient(opened, send)),
            );
        },
        onItem(item) {
          if (client === undefined) early.push(item as StreamOutput);
          else client.hear(item as StreamOutput);
        },
        onEnd(error) {
          ended = error;
          client?.end(error);
        },
      },
    );
    socket.once("close", () => call.cancel());
  }
}

function isWebSocket(headers: Headers): boolean {
  return (headers.get("upgrade") ?? "").toLowerCase() === "websocket";
}

/** Returns the error for an unsupported protocol, independent of the API server. */
function upgradeError(verb: string, pod: string, headers: Headers): Status | undefined {
  const of = { group: "", resource: "pods" };
  if (verb === "portforward" && headers.get("upgrade")?.toUpperCase() === "SPDY/3.1") return undefined;
  if (!isWebSocket(headers)) {
    return forbidden(of, pod, `${verb} is served over WebSocket only, which requires kubectl 1.30 or later`);
  }
  const offered = (headers.get("sec-websocket-protocol") ?? "").split(",").map((p) => p.trim());
  const supported = verb === "portforward" ? [TUNNELLED] : PROTOCOLS;
  if (supported.some((p) => offered.includes(p))) return undefined;
  return badRequest(
    `unable to negotiate protocol: client supports [${offered.join(" ")}], server accepts [${supported.join(" ")}]`,
  );
}

/** The client end of a stream, independent of its protocol. */
interface Client {
  hear(output: StreamOutput): void;
  end(error: string): void;
}

type Send = (input: StreamInput) => void;

function channelClient(client: WebSocket, send: Send): Client {
  const reader = new BytesReader();
  client.on("message", (data: RawData) => {
    const input = inputOf(data as Buffer, reader);
    const left = input?.channel === CHANNEL.close ? reader.end() : "";
    if (left !== "") send({ channel: CHANNEL.stdin, data: left });
    if (input !== undefined) send(input);
  });
  // An invalid frame ends the connection.
  client.on("error", () => client.terminate());
  return {
    hear({ channel, data }) {
      sendBytes(client, Buffer.concat([Buffer.of(channel), bytesOfText(data)]));
    },
    end: (error) => end(client, error),
  };
}

/** SPDY tunnelled over WebSocket messages. */
function tunnelledClient(client: WebSocket, send: Send): Client {
  const tunnel = new Tunnel((bytes) => sendBytes(client, bytes), send);
  client.on("message", (data: RawData) => {
    if (!tryReceive(tunnel, data as Buffer)) client.close(BROKEN);
  });
  client.on("error", () => client.terminate());
  client.on("close", () => tunnel.close());
  return {
    hear: (output) => tunnel.onPodOutput(output),
    end(error) {
      tunnel.close();
      end(client, error);
    },
  };
}

/** SPDY on the connection itself. */
function spdyClient(socket: Duplex, head: Buffer, send: Send): Client {
  const lines = ["HTTP/1.1 101 Switching Protocols", "connection: Upgrade", "upgrade: SPDY/3.1"];
  socket.write([...lines, `x-stream-protocol-version: ${PORT_FORWARD_PROTOCOL}`, "", ""].join("\r\n"));
  const tunnel = new Tunnel((bytes) => {
    if (socket.destroyed) return;
    socket.write(bytes);
    if (socket.writableLength > MAX_BACKLOG_BYTES) socket.destroy();
  }, send);
  const take = (data: Buffer): void => {
    if (!tryReceive(tunnel, data)) socket.destroy();
  };
  if (head.length > 0) take(head);
  socket.on("data", take);
  socket.on("close", () => tunnel.close());
  return {
    hear: (output) => tunnel.onPodOutput(output),
    end() {
      tunnel.close();
      socket.end();
    },
  };
}

function tryReceive(tunnel: Tunnel, data: Buffer): boolean {
  try {
    tunnel.receive(data);
    return true;
  } catch {
    return false;
  }
}

function inputOf(data: Buffer, reader: BytesReader): StreamInput | undefined {
  switch (data[0]) {
    case CHANNEL.stdin:
      return { channel: CHANNEL.stdin, data: reader.read(data.subarray(1)) };
    case CHANNEL.resize:
      return { channel: CHANNEL.resize, data: data.toString("utf8", 1) };
    case CHANNEL.close:
      return { channel: CHANNEL.close, data: String(data[1] ?? CHANNEL.stdin) };
    default:
      return undefined;
  }
}

function sendBytes(client: WebSocket, bytes: Buffer): void {
  client.send(bytes);
  if (client.bufferedAmount > MAX_BACKLOG_BYTES) client.terminate();
}

function end(client: WebSocket, error: string): void {
  if (error === "") client.close(NORMAL);
  else client.close(BROKEN, shortReason(error));
}

/** Truncates text to fit a WebSocket close frame (RFC 6455: 125 bytes, two of them for the code). */
function shortReason(text: string): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(123));
  return text.slice(0, read);
}
