import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocketServer, type WebSocket } from "ws";
import type { HttpRequestSpec } from "../../../cluster/commands";
import type { StreamSink } from "../../../cluster/machines/workstation";
import { BRIDGE_PATH } from "../../../app/worker/protocol/bridge";
import type { Backend, Call } from "../backend";
import { constantTimeEqual, secret } from "../guard";
import { Tab } from "./tab";

/** Large enough for a list of tens of thousands of objects. */
const MAX_MESSAGE_BYTES = 256 * 1024 * 1024;
const MAX_TABS = 16;
/** Ping interval. A tab that missed the previous ping is disconnected. */
const HEARTBEAT_MS = 20_000;

/** Relays requests to the cluster in the most recently opened or focused tab. */
export class Relay implements Backend {
  /** `token` authenticates the tab, and `proof` the server. */
  readonly token = secret();
  readonly proof = secret();
  /** Returns the page's URL, for the error shown when no tab is open. */
  readonly #address: () => string;
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
  });
  /** The last tab is the active one. */
  #tabs: readonly Tab[] = [];
  readonly #alive = new WeakSet<WebSocket>();
  readonly #heartbeat: ReturnType<typeof setInterval>;

  constructor(address: () => string) {
    this.#address = address;
    this.#heartbeat = setInterval(() => this.#ping(), HEARTBEAT_MS);
    this.#heartbeat.unref();
  }

  stream(request: HttpRequestSpec, sink: StreamSink): Call {
    const tab = this.#tabs.at(-1);
    const call = tab?.open(request, sink) ?? `no tab is open: open ${this.#address()} in a browser`;
    if (typeof call !== "string") return call;
    // Defer until the caller has its `Call`.
    queueMicrotask(() => sink.onResponse({ status: 0, headers: {}, body: undefined, error: call }, false));
    return { cancel() {} };
  }

  now(): number {
    return this.#tabs.at(-1)?.time ?? 0;
  }

  /**
   * Accepts a tab's WebSocket. The caller has checked Host and Origin.
   *
   * @returns false if the connection is rejected
   */
  admit(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    const url = new URL(request.url ?? "/", "http://127.0.0.1");
    const token = url.searchParams.get("token") ?? "";
    if (url.pathname !== `${BRIDGE_PATH}/tab` || !constantTimeEqual(token, this.token)) return false;
    if (this.#tabs.length >= MAX_TABS) return false;
    this.#server.handleUpgrade(request, socket, head, (opened) => this.#add(opened));
    return true;
  }

  close(): void {
    clearInterval(this.#heartbeat);
    for (const client of this.#server.clients) client.terminate();
  }

  #add(socket: WebSocket): void {
    this.#alive.add(socket);
    socket.on("pong", () => this.#alive.add(socket));
    const tab = new Tab(socket, () => this.#activate(tab));
    socket.on("close", () => {
      this.#tabs = this.#tabs.filter((other) => other !== tab);
      this.#tabs.at(-1)?.setActive(true);
    });
    tab.greet(this.proof);
    this.#activate(tab);
  }

  #activate(tab: Tab): void {
    const others = this.#tabs.filter((other) => other !== tab);
    others.at(-1)?.setActive(false);
    this.#tabs = [...others, tab];
    tab.setActive(true);
  }

  #ping(): void {
    for (const client of this.#server.clients) {
      if (!this.#alive.has(client)) client.terminate();
      this.#alive.delete(client);
      client.ping();
    }
  }
}
