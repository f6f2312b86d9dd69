import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { BridgeState, ToTab } from "../protocol/bridge";
import { startBridge, type Bridge } from "./bridge";
import type { Clients } from "./clients";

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

  say(message: ToTab): void {
    this.onmessage({ data: JSON.stringify(message) });
  }
}

let sockets: FakeSocket[];
let told: BridgeState[];
let asked: number;
let isThere: boolean;
let bridge: Bridge;

const last = (): FakeSocket => sockets.at(-1) as FakeSocket;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", FakeSocket);
  vi.stubGlobal("fetch", () => (isThere ? Promise.resolve({}) : Promise.reject(new Error("refused"))));
  sockets = [];
  told = [];
  asked = 0;
  isThere = true;
  const clients = { open: () => void asked++, hangUpAll() {} } as unknown as Clients;
  bridge = startBridge("http://127.0.0.1:1", OFFER, {
    act: (work) => work(clients),
    tell: (state) => told.push(state),
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("accepts requests from a server that sends the proof", () => {
  expect(last().url.href).toBe("ws://127.0.0.1:1/bridge/tab?token=t1");
  last().say({ t: "hello", proof: "p1" });
  last().say({ t: "active", active: true });
  last().say({ t: "open", id: 1, request: { method: "GET", path: "/api" } });
  expect([told, asked]).toEqual([[{ status: "connected", commands: OFFER.commands, active: true }], 1]);
});

it.each<[string, ToTab]>([
  ["knows no proof", { t: "hello", proof: "x" }],
  ["does not say who it is", { t: "open", id: 1, request: { method: "GET", path: "/api" } }],
])("sends nothing to a server that %s", async (_what, message) => {
  last().say(message);
  last().say({ t: "open", id: 2, request: { method: "GET", path: "/api" } });
  bridge.focus();
  await vi.advanceTimersByTimeAsync(100);
  expect([asked, last().sent, last().closed, told]).toEqual([0, [], true, [{ status: "locked" }]]);
});

it("reconnects, and accepts a new server's offer", async () => {
  isThere = false;
  last().close();
  await vi.advanceTimersByTimeAsync(600);
  expect([told, sockets.length]).toEqual([[{ status: "connecting" }], 2]);
  bridge.accept({ ...OFFER, token: "t2", proof: "p2" });
  expect([sockets.length, last().url.search, sockets[1]?.closed]).toEqual([3, "?token=t2", true]);
  last().say({ t: "hello", proof: "p2" });
  last().say({ t: "active", active: false });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([told.at(-1)?.status, sockets.length]).toEqual(["connected", 3]);
});
