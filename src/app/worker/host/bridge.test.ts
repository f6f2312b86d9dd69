import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { BridgeState, ToTab } from "../protocol/bridge";
import { startBridge, type Bridge } from "./bridge";
import type { ExternalClients } from "./clients";

const OFFER = { token: "t1", proof: "p1", commands: { sh: "a", powershell: "b" } };

/** Replaces `WebSocket`; the test acts as the server. */
class FakeSocket {
  onclose = (): void => {};
  onmessage = (_event: { data: string }): void => {};
  readonly url: URL;
  readonly sent: string[] = [];
  closed = false;

  constructor(url: URL) {
    this.url = url;
    sockets.push(this);
  }

  send(text: string): void {
    this.sent.push(text);
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.onclose();
  }

  receive(message: ToTab): void {
    this.onmessage({ data: JSON.stringify(message) });
  }
}

let sockets: FakeSocket[];
let states: BridgeState[];
let requestCount: number;
let isServerUp: boolean;
let bridge: Bridge;

const last = (): FakeSocket => sockets.at(-1) as FakeSocket;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", FakeSocket);
  vi.stubGlobal("fetch", () => (isServerUp ? Promise.resolve({}) : Promise.reject(new Error("refused"))));
  sockets = [];
  states = [];
  requestCount = 0;
  isServerUp = true;
  const clients = { open: () => ++requestCount, cancelAll() {} } as unknown as ExternalClients;
  bridge = startBridge("http://127.0.0.1:1", OFFER, {
    act: (work) => work(clients),
    tell: (state) => states.push(state),
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("accepts requests from a server that sends the proof", () => {
  expect(last().url.href).toBe("ws://127.0.0.1:1/bridge/tab?token=t1");
  last().receive({ t: "hello", proof: "p1" });
  last().receive({ t: "active", active: true });
  last().receive({ t: "open", id: 1, request: { method: "GET", path: "/api" } });
  expect([states, requestCount]).toEqual([
    [{ status: "connected", commands: OFFER.commands, active: true }],
    1,
  ]);
});

it.each<[string, ToTab]>([
  ["sends the wrong proof", { t: "hello", proof: "x" }],
  ["skips the handshake", { t: "open", id: 1, request: { method: "GET", path: "/api" } }],
])("sends nothing to a server that %s", async (_what, message) => {
  last().receive(message);
  last().receive({ t: "open", id: 2, request: { method: "GET", path: "/api" } });
  bridge.focus();
  await vi.advanceTimersByTimeAsync(100);
  expect([requestCount, last().sent, last().closed, states]).toEqual([0, [], true, [{ status: "locked" }]]);
});

it.each([
  [true, "locked"],
  [false, "connecting"],
])("reports a lost connection (server up: %s)", async (isUp, status) => {
  last().receive({ t: "hello", proof: "p1" });
  isServerUp = isUp;
  last().close();
  await vi.advanceTimersByTimeAsync(100);
  expect(states).toEqual([{ status }]);
});

it("reconnects, and accepts a new server's offer", async () => {
  isServerUp = false;
  last().close();
  await vi.advanceTimersByTimeAsync(600);
  expect([states, sockets.length]).toEqual([[{ status: "connecting" }], 2]);
  bridge.accept({ ...OFFER, token: "t2", proof: "p2" });
  expect([sockets.length, last().url.search, sockets[1]?.closed]).toEqual([3, "?token=t2", true]);
  last().receive({ t: "hello", proof: "p2" });
  last().receive({ t: "active", active: false });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([states.at(-1)?.status, sockets.length]).toEqual(["connected", 3]);
});
