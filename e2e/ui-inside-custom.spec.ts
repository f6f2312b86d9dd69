/** The inside view of the user's controller. */
// Covers: app/ui/learn/controller-editor, app/ui/views/inside
import { expect } from "@playwright/test";
import { runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("opens from the controller's pod, and marks the line of each call", async ({ page }) => {
  await page.goto("/?controller=site&inside=my-controller");
  const caption = page.locator("[data-inside-caption]");
  await expect(caption).toContainText("is not running yet");
  const run = page.getByRole("button", { name: "Run", exact: true });
  await run.click();
  await page.locator("[data-station=end]").waitFor();
  await expect(run).toBeEnabled();
  await expect(page.locator("[data-station=copy] code")).toHaveText([
    "Site shop: replicas 3",
    "Pod: 0 found",
  ]);
  await page.locator(".where").getByRole("button", { name: "Machines" }).click();
  await runFor(page, 5);

  await page.locator('[data-entity^="pod:"]', { hasText: "my-control" }).first().dblclick();
  await page.getByRole("button", { name: /get Site shop/ }).click();
  await expect(caption).toContainText("finds Site shop");
  await expect(page.locator(".marked-line")).toContainText("k8s.get(");
  await page.getByRole("button", { name: "Next step" }).click();
  await expect(page.locator(".marked-line")).toContainText("k8s.list(");
  await page.getByRole("button", { name: "Next step" }).click();
  await expect(caption).toContainText("without a write");
  await expect(page.locator(".marked-line")).toHaveCount(0);
});
