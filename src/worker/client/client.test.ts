import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { RewoundError, startClient, type ClientHandlers, type ClusterClient } from "./client";

const worker = { postMessage: vi.fn(), terminate: vi.fn(), onerror: vi.fn() };
vi.mock("./start-worker", () => ({ startWorker: () => worker }));
vi.stubGlobal("document", new EventTarget());

// These tests deliver no message, so no other handler is called.
const handlers = { fatal: vi.fn(), sandbox: { needsConsent: () => false } } as unknown as ClientHandlers;

let client: ClusterClient;
let failure: Promise<unknown>;

beforeEach(() => {
  client = startClient(handlers);
  const request = client.send({ t: "request", request: { method: "GET", path: "/version" } });
  failure = request.catch((error: unknown) => error);
});
afterEach(() => client.close());

it("cancels pending requests when the page ends the worker", async () => {
  client.close();
  expect(await failure).toBeInstanceOf(RewoundError);
});

it("cancels API requests when a session opens, so that no follow-up request reaches it", async () => {
  client.send({ t: "open", text: "{}" }).catch(() => undefined);
  expect(await Promise.race([failure, new Promise(setImmediate)])).toBeInstanceOf(RewoundError);
});

it("fails pending requests when the worker crashes", async () => {
  worker.onerror({ message: "out of memory" });
  expect(await failure).toEqual(new Error("out of memory"));
  expect(await failure).not.toBeInstanceOf(RewoundError);
});
