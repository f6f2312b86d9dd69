/** Benchmarks a clicker's presses during a scale, on the map and in Loops. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, percentile, type BenchPageHandle } from "./page";

declare const kubarium: BenchPageHandle;

const PRESSES = 6;

/** Time from each press until the frame after the dots, which render with the caption and the map, have changed. */
async function pressTimes(page: Page, key: string): Promise<number[]> {
  const times: number[] = [];
  while (times.length < PRESSES) {
    const dots = page.locator("[data-story-step][aria-busy=false]");
    await dots.waitFor();
    await page.waitForTimeout(1000);
    const ms = await dots.evaluate(async (element, pressed) => {
      const [before, began] = [element.outerHTML, performance.now()];
      // Like a real press, the event can be canceled, so that only one listener acts on it.
      document.body.dispatchEvent(
        new KeyboardEvent("keydown", { key: pressed, bubbles: true, cancelable: true }),
      );
      do await new Promise(requestAnimationFrame);
      while (element.isConnected && element.outerHTML === before);
      await new Promise(requestAnimationFrame);
      return performance.now() - began;
    }, key);
    times.push(ms);
  }
  return times;
}

export const stepsCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    const results: Measurement[] = [];
    for (const view of ["machines", "loops"]) {
      await page.goto(`${url}?present=1&view=${view}`);
      await page.evaluate(() => kubarium.ready.then(() => kubarium.pause()));
      // Lets the worker finish loading and starting its standbys.
      await page.waitForTimeout(10_000);
      await page.keyboard.press("+");
      for (const [name, key] of Object.entries({
        acknowledged: "PageDown",
        back: "PageUp",
        forward: "PageDown",
      })) {
        const times = await pressTimes(page, key);
        results.push(
          { name: `steps.${view}.${name}_ms`, value: percentile(times), unit: "ms" },
          { name: `steps.${view}.${name}_max_ms`, value: Math.max(...times), unit: "ms" },
        );
      }
    }
    return results;
  });
