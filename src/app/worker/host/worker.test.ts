/** A worker that is reset serves its next owner as a new one would. */
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { sandboxCheck } from "../../../cluster/custom-controller/lazy-quickjs";
import { registerTwin, twinByHash } from "../../../cluster/twin/twins";
import { SECOND } from "../../../machine/kernel/time";
import type { ClusterConfig, FromWorker, HistoryResponse, PageRequest } from "../protocol/protocol";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 7, masters: 1, workers: 1, cloud: false, workload: "web", traffic: 2 };

let posted: FromWorker[] = [];
const scope = {
  postMessage: (message: FromWorker) => void posted.push(message),
  onmessage: (_event: unknown) => {},
};
const send = (data: unknown): void => scope.onmessage({ data });

let lastId = 0;
async function request(sent: PageRequest): Promise<unknown> {
  const id = ++lastId;
  send({ id, request: sent });
  const isReply = (message: FromWorker): boolean => message.t === "reply" && message.id === id;
  const reply = await vi.waitUntil(() => posted.find(isReply), { timeout: 60_000 });
  return reply.t === "reply" && reply.ok ? reply.value : reply;
}

function reset(): FromWorker[] {
  posted = [];
  send({ reset: true });
  return posted.splice(0);
}

async function hashOfRun(): Promise<string> {
  await request({ t: "init", config: CONFIG, withStandby: false });
  await request({ t: "pause" });
  await request({ t: "shell", session: "1", line: "kubectl scale deployment web --replicas=2", width: 80 });
  await request({ t: "run-until", time: 200 * SECOND });
  return ((await request({ t: "history" })) as HistoryResponse).hash;
}

// The worker replaces the check for the whole process.
const check = sandboxCheck.ifLoaded;
afterAll(() => {
  reset();
  sandboxCheck.provide(check ?? (() => undefined));
});
beforeAll(async () => {
  vi.stubGlobal("self", scope);
  vi.stubGlobal("navigator", { onLine: true });
  await import("./worker");
});
beforeEach(() => void reset());

it("gives the same hash after another session", async () => {
  const first = await hashOfRun();
  reset();
  await request({ t: "init", config: { ...CONFIG, seed: 8 }, withStandby: true });
  await request({ t: "command", command: { type: "power-off", host: "worker-1" } });
  await request({ t: "play" });
  expect(reset()).toEqual([{ t: "reset", isReusable: true }]);
  expect(await hashOfRun()).toBe(first);
});

it("keeps no cluster, request, connection or twin", async () => {
  const close = vi.fn();
  vi.stubGlobal(
    "WebSocket",
    class {
      close = close;
    },
  );
  const offer = { token: "", proof: "", commands: [] } as never;
  await request({ t: "init", config: CONFIG, withStandby: true });
  await request({ t: "bridge", origin: "http://127.0.0.1", offer });
  await request({ t: "play" });
  const twin = registerTwin({ machines: [], objects: [], deeds: [], guesses: [] });
  send({ id: 0, request: { t: "shell", session: "1", line: "echo late", width: 80 } });
  reset();
  await new Promise((resolve) => setTimeout(resolve, 200));
  send({ ping: true });
  expect(posted).toEqual([{ t: "alive", hasCluster: false }]);
  expect(close).toHaveBeenCalledOnce();
  expect(twin.ok && twinByHash(twin.value)).toBeUndefined();
});

it("is not reusable after a crash", async () => {
  await request({ t: "play" });
  vi.spyOn(Session.prototype, "handle").mockImplementationOnce(() => {
    throw new Error("a bug");
  });
  await request({ t: "pause" });
  expect(posted).toContainEqual(expect.objectContaining({ t: "fatal" }));
  expect(reset()).toEqual([{ t: "reset", isReusable: false }]);
});
