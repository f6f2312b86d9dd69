/** The workload bar releases, breaks and rolls back, and versions show on pods and responses. */
// Covers: app/ui/views/workload-cards, app/ui/views/machines
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { unreachableControls } from "./fixtures/hit-test";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 1280, height: 720 } });

test("one click releases, breaks or rolls back, and Undo takes it back", async ({ page }) => {
  await open(page);
  const button = (id: string) => page.locator(`.workload-bar [data-action=${id}]`);
  const pods = (version: string) => page.locator(`[data-host] [data-pod-version="${version}"]`);
  const press = async (id: string, image: string): Promise<void> => {
    await button(id).click();
    await expect(page.locator(".transport .undo")).toContainText(image);
    await runFor(page, 40);
  };

  await press("release", "set image");
  await expect(pods("2.0")).toHaveCount(3);
  await expect(pods("1.0")).toHaveCount(0);
  await expect(page.locator('[data-host=users] [data-version="2.0"]')).toHaveCount(40);
  await expect(button("roll-back")).toHaveText("Roll back to 1.0");

  await press("release-broken", "set image");
  await expect(pods("broken")).toHaveCount(1);
  await expect(page.locator("[data-rollout=old]")).toHaveAccessibleName("2.0: 3 of 3 ready");
  await expect(page.locator("[data-rollout=new]")).toHaveAccessibleName("broken: 0 of 1 ready");
  await expect(page.locator("[data-host=users] [data-response=failed]")).toHaveCount(0);
  expect(await faults(page, ".workload-bar")).toEqual([]);
  expect(await unreachableControls(page)).toEqual([]);

  await press("roll-back", "rollout undo");
  await expect(pods("broken")).toHaveCount(0);
  await page.locator(".transport .undo").click();
  await expect(pods("broken")).toHaveCount(1);

  await button("more-releases").click();
  await page.getByRole("menuitem", { name: /Autoscale/ }).click();
  await runFor(page, 60);
  await expect(button("toggle-autoscaler")).toHaveAttribute("aria-pressed", "true");
  await expect(page.locator("[data-cpu-usage]")).toContainText("target 50 %");
});
