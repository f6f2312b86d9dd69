import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { RewoundError, startClient, type ClientHandlers, type ClusterClient } from "./client";

const worker = {
  postMessage: vi.fn(),
  release: vi.fn(),
  terminate: vi.fn(),
  onError: vi.fn(),
  onMessage: vi.fn(),
};
vi.mock("./worker-pool", () => ({ acquireWorker: () => worker }));
vi.stubGlobal("document", new EventTarget());

// These tests deliver only replies and frames, so no other handler is called.
const handlers = {
  frame: vi.fn(),
  fatal: vi.fn(),
  silent: vi.fn(),
  sandbox: { needsConsent: () => false },
} as unknown as ClientHandlers;

let client: ClusterClient;
let failure: Promise<unknown>;

beforeEach(() => {
  worker.release.mockClear();
  worker.terminate.mockClear();
  client = startClient(handlers);
  const request = client.send({ t: "request", request: { method: "GET", path: "/version" } });
  failure = request.catch((error: unknown) => error);
});
afterEach(() => client.close());

it("cancels pending requests when the page ends the worker", async () => {
  client.close();
  expect(await failure).toBeInstanceOf(RewoundError);
});

it.each([
  ["releases a worker that responds", (): void => undefined, "release"],
  [
    "terminates a worker that replays a session",
    (): void => void client.send({ t: "open", text: "" }).catch(() => {}),
    "terminate",
  ],
  [
    "terminates a worker that has crashed",
    (): void => worker.onMessage({ t: "fatal", error: "a bug" }),
    "terminate",
  ],
] as const)("%s", (_, before, expected) => {
  before();
  client.close();
  expect(worker[expected]).toHaveBeenCalledOnce();
  expect(worker[expected === "release" ? "terminate" : "release"]).not.toHaveBeenCalled();
});

function openWhileResponding(outcome: object): void {
  client.send({ t: "open", text: "" }).catch(() => undefined);
  const [request, opening] = worker.postMessage.mock.calls.slice(-2).map(([{ id }]) => id);
  worker.onMessage({ t: "reply", id: request, ok: true, value: { status: 200 } });
  worker.onMessage({ t: "reply", id: opening, ...outcome });
}

it("cancels API requests when a session opens, so that no follow-up request reaches it", async () => {
  openWhileResponding({ ok: true });
  expect(await failure).toBeInstanceOf(RewoundError);
});

it("delivers API responses when the session to open is invalid", async () => {
  openWhileResponding({ ok: false, error: "not a session" });
  expect(await failure).toEqual({ status: 200 });
});

it("fails pending requests when the worker crashes", async () => {
  worker.onError("out of memory");
  expect(await failure).toEqual(new Error("out of memory"));
  expect(await failure).not.toBeInstanceOf(RewoundError);
});

const ROUTINE_FRAME = {
  t: "frame",
  seq: 7,
  clock: { speed: 1, playing: true },
  delta: {},
  messages: [{ quiet: true }],
};

it("fails like a crash when a worker that had a cluster reports none", async () => {
  vi.stubGlobal("requestAnimationFrame", vi.fn());
  vi.mocked(handlers.fatal).mockClear();
  worker.onMessage({ t: "alive", hasCluster: false });
  worker.onMessage(ROUTINE_FRAME);
  worker.onMessage({ t: "alive", hasCluster: true });
  expect(handlers.fatal).not.toHaveBeenCalled();
  worker.onMessage({ t: "alive", hasCluster: false });
  expect(handlers.fatal).toHaveBeenCalledOnce();
  expect(await failure).toEqual(new Error("the worker has lost its cluster"));
});

it.each([
  ["only background activity", {}, 200],
  ["a message that an event caused", { messages: [{ quiet: true }, { quiet: false }] }, 16],
  ["a pending request", { isPending: true }, 16],
  ["a caption", { delta: { captions: [{}] } }, 16],
  ["slow motion", { clock: { speed: 0.1 } }, 16],
  ["a beat ahead", { clock: { speed: 1, aheadOfBeat: true } }, 16],
  ["a breakpoint", { clock: { speed: 1, breakpoint: 0 } }, 16],
])("acknowledges a frame with %s after the right delay", (_, change, delay) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  vi.stubGlobal("requestAnimationFrame", (then: () => void) => setTimeout(then, 16));
  if (!("isPending" in change)) worker.onMessage({ t: "reply", id: 1, ok: true });
  worker.onMessage({ ...ROUTINE_FRAME, ...change });
  vi.advanceTimersByTime(delay - 1);
  expect(worker.postMessage).not.toHaveBeenLastCalledWith({ ack: 7 });
  vi.advanceTimersByTime(1);
  expect(worker.postMessage).toHaveBeenLastCalledWith({ ack: 7 });
});
