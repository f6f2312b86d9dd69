/** The tab's end of the bridge: maintains the connection and passes its requests to the session. */
import { encodeBytes } from "../../../shared/encoding/base64";
import {
  BRIDGE_PATH,
  encodeFromTab,
  type BridgeOffer,
  type BridgeState,
  type FromTab,
  type PayloadForm,
  type ToTab,
} from "../protocol/bridge";
import type { ExternalClients } from "./clients";

/** Initial and maximum reconnect delay. */
const RETRY_MS = 500;
const RETRY_MAX_MS = 15_000;
/** The bridge is on the same machine, so a larger backlog means that it is unhealthy. */
const MAX_BACKLOG_BYTES = 256 * 1024 * 1024;

export interface BridgeHandlers {
  /** Runs `work` in the session and publishes its effects. */
  readonly act: (work: (clients: ExternalClients) => void) => void;
  readonly tell: (state: BridgeState) => void;
}

export interface Bridge {
  /** Reports that this tab has the focus. */
  focus(): void;
  /** Stores another server's offer, to use once the current server is gone. */
  accept(offer: BridgeOffer): void;
  /** Disconnects, and does not reconnect. */
  close(): void;
}

/** Connects to the bridge of the page's server, and reconnects automatically. */
export function startBridge(
  origin: string,
  first: BridgeOffer,
  { act, tell: onState }: BridgeHandlers,
): Bridge {
  let offer = first;
  /** The open or pending connection. */
  let socket: WebSocket | undefined;
  /** The server has sent the offer's proof. */
  let isVerified = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let retryDelay = RETRY_MS;

  const retry = async (): Promise<void> => {
    timer = setTimeout(connect, retryDelay);
    retryDelay = Math.min(retryDelay * 2, RETRY_MAX_MS);
    // A server that is up but rejects the tab is a different instance.
    const probe = await fetch(origin, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
    const status = probe === undefined ? "connecting" : "locked";
    if (!isVerified) onState({ status });
  };

  const connect = (): void => {
    clearTimeout(timer);
    const { token, proof, commands } = offer;
    const url = new URL(`${BRIDGE_PATH}/tab`, origin);
    url.protocol = "ws:";
    url.searchParams.set("token", token);
    const opened = new WebSocket(url);
    socket = opened;
    opened.onclose = () => {
      if (socket !== opened) return;
      if (isVerified) act((clients) => clients.cancelAll());
      isVerified = false;
      void retry();
    };
    opened.onmessage = (event: MessageEvent<string>) => {
      const message = JSON.parse(event.data) as ToTab;
      if (message.t === "hello") {
        isVerified = message.proof === proof;
        retryDelay = RETRY_MS;
      }
      if (!isVerified) opened.close();
      else if (message.t === "active") onState({ status: "connected", commands, active: message.active });
      else if (message.t !== "hello") act((clients) => handleMessage(message, clients, opened));
    };
  };

  connect();
  return {
    focus: () => {
      if (isVerified) socket?.send(encodeFromTab({ t: "focus" }));
    },
    accept(next) {
      offer = next;
      if (isVerified) return;
      const attempt = socket;
      connect();
      attempt?.close();
    },
    close() {
      clearTimeout(timer);
      const last = socket;
      socket = undefined;
      last?.close();
    },
  };
}

function handleMessage(
  message: Exclude<ToTab, { t: "active" | "hello" }>,
  clients: ExternalClients,
  socket: WebSocket,
): void {
  const { id } = message;
  const send = (head: FromTab, payload = ""): void => {
    if (socket.readyState !== WebSocket.OPEN) return;
    socket.send(encodeFromTab(head, payload));
    if (socket.bufferedAmount > MAX_BACKLOG_BYTES) socket.close();
  };
  switch (message.t) {
    case "open":
      clients.open(id, message.request, {
        onResponse({ status, headers, body, error }, more) {
          const [form, payload] = payloadOf(body);
          send({ t: "answer", id, status, headers, error, more, form, time: clients.now }, payload);
        },
        onItem(item) {
          const [form, payload] = payloadOf(item);
          send({ t: "item", id, form, time: clients.now }, payload);
        },
        onEnd: (error) => send({ t: "end", id, error }),
      });
      return;
    case "input":
      clients.sendInput(id, message.input);
      return;
    case "cancel":
      clients.cancel(id);
  }
}

function payloadOf(value: unknown): [PayloadForm, string] {
  if (value === undefined) return ["none", ""];
  if (typeof value === "string") return ["text", value];
  if (value instanceof Uint8Array) return ["bytes", encodeBytes(value)];
  return ["json", JSON.stringify(value)];
}
