/** Follow it: the tour on the map. */
// Covers: app/ui/views/inside, app/ui/views/tour
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test("the tour of a scale-up takes one key press per step, and resumes after Look inside", async ({
  page,
}) => {
  await loadPage(page, "/?present=1");
  await page.keyboard.press("+");
  await page.getByRole("button", { name: "Follow it" }).click();
  const current = page.locator(".tour [aria-current=step]");
  await expect(current).toHaveText("1 You");
  for (const [index, name] of [
    "API server",
    "etcd",
    "Deployment",
    "ReplicaSet",
    "scheduler",
    "kubelet",
    "kubelet",
    "EndpointSlice",
    "EndpointSlice",
    "kube-proxy",
  ].entries()) {
    await page.keyboard.press("PageDown");
    await expect(page.locator("[data-story-step]")).toHaveAttribute("data-story-step", `${index + 1}`);
    await expect(current).toContainText(name, { timeout: 20_000 });
  }
  const pods = page.locator("section[data-host] [data-pod^=web], section[data-host] [data-pod*='/web']");
  await expect(pods).toHaveCount(4);
  // The scheduler may bind the pod before the ReplicaSet's round ends, so check the map at an earlier stop.
  await page.getByRole("button", { name: "3 etcd" }).click();
  await expect(pods).toHaveCount(3);
  await page.getByRole("button", { name: "5 ReplicaSet" }).click();
  await expect(page.locator(".tour-card")).toContainText(/desired4counts3writesPod web-/);
  await expect(page.locator("[data-process$=kube-controller-manager][data-lit]")).toHaveCount(1);
  expect(await faults(page, ".tour")).toEqual([]);

  await page.getByRole("button", { name: "Look inside" }).click();
  await expect(page.locator(".opened")).toHaveAttribute("data-details", "hidden");
  await expect(page.getByText("Recent work")).toBeHidden();
  await page.locator("[data-details-toggle]").click();
  await expect(page.getByText("Recent work")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(current).toHaveText("5 ReplicaSet");
  await page.keyboard.press("ArrowLeft");
  await expect(current).toHaveText("4 Deployment");
  await page.keyboard.press("Escape");
  await expect(page.locator(".tour, [data-past]")).toHaveCount(0);
  await expect(page.locator("[data-present]").first()).toBeVisible();
  await expect(page.getByRole("button", { name: /^Pause/ })).toBeVisible();
});

test("Play ends a tour whose step is at the present", async ({ page }) => {
  await loadPage(page, "/");
  await page.evaluate(() => window.kubarium.pause());
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-3" }));
  await page.getByRole("button", { name: "Follow it" }).click();
  await expect(page.locator(".tour")).toHaveAttribute("data-tour", "done");
  await expect(page.locator("[data-past]")).toHaveCount(0);
  const before = await page.evaluate(() => window.kubarium.scene().time);
  await page.locator("[data-control=play]").click();
  await expect(page.locator(".tour")).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => window.kubarium.scene().time)).toBeGreaterThan(before);
});
