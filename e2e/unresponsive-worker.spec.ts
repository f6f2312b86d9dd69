/** The page warns of an unresponsive worker, clears the warning on recovery, and offers to stop it and rewind. */
// Covers only what every spec depends on.
import { expect } from "@playwright/test";
import type { Page } from "@playwright/test";
import { hang } from "./fixtures/hang";
import { test } from "./fixtures/unpainted";

/** Opens the page with a fake clock, pauses the cluster and performs one action. */
async function open(page: Page): Promise<void> {
  await page.clock.install();
  await page.goto("/");
  await page.evaluate(() => kubarium.ready);
  await page.evaluate(() => kubarium.pause());
  await page.evaluate(() => kubarium.run({ type: "power-off", host: "worker-1" }));
}

/** Blocks the worker, and advances the page's clock by 12 s without user input. */
async function hangs(page: Page): Promise<() => void> {
  const release = await hang(page);
  await page.clock.runFor(12_000);
  return release;
}

test("a hung simulation can be stopped without losing any action", async ({ page }) => {
  await open(page);
  await page.evaluate(() => kubarium.run({ type: "power-off", host: "worker-2" }));
  const before = await page.evaluate(() => kubarium.history());
  await hangs(page);
  const note = page.getByRole("alert").filter({ hasText: "is not responding" });
  await expect(note).toBeVisible();
  await note.getByRole("button", { name: /restore the session/ }).click();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(page.locator("section[data-host=worker-2]")).toHaveAttribute("data-actual", "off");
  const again = await page.evaluate(() => kubarium.history());
  expect(again).toEqual(before);

  await hangs(page);
  await note.getByRole("button", { name: /undo the last action/ }).click();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(page.locator("section[data-host=worker-2]")).not.toHaveAttribute("data-actual", "off");
  const { history } = await page.evaluate(() => kubarium.history());
  expect(history.entries).toEqual(before.history.entries.slice(0, 1));
});

test("a worker that has lost its cluster gives the error screen, which restores the session", async ({
  page,
}) => {
  await open(page);
  // Evaluating the entry again replaces the message handler by one without a cluster.
  await page.workers()[0]?.evaluate("import(`${location.href}?again`).then(() => undefined)");
  const screen = page.getByRole("alert").filter({ has: page.locator("details") });
  await expect(screen).toContainText("the worker has lost its cluster");
  await screen.getByRole("button", { name: "Restore the session" }).click();
  await expect(screen).toBeHidden();
  await page.evaluate(() => kubarium.run({ type: "power-on", host: "worker-1" }));
  expect((await page.evaluate(() => kubarium.history())).history.entries).toHaveLength(2);
});

test("the warning disappears when the simulation responds again", async ({ page }) => {
  await open(page);
  const release = await hangs(page);
  const note = page.locator("[data-silence]");
  await expect(note).toBeVisible();
  release();
  await expect(note).toBeHidden();
});
