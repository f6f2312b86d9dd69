/** The Traffic view with the three-tier sample. */
// Covers: app/ui/views/traffic
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { onHost, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("the failure of db spreads to its callers, moves no card, and can be followed", async ({ page }) => {
  await open(page);
  await page.getByRole("button", { name: "Add…" }).click();
  await page.getByRole("button", { name: /^Three-tier app/ }).click();
  await expect(page.locator("[data-create]")).toBeHidden();
  await runFor(page, 70);
  await page.getByRole("button", { name: "Traffic", exact: true }).click();
  const headline = page.locator(".traffic-headline");
  await expect(headline).toContainText("All calls succeed.");
  await expect(page.locator("[data-call]")).toHaveText([/users → web/, /web → api/, /api → db/]);
  const db = page.locator('[data-traffic-node="StatefulSet/default/db"]');
  const place = await db.getAttribute("style");

  const node = await page.evaluate(
    () => Object.values(window.kubarium.scene().pods).find(({ name }) => name === "db-0")?.node ?? "",
  );
  await page.keyboard.press("m");
  await onHost(page, node, /^Power off/);
  await runFor(page, 100);
  await page.keyboard.press("r");
  await expect(headline).toContainText("Users get errors because api cannot reach db.");
  await expect(headline).toContainText(`db-0 is on ${node}, which is off.`);
  await expect(page.locator("[data-call]")).toHaveText([/HTTP 502/, /HTTP 502/, /✗ all fail/]);
  expect(await db.getAttribute("style")).toBe(place);
  expect(await faults(page, "#stage")).toEqual([]);

  await page.getByRole("button", { name: /^api → db/ }).press("Enter");
  await expect(page.locator("#stage")).toHaveAttribute("data-view", "machines");
  expect(await page.evaluate(() => window.kubarium.save())).toContain('"tcp://db:6379"');
});
