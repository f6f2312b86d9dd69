/** Benchmarks the Objects view with 12 workloads and 500 pods. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, longestTaskMs, openWithWorkers } from "./page";

declare const kubarium: {
  request(request: object): Promise<unknown>;
  scene(): { readonly time: number };
  runUntil(time: number): Promise<unknown>;
  resume(): Promise<unknown>;
};

const DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
/** Replica counts of the workloads other than web, which has 3. Workloads with 8 pods render the most cards. */
const REPLICAS = [8, 8, 8, 8, 8, 76, 76, 76, 76, 76, 77];
const PODS = 500;

const send = (page: Page, method: string, path: string, body?: object): Promise<unknown> =>
  page.evaluate((request) => kubarium.request(request), { method, path, body });

async function addWorkload(page: Page, name: string, replicas: number): Promise<void> {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: "nginx" }] } };
  const metadata = { name };
  await send(page, "POST", DEPLOYMENTS, {
    metadata,
    spec: { replicas, selector: { matchLabels: labels }, template },
  });
  const spec = { selector: labels, ports: [{ port: 80 }] };
  await send(page, "POST", "/api/v1/namespaces/default/services", { metadata, spec });
}

/** Times from the click until the first card, and until all pods are rendered. */
const switchMs = (page: Page): Promise<number[]> =>
  page.getByRole("button", { name: "Objects", exact: true }).evaluate(async (button: HTMLElement, pods) => {
    const began = performance.now();
    button.click();
    const times: number[] = [];
    for (const count of [1, pods]) {
      while (document.querySelectorAll(".objects [data-pod]").length < count)
        await new Promise(requestAnimationFrame);
      times.push(performance.now() - began);
    }
    return times;
  }, PODS);

export const objectsCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await openWithWorkers(page, url, 6);
    for (const [at, replicas] of REPLICAS.entries()) await addWorkload(page, `app-${at}`, replicas);
    await page.evaluate(() => kubarium.runUntil(kubarium.scene().time + 120e6));
    await switchMs(page);
    await page.getByRole("button", { name: "Machines", exact: true }).click();
    await page.waitForTimeout(3000);
    let times: number[] = [];
    const switching = await longestTaskMs(page, async () => (times = await switchMs(page)));
    const using = await longestTaskMs(page, async () => {
      await page.locator('[data-object="Deployment/app-5"]').click();
      await send(page, "DELETE", `${DEPLOYMENTS}/app-5`);
      await page.evaluate(() => kubarium.resume());
      await page.waitForTimeout(10_000);
    });
    return [
      { name: "objects.switch_ms", value: times[0] ?? 0, unit: "ms" },
      { name: "objects.all_drawn_ms", value: times[1] ?? 0, unit: "ms" },
      { name: "objects.switch_task_ms", value: switching, unit: "ms" },
      { name: "objects.longest_task_ms", value: using, unit: "ms" },
    ];
  });
