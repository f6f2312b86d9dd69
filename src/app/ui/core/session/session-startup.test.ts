import { beforeEach, expect, it, vi } from "vitest";
import type { ClientHandlers } from "../../../worker/client/client";
import type { PageRequest } from "../../../worker/protocol/protocol";
import { DEFAULT_CONFIG, useCluster } from "../scene/cluster-store";
import { recoverSession, startSession } from "./stage";

const sent: PageRequest[] = [];
let worker: ClientHandlers;
vi.mock("./worker-connection", () => ({
  connectWorker: (handlers: ClientHandlers) => (worker = handlers),
  markDisconnected: () => undefined,
  sendToWorker: (request: PageRequest) => Promise.resolve(sent.push(request)),
}));
vi.mock("./bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: false }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const LARGE = { ...DEFAULT_CONFIG, workers: 60 };
const configNow = () => useCluster.getState().config;

/** Simulates the worker finishing the cluster's startup. */
function emitSnapshot(config: typeof LARGE): void {
  const scene = { time: 0, openedAt: 0, hosts: {}, pods: {}, workloads: {}, services: {}, policies: {} };
  const clock = { ...useCluster.getState().clock, playing: true };
  worker.snapshot({
    t: "snapshot",
    scene: { ...scene, links: {}, captions: [] },
    clock,
    config,
    branch: 0,
  } as never);
}

beforeEach(async () => {
  await startSession(DEFAULT_CONFIG);
  emitSnapshot(DEFAULT_CONFIG);
});

it("keeps the old configuration until the new cluster is running", async () => {
  await startSession(LARGE);
  expect(configNow()).toBe(DEFAULT_CONFIG);
  emitSnapshot(LARGE);
  expect(configNow()).toEqual(LARGE);
});

it("recovers with the new configuration if the worker fails during startup", async () => {
  await startSession(LARGE);
  worker.fatal({ t: "fatal", error: "" } as never);
  await recoverSession(false);
  expect(sent.at(-1)).toMatchObject({ t: "recover", config: LARGE });
});

it("recovers without the previous session's branches if the worker fails during startup", async () => {
  const branches = [1, 2].map((id) => ({ id, name: "old", to: 90e6 }));
  worker.branches({ t: "branches", branches: { current: 1, branches } } as never);
  await startSession(LARGE);
  await recoverSession(false);
  expect(sent.at(-1)).toMatchObject({ t: "recover", branches: [{ name: "", time: 0, entries: [] }] });
});
