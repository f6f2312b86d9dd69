/** Benchmarks the Sequence view with 2,000 messages. */
import type { Measurement } from "./measure";
import { inBrowser, longestTaskMs, type BenchPageHandle } from "./page";

declare const kubarium: BenchPageHandle;

/** Time from the click until the diagram is rendered. */
async function openingMs(): Promise<number> {
  const began = performance.now();
  document.querySelector<HTMLElement>("[data-depth=messages]")?.click();
  while (!document.querySelector('[aria-setsize="2000"]')) await new Promise(requestAnimationFrame);
  return performance.now() - began;
}

export const sequenceCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await page.goto(`${url}?view=sequence`);
    await page.evaluate(async () => {
      await kubarium.ready;
      const line = "kubectl scale deployment web --replicas=15";
      await kubarium.run({ type: "shell", id: "scale", session: "bench", line, width: 80 });
      await kubarium.runUntil(kubarium.scene().time + 10e6);
    });
    await page.locator("[data-label=ready]").first().waitFor();
    let opening = 0;
    const longest = await longestTaskMs(page, async () => {
      opening = await page.evaluate(openingMs);
      await page.mouse.move(400, 400);
      for (let i = 0; i < 20; i++) await page.keyboard.press("PageDown", { delay: 50 });
      for (let i = 0; i < 40; i++) {
        await page.mouse.wheel(0, 1500);
        await page.waitForTimeout(50);
      }
    });
    return [
      { name: "sequence.open_ms", value: opening, unit: "ms" },
      { name: "sequence.longest_task_ms", value: longest, unit: "ms" },
    ];
  });
