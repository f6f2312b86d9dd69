/** Benchmarks the responsiveness of the built page in Chromium. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { chromium, type Browser, type Page } from "@playwright/test";
import { build, preview } from "vite";
import { launchOptions } from "../../../.ci/chromium.mjs";
import type { Command } from "../../cluster/commands";
import type { Measurement } from "./measure";

export const VIEWPORT = { width: 1280, height: 720 };
const SECOND = 1e6;
const HOUR = 3600;
const ACTIONS: readonly Command[] = [
  { type: "power-off", host: "worker-2" },
  { type: "power-on", host: "worker-2" },
  { type: "crash-process", host: "master-1", process: "etcd" },
  { type: "cut", a: "worker-1", b: "*", direction: "both" },
  { type: "heal", a: "worker-1", b: "*" },
  { type: "set-traffic", requestsPerSecond: 20 },
];
const HOUR_ACTIONS = [...ACTIONS, ...ACTIONS];
/** Number of samples for a median. */
const REPETITIONS = 5;
const SCRUB_SAMPLES = 200;

/** The subset of `window.kubarium` that the benchmarks use. */
export interface BenchPageHandle {
  readonly ready: Promise<void>;
  scene(): { readonly time: number; readonly openedAt: number };
  run(command: Command): Promise<unknown>;
  runUntil(time: number): Promise<unknown>;
  goTo(time: number): Promise<unknown>;
  undo(): Promise<unknown>;
  pause(): Promise<unknown>;
  resume(): Promise<unknown>;
  save(): Promise<string>;
  open(text: string): Promise<unknown>;
}

declare const kubarium: BenchPageHandle;

/** Serves the built page in `folder` while `work` runs. */
export async function withBuild<T>(folder: string, work: (url: string) => Promise<T>): Promise<T> {
  const server = await preview({
    logLevel: "error",
    build: { outDir: folder },
    preview: { host: "127.0.0.1", port: 0, open: false },
  });
  try {
    return await work(server.resolvedUrls?.local[0] ?? "");
  } finally {
    await server.close();
  }
}

/** Several cases of one process share a build. */
let built: Promise<unknown> | undefined;

/**
 * Builds the page, serves it and opens a browser; `work` gets an empty tab and the address.
 * @param isRecorded adds the lectures' recordings, as `npm run build` does
 */
export async function inBrowser<T>(
  work: (page: Page, url: string) => Promise<T>,
  isRecorded = false,
): Promise<T> {
  await (built ??= build({ logLevel: "error" }));
  if (isRecorded) await promisify(execFile)(process.execPath, [".ci/record-slides.mjs"]);
  const browser = await chromium.launch(launchOptions());
  try {
    return await withBuild("dist", async (url) => work(await browser.newPage({ viewport: VIEWPORT }), url));
  } finally {
    await browser.close();
  }
}

export const percentile = (values: readonly number[], share = 0.5): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)] ?? 0;

/** The page's heap usage after garbage collection, excluding the worker. */
async function pageHeapMb(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  await session.detach();
  return usedSize / 1024 / 1024;
}

export const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Runs one virtual hour with twelve actions, or the same actions in fewer `seconds`. */
export async function simulateHour(page: Page, seconds = HOUR): Promise<void> {
  await page.evaluate(
    async ({ actions, hour }) => {
      const opened = kubarium.scene().openedAt;
      for (const [i, command] of actions.entries()) {
        await kubarium.runUntil(opened + ((i + 0.5) * hour) / actions.length);
        await kubarium.run(command);
      }
      await kubarium.runUntil(opened + hour);
    },
    { actions: HOUR_ACTIONS, hour: seconds * SECOND },
  );
}

/** Time to rewind to before the last action. */
export const undoMs = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const began = performance.now();
    await kubarium.undo();
    return performance.now() - began;
  });

/** Measures undo, scrubbing and memory use with an hour of history. */
export const timeCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await page.goto(url);
    await page.evaluate(() => kubarium.ready);
    const before = await pageHeapMb(page);
    await simulateHour(page);
    const kept = (await pageHeapMb(page)) - before;

    const scrubTimes = await page.evaluate(async (count) => {
      const frame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));
      const { openedAt, time } = kubarium.scene();
      const took: number[] = [];
      for (let i = 0; i < count; i++) {
        await frame();
        const began = performance.now();
        void kubarium.goTo(openedAt + (((i * 37) % count) / count) * (time - openedAt));
        await frame();
        // A message posted during a frame is delivered after the paint.
        await new Promise((resolve) => {
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = resolve;
          port2.postMessage(0);
        });
        took.push(performance.now() - began);
      }
      await kubarium.goTo(time);
      return took;
    }, SCRUB_SAMPLES);

    const last: number[] = [];
    for (let i = 0; i < REPETITIONS; i++) {
      await page.evaluate((host) => kubarium.run({ type: "power-off", host }), "worker-3");
      // User think time.
      await wait(5000);
      last.push(await undoMs(page));
    }
    const hour = await undoMs(page);
    return [
      { name: "back.last_ms", value: percentile(last), unit: "ms" },
      { name: "back.hour_ms", value: hour, unit: "ms" },
      { name: "scrub.p95_ms", value: percentile(scrubTimes, 0.95), unit: "ms" },
      { name: "record.mb_per_hour", value: kept, unit: "MB" },
    ];
  });

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Processor time of the thread, in microseconds. */
  readonly tdur?: number;
  readonly args: {
    readonly name?: string;
    readonly data?: { readonly frames?: readonly { readonly processId: number }[] };
  };
}

const CATEGORIES = ["toplevel", "disabled-by-default-devtools.timeline", "__metadata"];

/** CPU time of the longest main-thread task during `work`, which is the worst input delay. */
export async function longestTaskMs(page: Page, work: () => Promise<unknown>): Promise<number> {
  const browser = page.context().browser() as Browser;
  await browser.startTracing(page, { categories: CATEGORIES });
  await work();
  const trace = await browser.stopTracing();
  const { traceEvents } = JSON.parse(trace.toString("utf8")) as { traceEvents: readonly TraceEvent[] };
  // Chromium's own UI also runs in renderer processes, so find the page's.
  const started = traceEvents.find(({ name }) => name === "TracingStartedInBrowser");
  const of = started?.args.data?.frames?.[0]?.processId;
  const main = traceEvents.find(({ pid, args }) => pid === of && args.name === "CrRendererMain")?.tid;
  const tasks = traceEvents.filter(({ tid, name }) => tid === main && name.endsWith("RunTask"));
  if (tasks.length === 0) throw new Error("the trace has no tasks");
  return Math.max(...tasks.map(({ tdur = 0 }) => tdur)) / 1000;
}

/** Simulates a short user session. */
async function interact(page: Page): Promise<void> {
  await page.keyboard.press("k");
  for (let i = 0; i < 10; i++) await page.getByRole("button", { name: "Scale web up" }).click();
  await wait(15_000);
  const track = page.getByRole("slider", { name: "Timeline" });
  for (const key of ["PageDown", "ArrowLeft", "Home", "End"]) await track.press(key);
  await page.keyboard.press("z");
  await wait(5000);
}

/** Time from navigation to the first handled click. */
export async function firstClickMs(page: Page, url: string): Promise<number> {
  const began = performance.now();
  await page.goto(url, { waitUntil: "commit" });
  await page.locator("section[data-host=worker-1] .name").click();
  await page.locator("section[data-host=worker-1].selected").waitFor();
  return performance.now() - began;
}

/** Measures the first click, then a user session, then a reload. */
export const pageCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    const firstClick = await firstClickMs(page, url);
    await wait(3000);
    const used = await longestTaskMs(page, () => interact(page));
    const opened = await longestTaskMs(page, async () => {
      await page.reload();
      await page.evaluate(() => kubarium.ready);
      await wait(3000);
    });
    return [
      { name: "page.first_click_ms", value: firstClick, unit: "ms" },
      { name: "page.longest_task_ms", value: used, unit: "ms" },
      { name: "page.opening_task_ms", value: opened, unit: "ms" },
    ];
  });

export async function openWithWorkers(page: Page, url: string, workers: number): Promise<void> {
  await page.goto(url);
  await page.evaluate(async (count) => {
    await kubarium.ready;
    await kubarium.open((await kubarium.save()).replace(/"workers": ?3/, `"workers":${count}`));
    await kubarium.resume();
  }, workers);
  await wait(3000);
}

/** The same user session with 20 workers. */
export const crowdCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 20);
    await page.locator("section[data-host=worker-1] .name").click();
    return [
      { name: "crowd.longest_task_ms", value: await longestTaskMs(page, () => interact(page)), unit: "ms" },
    ];
  });

/** Time from the key press until the view is rendered. */
const openingMs = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const began = performance.now();
    window.dispatchEvent(new KeyboardEvent("keydown", { key: "g" }));
    while (!document.querySelector("[data-stop]")) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });

/** Follows a scale-up through all components in a cluster of 500 workers. */
export const insideCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 500);
    await page.keyboard.press("+");
    await wait(1000);
    await page.evaluate((span) => kubarium.runUntil(kubarium.scene().time + span), 15 * SECOND);
    await openingMs(page);
    await page.keyboard.press("Escape");
    await page.locator("[data-stop]").waitFor({ state: "detached" });
    await wait(3000);
    let opening = 0;
    const longest = await longestTaskMs(page, async () => {
      opening = await openingMs(page);
      for (let i = 0; i < 60 && (await page.locator("[data-trail=over]").count()) === 0; i++)
        await page.keyboard.press("PageDown", { delay: 300 });
    });
    return [
      { name: "inside.open_ms", value: opening, unit: "ms" },
      { name: "inside.longest_task_ms", value: longest, unit: "ms" },
    ];
  });

/** Time from a click on `opener` until the frame after `shown` has appeared. */
const msUntilShown = (page: Page, opener: string, shown: string): Promise<number> =>
  page.locator(opener).evaluate(async (element: HTMLElement, selector) => {
    const began = performance.now();
    element.click();
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, shown);

const FORM_PODS = 1000;
const FORM_SAMPLES = 5;

/** Opens the forms, once loaded, in a playing cluster of 1,000 pods. */
export const formsCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 50);
    await page.locator(".want-field").fill(String(FORM_PODS));
    await page.keyboard.press("Enter");
    await wait(1000);
    await page.evaluate((span) => kubarium.runUntil(kubarium.scene().time + span), 120 * SECOND);
    await page.evaluate(() => kubarium.resume());
    const create: number[] = [];
    const edit: number[] = [];
    // The first round loads the code.
    for (let round = 0; round <= FORM_SAMPLES; round++) {
      await page.locator("[data-action=workloads]").click();
      await page.locator("[data-action=add]").click();
      create.push(await msUntilShown(page, "[data-add=Service]", "[data-field=selector]"));
      await page.keyboard.press("Escape");
      await page.locator("[data-action=workloads]").click();
      await page.locator("[data-action=workload-actions]").click();
      await wait(1000);
      edit.push(await msUntilShown(page, "[data-main=edit]", "[data-field=image]"));
      await page.keyboard.press("Escape");
      await wait(1000);
    }
    return [
      { name: "forms.create_open_ms", value: percentile(create.slice(1)), unit: "ms" },
      { name: "forms.edit_open_ms", value: percentile(edit.slice(1)), unit: "ms" },
    ];
  });
