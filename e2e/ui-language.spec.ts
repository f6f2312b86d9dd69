/** Switching the language translates the page and does not affect the cluster. */
// Covers: app/ui/learn/help, app/ui/views/status, app/ui/views/workload-cards
import { expect, test as plainTest } from "@playwright/test";
import type { Page } from "@playwright/test";
import { fakeWorker } from "./fixtures/fake-worker";
import { faults } from "./fixtures/faults";
import { CLOCK, MESSAGES, makeScene } from "./fixtures/scene";
import { test } from "./fixtures/tab";

const hash = async (page: Page): Promise<string> =>
  (await page.evaluate(() => window.kubarium.history())).hash;

test("the URL selects German, and switching to English by keyboard keeps the cluster", async ({ page }) => {
  await page.goto("/?lang=de");
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.pause();
    await window.kubarium.run({ type: "power-off", host: "worker-2" });
    await window.kubarium.runUntil(window.kubarium.scene().time + 1e6);
  });
  await expect(page.locator("html")).toHaveAttribute("lang", "de");
  await expect(page.locator("[data-caption=power-lost]")).toContainText("worker-2 hat keinen Strom mehr.");

  // The scripting API returns the same text in every language.
  const { branches } = await page.evaluate(() => window.kubarium.branches());
  expect(branches.map(({ label }) => label)).toEqual(["power off worker-2"]);

  const before = await hash(page);
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Hilfe" })).toBeVisible();
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: "Help" })).toBeVisible();
  await expect(page.getByRole("button", { name: "English" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-caption=power-lost]")).toContainText("worker-2 lost power.");
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  expect(await hash(page)).toBe(before);

  // Closing Help restores the focus.
  const lessons = page.getByRole("button", { name: "Learn", exact: true });
  await lessons.focus();
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Help" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(lessons).toBeFocused();

  // English is now the stored language, and the URL no longer overrides it.
  expect(new URL(page.url()).search).toBe("");
  expect(await page.evaluate(() => localStorage.getItem("kubarium.language"))).toBe("en");
});

plainTest.describe(() => {
  plainTest.use({ locale: "de-DE" });
  plainTest("a first visit uses the browser's language, and does not store it", async ({ page }) => {
    await fakeWorker(page, { scene: makeScene(), clock: CLOCK, messages: MESSAGES });
    await page.goto("/");
    await expect(page.locator("[data-menu=learn]")).toContainText("Lernen");
    await expect(page.locator("html")).toHaveAttribute("lang", "de");
    expect(await page.evaluate(() => localStorage.getItem("kubarium.language"))).toBeNull();
  });
});

test("has no accessibility violations in German", async ({ page }) => {
  await fakeWorker(page, { scene: makeScene(), clock: CLOCK, messages: MESSAGES });
  await page.goto("/?lang=de");
  await page.locator("[data-host=worker-3] .name").waitFor();
  expect(await faults(page)).toEqual([]);
  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Hilfe" }).waitFor();
  expect(await faults(page, "[role=dialog]")).toEqual([]);
});

test("a failed worker's status stays uncovered when presenting on a portrait tablet", async ({ page }) => {
  await page.setViewportSize({ width: 768, height: 1024 });
  await page.goto("/?present=1&lang=de");
  await page.evaluate(async () => {
    const { kubarium } = window;
    await kubarium.ready;
    await kubarium.run({ type: "power-off", host: "worker-2" });
    await kubarium.runUntil(kubarium.scene().time + 45_000_000);
  });
  const card = page.locator("section[data-host=worker-2]");
  await expect(card.locator("[data-outage]")).toHaveText("kein Strom");
  await expect(card.locator("[data-belief]")).toContainText("Ready");
  const { x, width } = (await card.boundingBox())!;
  for (const part of await card.locator("[data-outage], [data-belief] b, [data-countdown] > span").all()) {
    await expect(part).toBeInViewport({ ratio: 0.9 });
    const box = (await part.boundingBox())!;
    expect.soft(box.x + box.width).toBeLessThan(x + width - 4);
  }
});
