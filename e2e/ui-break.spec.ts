// Covers: app/ui/views/machines
import { expect } from "@playwright/test";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test("a fault chosen under Break… shows its icon and can be cleared", async ({ page }) => {
  await loadPage(page);
  const worker = page.locator("section[data-host=worker-2]");
  await worker.locator(".name").click();
  await page.getByRole("button", { name: "Break…" }).click();
  await expect(page.getByRole("menuitem").first()).toContainText("Cut network");
  await page.getByRole("menuitem", { name: /Freeze worker-2/ }).click();
  await expect(page.locator("[data-caption=fault-began]")).toContainText("worker-2 is frozen.");
  await expect(worker.locator("[data-fault=machine-frozen]")).toBeVisible();
  await page.getByRole("button", { name: "Resume worker-2" }).click();
  await expect(worker.locator("[data-fault]")).toHaveCount(0);
});
