import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, expect, it } from "vitest";
import type { ThreadProgram } from "./test-thread";
import { ThreadPool } from "./thread-pool";

/** A thread cannot load TypeScript, so this stands in for `serveInThread`. */
const SOURCE = `
  import { parentPort, threadId } from "node:worker_threads";
  parentPort.on("message", (request) => {
    while (request === "hang");
    if (request === "crash") throw new Error("crashed");
    if (request === "grow") for (const kept = []; ; ) kept.push({ at: kept.length });
    if (request === "endless") return void setInterval(() => parentPort.postMessage(undefined), 1);
    parentPort.postMessage(threadId);
  });
  parentPort.postMessage("ready");`;

const folder = mkdtempSync(path.join(tmpdir(), "test-thread-"));
writeFileSync(path.join(folder, "thread.mjs"), SOURCE);
afterAll(() => rmSync(folder, { recursive: true }));

const program: ThreadProgram<string, number> = {
  name: "test",
  module: pathToFileURL(path.join(folder, "thread.mjs")).href,
  resourceLimits: { maxOldGenerationSizeMb: 32 },
  run: () => 0,
};
const pool = new ThreadPool(program, 2);
afterEach(() => pool.close());

it("spreads requests over its threads, and reuses them", async () => {
  const ids = await Promise.all(Array.from({ length: 6 }, () => pool.run("id", 60)));
  expect(new Set(ids).size).toBe(2);
});

it("fails only the request that hangs, never ends, crashes or runs out of memory", async () => {
  const outcomes = await Promise.allSettled([
    pool.run("hang", 0.1),
    pool.run("endless", 0.05),
    pool.run("crash", 60),
    pool.run("grow", 60),
    pool.run("id", 60),
  ]);
  expect(outcomes).toMatchObject([
    { value: "timeout" },
    { value: "overdue" },
    { reason: { message: "crashed" } },
    { reason: { code: "ERR_WORKER_OUT_OF_MEMORY" } },
    { value: expect.any(Number) },
  ]);
});
