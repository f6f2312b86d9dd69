/** The stage's actions on a real cluster. `cluster/integration/story.test.ts` tests the failures themselves. */
// Covers: app/ui/views/machines, app/ui/views/status, app/ui/views/workload-cards
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import type { Locator, Page } from "@playwright/test";
import { loadPage, onHost, open, runFor } from "./fixtures/page";
import type { WorkerApiResponse, HistoryResponse } from "../src/app/worker/protocol/protocol";
import { test } from "./fixtures/tab";
import { selectFocused } from "./fixtures/workloads";

const card = (page: Page, host: string): Locator => page.locator(`section[data-host=${host}]`);
const health = (page: Page): Locator => page.getByRole("status");
const readyWeb = (page: Page): Locator => page.locator('[data-pod^="default/web-"][data-fill=full]');

/** Reads an object from the simulated API server, advancing the clock until the response arrives. */
async function get<T>(page: Page, path: string): Promise<T> {
  const answer: WorkerApiResponse = await page.evaluate(
    (asked) => window.kubarium.request({ method: "GET", path: asked }),
    path,
  );
  expect(answer.status).toBe(200);
  return answer.body as T;
}

const WEB = "/apis/apps/v1/namespaces/default/deployments/web";

interface Deployment {
  readonly status: { readonly readyReplicas?: number; readonly updatedReplicas?: number };
}

test("the cluster starts, and its clock runs", async ({ page }) => {
  await loadPage(page);
  await expect(card(page, "worker-3")).toHaveAttribute("data-believed", "Ready");
  await expect(health(page)).toContainText("etcd 3 of 3");
  await expect(readyWeb(page)).toHaveCount(3);
  const clock = page.locator("[data-clock]");
  const before = await clock.textContent();
  await expect(clock).not.toHaveText(before ?? "");
});

test("a crashed process is restarted, a deleted pod replaced", async ({ page }) => {
  await open(page);
  // A collapsed machine expands when it is selected.
  await page.locator("section[data-host=master-1] .name").click();
  const scheduler = page.locator('[data-process="master-1/kube-scheduler"]');
  await scheduler.click({ button: "right" });
  await page.getByRole("menuitem", { name: /Crash kube-scheduler/ }).click();
  await expect(scheduler).toHaveAttribute("data-actual", "off");
  await runFor(page, 60);
  await expect(scheduler).toHaveAttribute("data-actual", "on");

  const pod = readyWeb(page).first();
  const name = (await pod.getAttribute("data-pod")) ?? "";
  await pod.click({ button: "right" });
  await page.getByRole("menuitem", { name: /Delete pod/ }).click();
  await runFor(page, 60);
  await expect(page.locator(`[data-pod="${name}"]`)).toHaveCount(0);
  await expect(readyWeb(page)).toHaveCount(3);
});

test("a new image rolls out", async ({ page }) => {
  await open(page);
  await selectFocused(page);
  await page.getByRole("button", { name: "Image…" }).click();
  await page.getByRole("textbox", { name: /Which image/ }).fill("kubarium/web:2.0");
  await page.keyboard.press("Enter");
  await page.evaluate(() =>
    window.kubarium.runUntil((scene) =>
      Object.values(scene.workloads).some(({ name, rolling }) => name === "web" && rolling),
    ),
  );
  await expect(page.locator('[data-workload="Deployment/default/web"]')).toContainText("At most 4");
  await runFor(page, 90);
  await expect(readyWeb(page)).toHaveCount(3);
  const { status } = await get<Deployment>(page, WEB);
  expect(status).toMatchObject({ updatedReplicas: 3, readyReplicas: 3 });
});

test("workers join, are cordoned, and leave", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "cluster", "Add a worker");
  await runFor(page, 60);
  await expect(card(page, "worker-4")).toHaveAttribute("data-believed", "Ready");
  await onHost(page, "worker-4", /^Cordon/);
  await runFor(page, 2);
  await expect(card(page, "worker-4").locator("[data-cordon]")).toHaveText("cordoned");
  await onHost(page, "worker-4", /Remove this worker/);
  await runFor(page, 120);
  await expect(card(page, "worker-4")).toHaveCount(0);
});

test("a network partition is created and healed", async ({ page }) => {
  await open(page);
  await card(page, "worker-3").locator(".name").click();
  await page.keyboard.press("x");
  await page.keyboard.press("Control+Enter");
  await expect(page.locator('[data-cut="worker-3 *"]')).toBeVisible();
  await runFor(page, 70);
  await expect(card(page, "worker-3")).toHaveAttribute("data-believed", "NotReady");
  await expect(card(page, "worker-3")).toHaveAttribute("data-actual", "on");
  await page.locator('[data-cut="worker-3 *"]').click();
  await runFor(page, 30);
  await expect(page.locator("[data-cut]")).toHaveCount(0);
  await expect(card(page, "worker-3")).toHaveAttribute("data-believed", "Ready");
});

const history = (page: Page): Promise<HistoryResponse> => page.evaluate(() => window.kubarium.history());

test("stepping forward and rewinding restores a byte-identical history", async ({ page }) => {
  await open(page);
  await page.keyboard.press("Home");
  await expect(page.locator("[data-clock]")).toHaveText("00:00.0");
  const start = await history(page);
  await page.keyboard.press("ArrowRight");
  await expect.poll(async () => (await history(page)).time).toBeGreaterThan(start.time);
  await page.keyboard.press("f");
  const before = await history(page);
  await onHost(page, "worker-1", /Power off/);
  await runFor(page, 100);
  await expect(card(page, "worker-1")).toHaveAttribute("data-believed", "NotReady");
  await page.keyboard.press("z");
  await expect(card(page, "worker-1")).toHaveAttribute("data-actual", "on");
  const after = await history(page);
  expect(after.hash).toBe(before.hash);
  expect(after.time).toBe(before.time);
  await page.keyboard.press("Home");
  await expect.poll(async () => (await history(page)).hash).toBe(start.hash);
});

test("creates an on-premises cluster with one master", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "cluster", "New cluster");
  await page.getByText("1", { exact: true }).click();
  await page.getByText("On-premises").click();
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await expect(health(page)).toContainText("etcd 1 of 1");
  await expect(card(page, "master-2")).toHaveCount(0);
  await expect(page.locator("[data-host=cloud]")).toHaveCount(0);
  await expect(page.locator("[data-process$=cloud-controller-manager]")).toHaveCount(0);
});
