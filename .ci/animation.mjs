#!/usr/bin/env node
// @ts-check
/**
 * Records the README's animation of a worker failure from the built page. It steps through the captions of the paused
 * simulation, and puts each token at fixed points of its way, so the frames do not depend on the machine's speed.
 */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { chromium } from "@playwright/test";
import { preview } from "vite";
import { launchOptions } from "./chromium.mjs";

const OUTPUT = "docs/images/worker-failure.gif";
const MAX_BYTES = 2_000_000;
const SIZE = { width: 1280, height: 720 };
const WORKER = "worker-3";
/** Frame durations in milliseconds: of a moving token, and of a caption's effect. */
const DELAY = { token: 110, hold: 1900 };
/** The most captions of the story. */
const MAX_STEPS = 20;

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {{ data: string, delay: number }} Frame */

/** Runs in the page. Tokens then move only when the script says so. */
function holdTokens() {
  const animate = Reflect.get(Element.prototype, "animate");
  /** @this {Element} @param {Parameters<Element["animate"]>} args */
  Element.prototype.animate = function (...args) {
    const animation = animate.apply(this, args);
    if (this.matches("[data-token]")) animation.pause();
    return animation;
  };
}

/** Runs in the page. Moves the tokens on by one frame. @param {number} ms @returns {boolean} whether there were any */
function advanceTokens(ms) {
  const animations = [...document.querySelectorAll("[data-token]")].flatMap((token) => token.getAnimations());
  for (const animation of animations) {
    const time = Number(animation.currentTime) + ms;
    if (time < Number(animation.effect?.getComputedTiming().endTime)) animation.currentTime = time;
    else animation.finish();
  }
  return animations.length > 0;
}

/** @param {Page} page @returns {Promise<Frame[]>} */
async function record(page) {
  /** @type {Frame[]} */
  const frames = [];
  /** @param {number} delay */
  const capture = async (delay) =>
    frames.push({ data: `data:image/png;base64,${(await page.screenshot()).toString("base64")}`, delay });
  const settle = () => page.evaluate(() => window.kubarium.settled());
  await page.waitForFunction(() => "kubarium" in window);
  await page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.runUntil(10e6)));
  await settle();
  await capture(DELAY.hold);
  await page.locator(`[data-power=${WORKER}]`).click();
  await page.mouse.move(0, 0);
  for (let step = 0; step < MAX_STEPS; step++) {
    await page.locator(`[data-story-step="${step}"]`).waitFor();
    await page.waitForTimeout(DELAY.token);
    while (await page.evaluate(advanceTokens, DELAY.token)) await capture(DELAY.token);
    await settle();
    await page.waitForTimeout(DELAY.hold / 2);
    await capture(DELAY.hold);
    if (await page.locator("[data-caption=deployments-done]").isVisible()) return frames;
    await page.keyboard.press("PageDown");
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
  const page = await browser.newPage({ viewport: SIZE, serviceWorkers: "block" });
  await page.addInitScript(holdTokens);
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
