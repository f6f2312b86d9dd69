/** The map in each layout of the control plane. */
// Covers: app/ui/views/machines
import { expect } from "@playwright/test";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";

for (const [width, height] of [
  [1366, 768],
  [390, 844],
] as const)
  test(
    `a managed control plane hides its machines until asked, at ${width} px`,
    soakUnless(width === 1366),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.goto("/?controlPlane=managed");
      const masters = page.locator("section[data-host^=master]");
      await expect(page.locator("[data-provider] [data-process]")).toHaveCount(5);
      await expect(masters).toHaveCount(0);
      await page.locator("[data-summary-of=kube-scheduler]").click();
      await expect(page.locator("[data-about]")).toContainText("you cannot change it");
      await expect(page.locator("[data-about]")).not.toContainText("ssh");
      await page.getByRole("button", { name: "Show its machines" }).click();
      await masters.locator(".name").first().click();
      await expect(page.locator("[data-zone-of]")).toHaveText(["zone-a"]);
      await expect(page.locator('[data-process="master-1/kubelet"]')).toBeVisible();
      await page.locator("[data-main=power]").click();
      await expect(masters.first()).toHaveAttribute("data-actual", "off");
      await page.getByRole("button", { name: "Hide its machines" }).click();
      await expect(page.locator("[data-provider] [data-actual=on]")).toHaveCount(5);
    },
  );

test("one machine holds the control plane and the pods, and loses both with its power", async ({ page }) => {
  await page.goto("/?controlPlane=shared&masters=1&workers=0&cloud=false");
  const machine = page.locator("section[data-host=master-1]");
  await expect(machine.locator("[data-pod]:visible")).toHaveCount(3);
  await expect(machine.locator("[data-process]:visible")).toHaveCount(7);
  await expect(machine.locator("[data-api-line]")).toHaveCount(5);
  await expect(page.locator("[data-frame=workers]")).toHaveCount(0);
  await page.locator("[data-power=master-1]").click();
  await expect(machine.locator("[data-api-line]")).toHaveCount(0);
  await expect(page.locator(".wire.endpoint.broken")).toHaveCount(3);
});
