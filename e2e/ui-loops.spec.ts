/** The Loops view: a scale, a stopped controller manager, Follow it, and small frames. */
// Covers: app/ui/views/loops
import { expect } from "@playwright/test";
import type { Locator, Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { layoutProblems } from "./fixtures/layout-problems";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 1366, height: 768 } });

const loop = (page: Page, id: string): Locator => page.locator(`[data-reconciler="${id}"]`);

async function openLoops(page: Page): Promise<void> {
  await open(page, "/?view=loops");
  await expect(loop(page, "replicaset")).toHaveAccessibleName(
    "The ReplicaSet controller is settled: 3 desired, 3 exist.",
  );
}

async function scaleUp(page: Page): Promise<void> {
  await page.locator("#stage .scaler button").last().click();
  await page.locator(".transport .undo", { hasText: "scale" }).waitFor();
  await runFor(page, 3);
}

test("Follow it shows who creates, places and starts a pod", async ({ page }) => {
  await openLoops(page);
  await scaleUp(page);
  await expect(loop(page, "scheduler")).toHaveAttribute("data-observed", "4");
  await page.keyboard.press("g");
  const stops = [
    [4, /^deployment$/, /^ReplicaSet.*Spec: 4 replicas/],
    [5, /^replicaset$/, /^Pod.*Spec: no node/],
    [6, /^scheduler$/, /^Pod.*Spec: worker-\d\. Status: Pending/],
    [7, /^kubelet\//, /^Pod.*Status: Ready/],
  ] as const;
  for (let stop = 1; stop < 4; stop++) {
    await page.locator(`[data-stop="${stop}"]`).waitFor();
    await page.keyboard.press("ArrowRight");
  }
  for (const [stop, actor, record] of stops) {
    await page.locator(`[data-stop="${stop}"]`).waitFor();
    await expect(page.locator("[data-reconciler][data-acting]")).toHaveAttribute("data-reconciler", actor);
    await expect(page.locator("[data-record][data-acting]")).toHaveAccessibleName(record);
    await expect(page.locator("[data-leg]")).toHaveText(["1 watch", "2 write", "3 store"]);
    await page.keyboard.press("ArrowRight");
  }
  await expect(page.locator(".tour-card")).toHaveCount(0);
});

test("a stopped controller manager keeps its numbers, while etcd has the change", async ({ page }) => {
  await openLoops(page);
  await loop(page, "deployment").click({ button: "right" });
  await page.getByRole("menuitem", { name: /^Stop/ }).first().click();
  await page.locator(".transport .undo").waitFor();
  // The kubelet needs a moment to stop the static pod, and another master takes over after the lease's 15 seconds.
  await runFor(page, 3);
  await expect(loop(page, "deployment")).toHaveAttribute("data-state", "stopped");
  await scaleUp(page);
  await expect(page.locator('[data-record="Deployment/default/web"]')).toContainText("4 replicas");
  await expect(page.locator("[data-record] [data-unmet]")).toHaveText(["3 ready"]);
  await expect(loop(page, "deployment")).toHaveAttribute("data-desired", "3");
  expect(await faults(page, "#stage")).toEqual([]);
  await runFor(page, 30);
  await expect(loop(page, "replicaset")).toHaveAttribute("data-observed", "4");
  await loop(page, "replicaset").press("Enter");
  await expect(page).toHaveURL(/inside=.*replicaset-controller/);
});

test("a paused Deployment is held, and a presentation keeps the status", async ({ page }) => {
  await openLoops(page);
  await page.evaluate(() => {
    const path = "/apis/apps/v1/namespaces/default/deployments/web";
    const headers = { "content-type": "application/merge-patch+json" };
    void window.kubarium.request({ method: "PATCH", path, headers, body: { spec: { paused: true } } });
  });
  await page.locator(".transport .undo").waitFor();
  await runFor(page, 3);
  await expect(loop(page, "deployment")).toHaveAttribute("data-state", "held");
  await expect(loop(page, "deployment")).toContainText("paused");
  await expect(page.locator('[data-record^="EndpointSlice/"]')).toContainText("3 ready pods");
  await page.keyboard.press("p");
  await expect(page.locator(".state-line .health")).toBeVisible();
});

test("the diagram fits 700×400 and a phone, without scrolling or small text", async ({ page }) => {
  await openLoops(page);
  await scaleUp(page);
  for (const [width, height, form, font] of [
    [700, 400, "compact", "14px"],
    [390, 844, "stacked", "14px"],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(page.locator(".loops-board")).toHaveAttribute("data-form", form);
    await expect(page.locator(".loops-board")).toHaveCSS("font-size", font);
    await expect(page.locator(".loops-board")).toBeInViewport({ ratio: 1 });
    await expect(loop(page, "kube-proxy/worker-3")).toBeInViewport({ ratio: 1 });
    expect(await page.locator(".loops-board").ariaSnapshot()).toContain(
      "cloud-controller-manager is settled",
    );
    await expect.poll(() => layoutProblems(page, ".panels")).toEqual([]);
  }
});
