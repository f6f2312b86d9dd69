/** Slow rewinds. A phone has no standby clusters, so each rewind there replays from the start. */
// Covers: app/ui/panels/timeline
import { expect, type Page } from "@playwright/test";
import { loadPage, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 390, height: 844 } });

const saved = (page: Page): Promise<string> => page.evaluate(() => window.kubarium.save());

test("a slow rewind shows its progress, and cancelling it changes nothing", async ({ page }) => {
  test.slow();
  await loadPage(page);
  await runFor(page, 1200);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await runFor(page, 5);
  const before = await saved(page);
  const card = page.locator("[data-seek]");

  const action = page.evaluate(async () => {
    await window.kubarium.goTo(window.kubarium.scene().time - 20e6);
    return window.kubarium.run({ type: "power-off", host: "worker-2" }).catch(String);
  });
  await card.getByRole("button", { name: "Cancel" }).click();
  expect(await action).toContain("cancelled");
  await expect(card).toBeHidden();
  expect(await saved(page)).toBe(before);

  const undo = page.evaluate(() => window.kubarium.undo().catch(String));
  await card.getByRole("progressbar").waitFor();
  await page.keyboard.press("Escape");
  expect(await undo).toContain("cancelled");
  expect(await saved(page)).toBe(before);

  await page.evaluate(() => window.kubarium.undo());
  await expect(card).toBeHidden();
  expect((await page.evaluate(() => window.kubarium.history())).history.entries).toEqual([]);
});
