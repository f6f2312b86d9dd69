/** Benchmarks the cost of standby clusters: their memory, and the delay that their replay causes. */
import process from "node:process";
import type { Page } from "@playwright/test";
import { Cluster } from "../../engine/lazy/whole";
import { gapLogOf } from "../../scene/gap/recorder";
import { updateArchive } from "../../scene/inspection/archive";
import { assertDefined } from "../../shared/assert";
import { DEFAULT_CONFIG } from "../../cluster/config";
import { estimateMemoryMb } from "../../cluster/standby/memory-estimate";
import { SECOND } from "../../machine/kernel/time";
import { scaleDeployment } from "./drive";
import { heapMb, type Measurement } from "./measure";
import { inBrowser, percentile, wait } from "./page";
import { REWIND_SIZES, runSession } from "./rewind";

const MB = 1024 * 1024;
/** Each cluster cycles through its replica counts, one every 20 s. */
const SHAPES = [
  { name: "hours", workers: 3, replicas: [3], seconds: 3 * 3600 },
  { name: "pods", workers: 20, replicas: [500], seconds: 600 },
  { name: "nodes", workers: 100, replicas: [3], seconds: 300 },
  { name: "churn", workers: 3, replicas: [40, 1], seconds: 900 },
];

const processMemoryMb = (): number => heapMb() + process.memoryUsage().arrayBuffers / MB;

/** The measured memory of one cluster in Node, as a share of its estimate. */
export function standbyEstimateCase(): Measurement[] {
  // The first cluster also fills caches that all clusters share.
  new Cluster(DEFAULT_CONFIG).boot();
  return SHAPES.map(({ name, workers, replicas, seconds }) => {
    const before = processMemoryMb();
    const cluster = new Cluster({ ...DEFAULT_CONFIG, workers }, { rounds: true, onOpen: gapLogOf });
    cluster.boot();
    for (let second = 0; second < seconds; second++) {
      if (second === 0 || (replicas.length > 1 && second % 20 === 0))
        scaleDeployment(cluster, "web", replicas[(second / 20) % replicas.length] ?? 0);
      cluster.kernel.runUntil(cluster.kernel.now + SECOND);
      updateArchive(cluster);
    }
    const value = (processMemoryMb() - before) / estimateMemoryMb(cluster);
    return { name: `standby.estimate.${name}_ratio`, value, unit: "x" };
  });
}

interface HeapUsage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
}

async function workerMemoryMb(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const { targetInfos } = await session.send("Target.getTargets");
  const { targetId } = assertDefined(
    targetInfos.find(({ type }) => type === "worker"),
    "no worker",
  );
  const { sessionId } = await session.send("Target.attachToTarget", { targetId });
  // Playwright has no DevTools session for a worker, so the page's session relays the messages.
  const call = (id: number, method: string): Promise<HeapUsage> =>
    new Promise((resolve) => {
      session.on("Target.receivedMessageFromTarget", ({ message }) => {
        const response: { id?: number; result: HeapUsage } = JSON.parse(message);
        if (response.id === id) resolve(response.result);
      });
      void session.send("Target.sendMessageToTarget", {
        sessionId,
        message: JSON.stringify({ id, method }),
      });
    });
  await call(1, "HeapProfiler.collectGarbage");
  const { usedSize, backingStorageSize } = await call(2, "Runtime.getHeapUsage");
  await session.detach();
  return (usedSize + backingStorageSize) / MB;
}

const setHidden = (value: boolean): void => {
  Object.defineProperty(document, "hidden", { value, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
};

/** Runs in the worker until it has been idle for a second. @returns the times for which a message would wait */
async function sampleDelays(): Promise<number[]> {
  const delays: number[] = [];
  for (let busyAt = performance.now(); performance.now() - busyAt < 1000;) {
    const began = performance.now();
    await new Promise((resolve) => setTimeout(resolve));
    if (performance.now() - began < 12) continue;
    busyAt = performance.now();
    delays.push(busyAt - began);
  }
  return delays;
}

/** Runs each session in a hidden tab, which builds no standbys, and then shows the tab. */
export const standbyOverheadCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    const figures: Measurement[] = [];
    await page.addInitScript(setHidden, true);
    for (const size of REWIND_SIZES) {
      await runSession(page, url, size);
      await wait(2000);
      const before = await workerMemoryMb(page);
      await page.evaluate(setHidden, false);
      const began = performance.now();
      const delays = await assertDefined(page.workers().at(-1), "no worker").evaluate(sampleDelays);
      const name = size.name.replace("rewind", "standby");
      figures.push(
        { name: `${name}.fill_ms`, value: performance.now() - began, unit: "ms" },
        { name: `${name}.delay_p99_ms`, value: percentile(delays, 0.99), unit: "ms" },
        { name: `${name}.delay_max_ms`, value: Math.max(...delays), unit: "ms" },
        { name: `${name}.memory_mb`, value: (await workerMemoryMb(page)) - before, unit: "MB" },
      );
    }
    return figures;
  });
