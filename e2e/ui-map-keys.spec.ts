/** The map's power buttons, and its use by keyboard. */
// Covers: app/ui/views/machines
import { expect } from "@playwright/test";
import { open } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("the map is one Tab stop, arrows reach a power button, and what opens takes the focus", async ({
  page,
}) => {
  await open(page);
  const worker = page.locator("section[data-host=worker-2]");
  await worker.waitFor();
  const play = page.locator("[data-play]");
  let stopsInMap = 0;
  for (let stop = 0; stop < 35 && !(await play.evaluate((button) => button.matches(":focus"))); stop++) {
    await page.keyboard.press("Tab");
    stopsInMap += await page.locator(".stage-view :focus").count();
  }
  await expect(play).toBeFocused();
  expect(stopsInMap).toBe(1);

  await page.keyboard.press("5");
  await expect(page.locator("[data-announcement]")).toContainText("worker-2");
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("[data-power=worker-2]")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(worker).toHaveAttribute("data-actual", "off");
  await worker.locator(".name").press("Enter");
  await page.getByRole("menuitem", { name: "Why?" }).press("Enter");
  await expect(page.locator("[data-inspector]").getByRole("tab", { name: /^Why/ })).toBeFocused();

  await page.getByRole("button", { name: "Skip to the list view" }).press("Enter");
  await expect(page.locator("#outline")).toBeFocused();
});

test("a double click on a power button acts once, and selects and opens nothing", async ({ page }) => {
  await open(page);
  await page.locator("[data-power=worker-1]").dblclick();
  await expect(page.locator("section[data-host=worker-1]")).toHaveAttribute("data-actual", "off");
  await expect(page.locator(".transport .undo")).toHaveAccessibleName(/power off worker-1/);
  await expect(page.locator(".card.selected, [data-inspector]")).toHaveCount(0);
});
