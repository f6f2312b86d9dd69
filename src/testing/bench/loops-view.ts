/** Benchmarks opening the Loops view among 1,000 pods. The limit is 150 ms. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, longestTaskMs, openWithWorkers } from "./page";

declare const kubarium: {
  request(request: object): Promise<unknown>;
  scene(): { readonly time: number };
  runUntil(time: number): Promise<unknown>;
};

const SCALE = {
  method: "PUT",
  path: "/apis/apps/v1/namespaces/default/deployments/web/scale",
  body: { metadata: { name: "web", namespace: "default" }, spec: { replicas: 1000 } },
};

/** Time from the click until the loops are rendered with all pods. */
const openMs = (page: Page): Promise<number> =>
  page.getByRole("button", { name: "Loops", exact: true }).evaluate(async (button: HTMLElement) => {
    const began = performance.now();
    button.click();
    while (!document.querySelector("[data-reconciler]")) await new Promise(requestAnimationFrame);
    const elapsed = performance.now() - began;
    if (!document.querySelector('[data-reconciler=replicaset][data-observed="1000"]'))
      throw new Error("the workload does not have 1,000 pods");
    return elapsed;
  });

export const loopsViewCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 12);
    await page.evaluate(async (scale) => {
      await kubarium.request(scale);
      await kubarium.runUntil(kubarium.scene().time + 150e6);
    }, SCALE);
    await page.waitForTimeout(3000);
    const first = await openMs(page);
    await page.getByRole("button", { name: "Machines", exact: true }).click();
    await page.waitForTimeout(3000);
    let again = 0;
    const task = await longestTaskMs(page, async () => (again = await openMs(page)));
    return [
      { name: "loops-view.first_open_ms", value: first, unit: "ms" },
      { name: "loops-view.open_ms", value: again, unit: "ms" },
      { name: "loops-view.open_task_ms", value: task, unit: "ms" },
    ];
  });
