// Covers: app/ui/views/machines
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { onHost, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const runUntilMasters = (page: Page, names: string[]): Promise<void> =>
  expect(async () => {
    await runFor(page, 20);
    await expect(page.locator("[data-kind=master] .name")).toHaveText(names, { timeout: 500 });
  }).toPass();

test("masters are replaced, removed and added, and the quorum follows", async ({ page }) => {
  await open(page);
  const quorum = page.locator("[data-quorum]");
  await expect(quorum).toContainText("2 of 3 needed");
  await onHost(page, "master-1", /Replace this master/);
  await runUntilMasters(page, ["master-2", "master-3", "master-4"]);
  await onHost(page, "master-2", /Remove this master/);
  await onHost(page, "master-3", /Remove this master/);
  await runUntilMasters(page, ["master-4"]);
  await expect(quorum).toContainText("1 of 1 needed");

  await page.locator("[data-kind=master] .name").click({ button: "right" });
  const remove = page.getByRole("menuitem", { name: /Remove this master/ });
  await expect(remove).toBeDisabled();
  await expect(remove).toContainText("A cluster needs at least one master.");
  await page.keyboard.press("Escape");

  await chooseFromMenu(page, "cluster", "Add a master");
  await runUntilMasters(page, ["master-4", "master-5"]);
  await runFor(page, 60);
  await expect(quorum).toContainText("2 of 2 needed");
  await expect(page.getByRole("status")).toContainText("Healthy");
});
