/** `kubarium.settled()`. No check after it retries. */
// Covers: app/ui/teach/deck, app/ui/views/current-view
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { loadPage, open, runFor, settled } from "./fixtures/page";
import { hold } from "./fixtures/requests";
import { test } from "./fixtures/tab";

const countOf = (page: Page, selector: string): Promise<number> => page.locator(selector).count();

test("waits for a lazy part, and for a view's answer at each instant", async ({ page }) => {
  const release = await hold(page, /\/assets\/help-overlay-/);
  await open(page, "/?view=loops");
  const pods = '[data-record^="Pod/"]';
  const { time } = await page.evaluate(() => window.kubarium.scene());
  expect(await countOf(page, pods)).toBe(3);
  await page.keyboard.press("+");
  await runFor(page, 20);
  expect(await countOf(page, pods)).toBe(4);
  await page.evaluate((at) => window.kubarium.goTo(at), time);
  await settled(page);
  expect(await countOf(page, pods)).toBe(3);

  await page.keyboard.press("?");
  await expect(page.evaluate(() => window.kubarium.settled({ timeout: 500 }))).rejects.toThrow("loading");
  release("continue");
  await settled(page);
  expect(await countOf(page, "[role=dialog]")).toBe(1);
});

test("comes while the cluster runs at full speed", async ({ page }) => {
  await loadPage(page, "/?view=application");
  await page.evaluate(() => window.kubarium.setPace({ mode: "max" }));
  await page.keyboard.press("l");
  await settled(page);
  expect(await countOf(page, ".panels > :not(.loading)")).toBe(1);
});

for (const query of ["lesson=01-want-three-have-three", "lab=networking"])
  test(`waits for the setup of ?${query}`, async ({ page }) => {
    await loadPage(page, `/?${query}`);
    expect(await countOf(page, "[data-ready=true]")).toBe(1);
  });

test("waits for a lecture from the menu, and for a jump", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "lectures", "Kubernetes architecture");
  await settled(page);
  expect(await countOf(page, '[data-moment="0"]')).toBe(1);
  await page.keyboard.type("7\n");
  await page.keyboard.press("PageDown");
  await settled(page);
  expect(await countOf(page, '[data-slide-position="7.2"]')).toBe(1);
});
