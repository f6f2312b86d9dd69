/** Empty slots, the Start and Stop actions, and the ways to an empty cluster. */
// Covers: app/ui/views/machines
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("Stop leaves a slot, Start keeps the focus, and a crash leaves no slot", async ({ page }) => {
  await open(page);
  const scheduler = page.locator('[data-process="master-2/kube-scheduler"]');
  const slot = page.locator("[data-slot]");
  await scheduler.click();
  await expect(page.locator(".selection-card")).not.toContainText("ssh");
  await page.getByRole("button", { name: "Commands" }).click();
  await expect(page.locator("[data-shell-line]").first()).toContainText(
    "ssh master-2 mv /etc/kubernetes/manifests/",
  );
  await page.locator("[data-main=stop-component]").press("Enter");
  await runFor(page, 10);
  await expect(slot).toHaveAttribute("data-slot", "master-2/kube-scheduler");
  await expect(scheduler).toBeFocused();

  await slot.getByRole("button", { name: /^Start/ }).press("Space");
  await expect(scheduler).toHaveAccessibleName(/starting/);
  await expect(scheduler).toBeFocused();
  await runFor(page, 30);
  await expect(scheduler).toHaveAttribute("data-actual", "on");

  await page.evaluate(() =>
    window.kubarium.run({ type: "crash-process", host: "master-2", process: "kube-scheduler" }),
  );
  await expect(scheduler).toHaveClass(/dead/);
  await expect(slot).toHaveCount(0);
});

test("the menu opens an empty cluster, which stays in the address until it is replaced", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "cluster", "Build a cluster");
  await expect(page).toHaveURL(/\?build$/);
  await page.reload();
  await expect(page.locator("[data-slot]:visible")).toHaveCount(11);

  await page.keyboard.press("Control+k");
  await page.getByRole("option", { name: "Start etcd on master-1" }).click();
  await expect(page.locator("[data-slot]:visible")).toHaveCount(10);

  await chooseFromMenu(page, "cluster", "New cluster");
  await page.getByRole("checkbox", { name: /^Empty/ }).uncheck();
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await expect(page).not.toHaveURL(/build/);
  await expect(page.locator("[data-slot]")).toHaveCount(0);
});
