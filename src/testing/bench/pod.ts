/** Benchmarks opening a pod's inside view among 1,000 pods. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, longestTaskMs, openWithWorkers } from "./page";

declare const kubarium: {
  request(request: object): Promise<unknown>;
  scene(): { readonly time: number };
  runUntil(time: number): Promise<unknown>;
};

const SCALE_UP = {
  method: "PATCH",
  path: "/apis/apps/v1/namespaces/default/deployments/web/scale",
  headers: { "content-type": "application/merge-patch+json" },
  body: { spec: { replicas: 1000 } },
};

/** The time from a double-click until the frame after the first container has appeared. */
const openMs = (page: Page): Promise<number> =>
  page
    .locator('[data-pod^="default/web-"]')
    .first()
    .evaluate(async (pod) => {
      const start = performance.now();
      pod.dispatchEvent(new MouseEvent("dblclick", { bubbles: true }));
      while (!document.querySelector("[data-container]")) {
        if (performance.now() - start > 30_000) throw new Error("the pod did not open");
        await new Promise(requestAnimationFrame);
      }
      await new Promise(requestAnimationFrame);
      return performance.now() - start;
    });

export const podCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 12);
    await page.evaluate(async (request) => {
      await kubarium.request(request);
      await kubarium.runUntil(kubarium.scene().time + 150e6);
    }, SCALE_UP);
    await page.waitForTimeout(3000);
    const first = await openMs(page);
    await page.keyboard.press("Escape");
    await page.locator("[data-container]").waitFor({ state: "detached" });
    await page.waitForTimeout(3000);
    let again = 0;
    const task = await longestTaskMs(page, async () => (again = await openMs(page)));
    return [
      { name: "pod.first_open_ms", value: first, unit: "ms" },
      { name: "pod.open_ms", value: again, unit: "ms" },
      { name: "pod.open_task_ms", value: task, unit: "ms" },
    ];
  });
