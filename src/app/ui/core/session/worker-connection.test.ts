import { beforeEach, expect, it, vi } from "vitest";
import { startClient, type ClientHandlers } from "../../../worker/client/client";
import { connectWorker, deferWorkerUntil, markDisconnected, sendToWorker } from "./worker-connection";

vi.mock("../../../worker/client/client", { spy: true });

let events: string[] = [];
// The connection itself calls no other handler.
const handlers = { fatal: () => events.push("fatal") } as unknown as ClientHandlers;

beforeEach(() => {
  events = [];
  markDisconnected();
  vi.mocked(startClient).mockImplementation(() => {
    events.push("start");
    return { send: vi.fn<() => Promise<never>>(), close: () => void events.push("close") };
  });
  deferWorkerUntil(Promise.resolve());
});

it("ends a deferred worker before it starts the next one", async () => {
  connectWorker(handlers);
  await sendToWorker({ t: "play" });
  connectWorker(handlers);
  expect(events).toEqual(["start", "close", "start"]);
});

it("never starts a deferred worker that was replaced, and rejects its requests", async () => {
  connectWorker(handlers);
  const request = sendToWorker({ t: "play" });
  connectWorker(handlers);
  await expect(request).rejects.toThrow("the worker was ended");
  expect(events).toEqual(["start"]);
});
