import { expect, it } from "vitest";
import { ALL_PARTS, SIMULATION_PARTS, type LazyPart } from "../../../engine/lazy/load";
import type { PageRequest } from "../protocol/protocol";
import { RequestQueue } from "./request-queue";
import { requiredParts } from "./required-parts";

const LINE: PageRequest = { t: "shell", session: "1", line: "ls", width: 80 };
const POWER_OFF: PageRequest = { t: "command", command: { type: "power-off", host: "worker-1" } };
const INSPECT: PageRequest = { t: "inspect", target: { kind: "host", host: "worker-1" } };

/** A queue whose downloads end when the test says so. */
class Harness {
  readonly handled: string[] = [];
  readonly fetched: LazyPart[] = [];
  readonly #downloads = new Map<LazyPart, Record<"resolve" | "reject", () => void>>();
  isOnline = true;
  readonly queue = new RequestQueue(
    (part) => {
      this.fetched.push(part);
      return new Promise((resolve, reject) => this.#downloads.set(part, { resolve, reject }));
    },
    () => this.isOnline,
  );

  send(...requests: PageRequest[]): void {
    for (const request of requests) {
      const run = (error: string | undefined): void => void this.handled.push(error ?? request.t);
      const cancel = (): void => run(`cancelled ${request.t}`);
      this.queue.add({ type: request.t, parts: requiredParts(request), run, cancel });
    }
  }

  async finish(parts: readonly LazyPart[], how: "resolve" | "reject" = "resolve"): Promise<void> {
    for (const part of parts) {
      this.#downloads.get(part)?.[how]();
      await Promise.resolve();
    }
  }
}

it("keeps commands in order, and fetches each part once", async () => {
  const worker = new Harness();
  worker.send(POWER_OFF, LINE, POWER_OFF, LINE);
  await worker.finish(SIMULATION_PARTS.slice(1));
  expect(worker.handled).toEqual(["command"]);
  await worker.finish(SIMULATION_PARTS);
  worker.send(LINE);
  expect(worker.handled).toEqual(["command", "shell", "command", "shell", "shell"]);
  expect(worker.fetched).toEqual(SIMULATION_PARTS);
});

it("lets a command overtake waiting queries", () => {
  const worker = new Harness();
  worker.send(INSPECT, { t: "unfinished", line: "ls" }, POWER_OFF);
  expect(worker.handled).toEqual(["command"]);
});

it("lets a query overtake a waiting command, but not a change of cluster", async () => {
  const worker = new Harness();
  worker.send(LINE, INSPECT, { t: "undo" }, INSPECT);
  await worker.finish(["inspector"]);
  expect(worker.handled).toEqual(["inspect"]);
  await worker.finish(SIMULATION_PARTS);
  expect(worker.handled).toEqual(["inspect", "shell", "undo", "inspect"]);
});

it("reports failed parts only to the requests that need them", async () => {
  const worker = new Harness();
  worker.send(LINE, POWER_OFF, INSPECT);
  await worker.finish(["images", "sites"], "reject");
  await worker.finish([...SIMULATION_PARTS, "inspector"]);
  expect(worker.handled).toEqual([
    "a part of the simulation could not be loaded (images, sites): reload the page",
    "command",
    "inspect",
  ]);
});

it("loads a failed part again for the next request that needs it", async () => {
  const worker = new Harness();
  worker.send(INSPECT);
  await worker.finish(["inspector"], "reject");
  worker.send(INSPECT);
  await worker.finish(["inspector"]);
  expect(worker.handled).toEqual([expect.stringContaining("could not be loaded"), "inspect"]);
});

it("prefetches nothing while offline, and resumes with the next request", () => {
  const worker = new Harness();
  worker.isOnline = false;
  worker.queue.prefetch();
  expect(worker.fetched).toEqual([]);
  worker.isOnline = true;
  worker.send(POWER_OFF);
  expect(worker.fetched).toEqual([ALL_PARTS[0]]);
});

it("prefetches one part at a time, and pauses while a request waits", async () => {
  const worker = new Harness();
  worker.queue.prefetch();
  worker.send({ t: "objects", query: {} });
  await worker.finish(["inspector"]);
  expect(worker.fetched).toEqual(["inspector", "diagrams"]);
  await worker.finish(["diagrams"]);
  expect(worker.fetched).toEqual(["inspector", "diagrams", "inside"]);
  await worker.finish(ALL_PARTS);
  expect(worker.fetched.toSorted()).toEqual(ALL_PARTS.toSorted());
});

it("rejects the actions that wait for a cancelled seek, and runs the other jobs", () => {
  const worker = new Harness();
  worker.queue.setPaused(true);
  worker.send(POWER_OFF, { t: "save" }, { t: "undo" });
  worker.queue.add({ type: "request", parts: [], run: () => void worker.handled.push("external client") });
  worker.queue.cancelDependents();
  worker.queue.setPaused(false);
  expect(worker.handled).toEqual(["cancelled command", "cancelled undo", "save", "external client"]);
});
