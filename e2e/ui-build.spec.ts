/** Building a cluster from empty machines: slots, the checklist and "Start the rest". */
// Covers: app/ui/learn/checklist, app/ui/views/machines
import { expect, type Locator, type Page } from "@playwright/test";
import { loadPage, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ fastClocks: "worker" });

const metLines = (page: Page): Locator => page.locator("[data-goal][data-met=true]");
const slot = (page: Page, id: string): Locator => page.locator(`[data-slot="${id}"]`);

const machineBoxes = (page: Page): Promise<string[]> =>
  page
    .locator("section[data-host]")
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

async function openEmpty(page: Page, query = ""): Promise<void> {
  await loadPage(page, `/?build${query}`);
  await expect(page.locator("[data-goal][data-met=false]")).toHaveCount(8);
}

async function startAndRun(page: Page, ...ids: string[]): Promise<void> {
  for (const id of ids) await slot(page, id).locator(".slot-start").click();
  await runFor(page, 45);
}

test("a clicker leads from empty machines to served users, and no machine moves", async ({ page }) => {
  await openEmpty(page, "&present=1");
  const boxes = await machineBoxes(page);
  // The presenter keeps clicking. A press too many has no effect on the checklist.
  const metAfterPress = async (): Promise<number> => {
    await page.keyboard.press("PageDown");
    expect(await machineBoxes(page)).toEqual(boxes);
    return metLines(page).count();
  };
  await expect.poll(metAfterPress, { intervals: [300], timeout: 200_000 }).toBe(8);
  expect(await machineBoxes(page)).toEqual(boxes);
  await expect(page.locator("[data-slot]")).toHaveCount(0);

  await page.evaluate(() => window.kubarium.goTo(window.kubarium.scene().openedAt));
  await expect(metLines(page)).toHaveCount(0);
});

test("a status that wraps to two lines moves no machine", async ({ page }) => {
  await openEmpty(page, "&present=1");
  const boxes = await machineBoxes(page);
  await page.evaluate(() => window.kubarium.pause());
  await startAndRun(page, "master-1/etcd");
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  const title = page.locator("[data-menu=problems] .health-title");
  await title.evaluate((element) => (element.style.maxWidth = "3em"));
  await runFor(page, 1);
  expect(await machineBoxes(page)).toEqual(boxes);
});

test("the worst order is explained and ends complete; a link restores it, and Clear empties it", async ({
  page,
}) => {
  await openEmpty(page);
  await page.evaluate(() => window.kubarium.pause());
  const start = (...ids: string[]): Promise<void> => startAndRun(page, ...ids);
  const cause = page.locator("[data-goal] [data-cause]");
  await start("worker-1/kube-proxy", "worker-1/kubelet", "worker-2/kubelet");
  await start("master-1/kube-scheduler", "master-1/kube-controller-manager", "master-1/kube-apiserver");
  await expect(cause).toContainText("etcd is not running, so");
  await start("master-1/etcd");
  await expect(cause).toHaveAttribute("data-cause", "exits-without");
  await start("worker-1/containerd", "worker-2/containerd");
  await expect(cause).toHaveAttribute("data-cause", "uninitialized");
  await start("master-1/cloud-controller-manager");
  await expect(cause).toContainText("kube-proxy is not running, so");
  await start("worker-1/kube-proxy");
  await expect(metLines(page)).toHaveCount(8);

  const link = await page.evaluate(() => window.kubarium.link());
  await page.goto("about:blank");
  await page.goto(link);
  await expect(metLines(page)).toHaveCount(8, { timeout: 120_000 });
  await page.locator("[data-action=clear]").click();
  await expect(page.locator("[data-goal][data-met=false]")).toHaveCount(8);
});

test("Start the rest waits for a machine without power, and ends on Pause, Stop and Undo", async ({
  page,
}) => {
  await openEmpty(page);
  await page.evaluate(async () => {
    await window.kubarium.run({ type: "power-off", host: "master-1" });
    await window.kubarium.run({ type: "power-off", host: "worker-1" });
    await window.kubarium.run({ type: "power-off", host: "worker-2" });
  });
  const rest = page.locator("[data-action=start-rest]");
  await rest.click();
  await expect(page.locator(".checklist footer")).toContainText("master-1 has no power");
  await page.evaluate(() => window.kubarium.run({ type: "power-on", host: "master-1" }));
  await expect(slot(page, "master-1/etcd")).toHaveCount(0);
  for (const interrupt of [
    () => rest.click(),
    () =>
      page.evaluate(() =>
        window.kubarium.run({ type: "stop-component", host: "master-1", component: "etcd" }),
      ),
    () => page.evaluate(() => window.kubarium.undo()),
  ]) {
    await expect(rest).toHaveAttribute("data-running", "true");
    await interrupt();
    await expect(rest).toHaveAttribute("data-running", "false");
    await rest.click();
  }
});

test("a worker shows its taint, and the component that its kube-proxy waits for", async ({ page }) => {
  await openEmpty(page);
  await page.evaluate(() => window.kubarium.pause());
  await startAndRun(page, "master-1/etcd", "master-1/kube-apiserver", "master-1/kube-controller-manager");
  await startAndRun(page, "worker-1/containerd", "worker-1/kubelet", "worker-1/kube-proxy");
  const taint = page.getByRole("img", { name: "taint: uninitialized" });
  const proxy = page.locator('[data-process="worker-2/kube-proxy"]');
  await expect(taint).toBeVisible();
  await expect(proxy).toHaveAccessibleName(/needs scheduler/);

  await startAndRun(page, "master-1/kube-scheduler", "master-1/cloud-controller-manager");
  await expect(taint).toHaveCount(0);
  await expect(proxy).toHaveAccessibleName(/needs containerd/);
});
