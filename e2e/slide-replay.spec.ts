/** Changing a slide in class, with the keyboard alone. */
// Covers: app/ui/teach/replay, app/ui/teach/deck, app/ui/views/slide
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { startClassServer } from "./fixtures/class-server";
import { skipPainting } from "./fixtures/painting";
import { test } from "./fixtures/tab";
import { presentDeck } from "./fixtures/page";

const DECK = readFileSync(new URL("../src/app/ui/teach/replay/testdata/probes.txt", import.meta.url), "utf8");

async function openEditor(page: Page): Promise<void> {
  await page.keyboard.press("Shift+R");
  await expect(page.locator("[data-replay-editor] .cm-content")).toBeFocused();
}

async function changeAndReset(page: Page): Promise<void> {
  const [caption, changes] = [page.locator("[data-slide-caption]"), page.locator("[data-slide-changes]")];
  await openEditor(page);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-replay]")).toHaveCount(0);
  await expect(caption).toHaveText("Written opening.");

  await openEditor(page);
  await page.keyboard.type("-8");
  await page.keyboard.press("Control+Enter");
  await expect(page.locator("[data-replay-error]")).toContainText("Invalid value: -8");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(changes).toContainText("periodSeconds: 2 → 8");
  await expect(page.locator("[data-slide-code]")).toContainText("periodSeconds: 8");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(caption).toContainText("api is no longer ready");
  expect(await page.evaluate(() => window.kubarium.deck.save({ format: "markdown" }))).toBe(DECK);

  await openEditor(page);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Reset" }).press("Enter");
  await expect(caption).toHaveText("Written opening.");
  await expect(changes).toHaveCount(0);
}

test("a changed value plays the slide again until Reset, also for the speaker and a phone", async ({
  browser,
  context,
  page,
}) => {
  const server = await startClassServer();
  const phone = await browser.newPage({ viewport: { width: 390, height: 760 } });
  try {
    await presentDeck(page, DECK, server.teacher);
    await changeAndReset(page);
    const speaker = await context.newPage();
    await speaker.goto(new URL("/?console", page.url()).href);
    await phone.addInitScript(skipPainting);
    await phone.goto(server.address);
    await openEditor(page);
    await page.keyboard.type("8");
    await page.keyboard.press("PageDown");
    for (const screen of [page, speaker, phone]) {
      await expect(screen.locator("[data-slide-changes]")).toContainText("periodSeconds: 2 → 8");
      await expect(screen.locator("[data-slide-code]")).toContainText("periodSeconds: 8");
    }
    await expect(speaker.locator("body")).not.toContainText("Written notes.");
  } finally {
    await phone.close();
    await server.stop();
  }
});
