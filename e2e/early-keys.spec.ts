/** Keys that are pressed before the code that they are meant for has loaded. */
// Covers: app/ui/pages/slide-figure, app/ui/teach/deck, app/ui/teach/lecture, app/ui/views/tour
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { loadPage, open, runFor, settled } from "./fixtures/page";
import { hold } from "./fixtures/requests";
import { test } from "./fixtures/tab";

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

const expectPosition = (page: Page, position: string): Promise<void> =>
  expect(page.locator("[data-slide-position]")).toHaveAttribute("data-slide-position", position);

const WAYS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  "its address": (page) => page.goto("/?lecture"),
  "the menu": (page) => open(page).then(() => chooseFromMenu(page, "lectures", "Kubernetes architecture")),
};

for (const [way, start] of Object.entries(WAYS))
  test(`a lecture from ${way} gets the keys that came before its code, in order`, async ({ page }) => {
    const release = await hold(page, /\/assets\/open-[\w-]{8}\.js/);
    await start(page);
    await press(page, "PageDown", "7", "1", "Backspace", "Enter", "PageDown", "ArrowRight");
    // The key between these two only ends the first blackout.
    await press(page, "b", "PageDown", ".");
    await expect(page.locator("[data-slide]")).toHaveCount(0);
    release("continue");
    await settled(page);
    await expectPosition(page, "7.3");
    await expect(page.locator(".blackout")).toBeVisible();
  });

test("a slide takes a number, a blackout and the spotlight before its bar and overlays", async ({ page }) => {
  const release = await hold(page, /\/assets\/(?:deck-bar|input-layers)-.*\.js/);
  await page.goto("/?lecture");
  await expectPosition(page, "1.1");
  await press(page, "s", "b", "PageDown", "3", "Enter");
  await expectPosition(page, "3.1");
  release("continue");
  await settled(page);
  await expect(page.locator(".blackout, .spotlight")).toHaveCount(0);
});

test("a deck that resumes gets the number that was typed meanwhile", async ({ page }) => {
  await loadPage(page, "/?lecture&slide=7");
  await press(page, "Escape");
  await settled(page);
  await press(page, "F5", "3", "Enter");
  await expectPosition(page, "3.1");
});

test("a tour gets the presses that came before its code", async ({ page }) => {
  const release = await hold(page, /\/assets\/tour-[\w-]{8}\.js/);
  await open(page);
  await press(page, "+");
  await runFor(page, 10);
  await press(page, "g", "PageDown", "PageDown");
  await expect(page.locator(".tour")).toHaveCount(0);
  release("continue");
  await settled(page);
  expect(await page.evaluate(() => window.kubarium.steps())).toMatchObject({ index: 2 });
});

test("a slide's figure gets the press that came before its code", async ({ page }) => {
  const code = /\/assets\/start-[\w-]{8}\.js/;
  const release = await hold(page, code);
  await Promise.all([
    page.waitForRequest(code),
    page.goto("/?figure&lecture&slide=7", { waitUntil: "commit" }),
  ]);
  await press(page, "ArrowRight");
  release("continue");
  await expectPosition(page, "7.2");
});
