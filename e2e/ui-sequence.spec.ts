/** The Sequence view, by keyboard only. */
// Covers: app/ui/views/sequence
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";
import { open, runFor } from "./fixtures/page";
import { shell } from "./fixtures/shell";

test("steps through a scale-up row by row, and shows an arrow's request", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "/?view=sequence&present=1");
  await page.keyboard.press("+");
  const arrows = page.locator("[data-row]:has([data-arrow])");
  await expect(arrows.first()).toContainText("scale web to 4");
  await runFor(page, 8);
  await expect(arrows).toHaveCount(10);
  await expect(arrows.last()).toBeInViewport({ ratio: 0.9 });

  for (let row = 0; row < 8; row++) await page.keyboard.press("PageDown");
  await expect(page.locator("[data-sequence-caption]")).toContainText(
    /The kubelet on worker-\d finds its pod/,
  );
  await arrows.nth(7).press("ArrowUp");
  await expect(arrows.nth(6)).toBeFocused();
  await expect(arrows.nth(6)).toHaveAccessibleName(/Scheduler .* to API server .* bind web-/);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("region", { name: "Request" })).toContainText(/POST \S+\/binding/);
  await expect(page.getByRole("region", { name: "Response" })).toContainText("201");
  expect(await faults(page, "#stage")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("region", { name: "Response" })).toBeHidden();

  await page.locator("[data-lane^=kube-scheduler]").press("Enter");
  await expect(page.locator("[data-component$=kube-scheduler]")).toBeVisible();
});

test("says why a command has no arrows, and offers its messages", async ({ page }) => {
  await open(page, "/?view=sequence");
  await shell(page, "kubectl exec deploy/web -- hostname");
  await expect(page.getByText("no component has made a decision")).toBeVisible();
  await page.getByRole("button", { name: "Show every message" }).click();
  await expect(page.locator("[data-arrow]").first()).toBeVisible();
});
