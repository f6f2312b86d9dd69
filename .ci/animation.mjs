#!/usr/bin/env node
// @ts-check
/**
 * Records the README's animation of a worker failure from the built page. Each frame is a screenshot of the paused
 * simulation at a fixed virtual time, so the sequence does not depend on the speed of the machine.
 */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { isDeepStrictEqual } from "node:util";
import { chromium } from "@playwright/test";
import { preview } from "vite";
import { launchOptions } from "./chromium.mjs";

const OUTPUT = "docs/images/worker-failure.gif";
const MAX_BYTES = 2_000_000;
const SIZE = { width: 1280, height: 720 };
const WORKER = "worker-3";
/** Virtual times, in microseconds. The offset puts each frame just after a pass of the node controller. */
const TIME = { failure: 120e6, offset: 4.8e6, step: 5e6, limit: 600e6 };
/** Frame durations in milliseconds. A frame that shows a new phase is held, so that its caption can be read. */
const DELAY = { detection: 300, countdown: 60, hold: 2500 };
/** Real time for the page to draw a new state. */
const SETTLE_MS = 400;

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {{ data: string, delay: number }} Frame */

/** Runs until `time`, and returns a screenshot and the current state. @param {Page} page @param {number} time */
async function capture(page, time) {
  await page.evaluate((until) => window.kubarium.runUntil(until), time);
  await page.waitForTimeout(SETTLE_MS);
  const png = await page.screenshot({ animations: "disabled" });
  const state = await page.evaluate((worker) => {
    const { hosts, pods, workloads } = window.kubarium.scene();
    const web = Object.values(workloads).find(({ name }) => name === "web");
    return { node: hosts[worker]?.node?.word, pods: Object.keys(pods).length, replicas: web?.reallyReady };
  }, WORKER);
  return { data: `data:image/png;base64,${png.toString("base64")}`, state };
}

/** @param {Page} page @returns {Promise<Frame[]>} */
async function record(page) {
  await page.waitForFunction(() => "kubarium" in window);
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.pause();
    await document.fonts.ready;
  });
  const healthy = await capture(page, TIME.failure);
  await page.evaluate((host) => window.kubarium.run({ type: "power-off", host }), WORKER);
  const failed = await capture(page, TIME.failure + 1e6);
  const frames = [healthy, failed].map(({ data }) => ({ data, delay: DELAY.hold }));
  let previous = failed.state;
  for (let time = TIME.failure + TIME.offset; time < TIME.limit; time += TIME.step) {
    const { data, state } = await capture(page, time);
    const waiting = state.node === "Ready" ? DELAY.detection : DELAY.countdown;
    frames.push({ data, delay: isDeepStrictEqual(state, previous) ? waiting : DELAY.hold });
    if (state.replicas === healthy.state.replicas) return frames;
    previous = state;
  }
  throw new Error(`web did not recover from the failure of ${WORKER}.`);
}

/**
 * Encodes in a blank page, because the browser can decode the screenshots.
 * @param {Page} page @param {Frame[]} frames @returns {Promise<Buffer>}
 */
async function encodeGif(page, frames) {
  await page.addScriptTag({ path: fileURLToPath(import.meta.resolve("modern-gif/dist/index.js")) });
  const bytes = await page.evaluate(
    async (options) => {
      /** @type {typeof import("modern-gif")} */
      const { Encoder } = Reflect.get(window, "modernGif");
      const encoder = new Encoder(options.size);
      // The library's `encode` shortcut does not wait for images to load.
      for (const frame of options.frames) await encoder.encode(frame);
      return new Uint8Array(await encoder.flush());
    },
    { size: SIZE, frames },
  );
  return Buffer.from(bytes);
}

const server = await preview({ configFile: false, preview: { host: "127.0.0.1", port: 0 } });
const browser = await chromium.launch(launchOptions());
try {
  const page = await browser.newPage({ viewport: SIZE, reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(`${server.resolvedUrls?.local[0]}?theme=dark&present=1`);
  const frames = await record(page);
  const gif = await encodeGif(await browser.newPage(), frames);
  if (gif.length > MAX_BYTES)
    throw new Error(`The animation has ${gif.length} bytes; the limit is ${MAX_BYTES}.`);
  writeFileSync(OUTPUT, gif);
  console.log(`Wrote ${OUTPUT}: ${frames.length} frames, ${gif.length} bytes`);
} finally {
  await browser.close();
  await server.close();
}
