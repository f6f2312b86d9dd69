/** Benchmarks the Gap chart after an hour with twelve actions and a workload that keeps restarting. */
import type { Measurement } from "./measure";
import { simulateHour, inBrowser, longestTaskMs, type BenchPageHandle } from "./page";

declare const kubarium: BenchPageHandle;

const CREATE_RESTARTING_WORKLOAD =
  "kubectl create deployment restless --image=busybox --replicas=20 -- sleep 60";

export const gapCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await page.goto(url);
    await page.evaluate(async (line) => {
      await kubarium.ready;
      await kubarium.run({ type: "shell", id: "restless", session: "bench", line, width: 80 });
    }, CREATE_RESTARTING_WORKLOAD);
    await simulateHour(page);
    const menu = page.locator("[data-menu=view]");
    const button = page.locator("[data-action=gap]");
    await menu.click();
    await button.click();
    await page.locator("[data-gap]").waitFor();
    await page.getByRole("button", { name: "Close the dock" }).click();
    await menu.click();
    // Wait for the machines to expand into the freed space.
    await page.waitForTimeout(3000);
    let opening = 0;
    const longest = await longestTaskMs(page, async () => {
      opening = await button.evaluate(async (element: HTMLElement) => {
        const began = performance.now();
        element.click();
        while (!document.querySelector("[data-gap]")) await new Promise(requestAnimationFrame);
        return performance.now() - began;
      });
      await page.locator(".gap select").first().selectOption("Deployment/default/restless");
      await page.locator(".gap select").last().selectOption("whole");
      await page.evaluate(() => kubarium.resume());
      await page.waitForTimeout(5000);
    });
    return [
      { name: "gap.open_ms", value: opening, unit: "ms" },
      { name: "gap.longest_task_ms", value: longest, unit: "ms" },
    ];
  });
