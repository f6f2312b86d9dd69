/** Switching between views, and exporting them. */
// Covers: app/ui/views/loops, app/ui/views/objects, app/ui/views/sequence, app/ui/views/application
import { readFileSync } from "node:fs";
import { expect, type Page } from "@playwright/test";
import { enterHostedPage, onTestServer } from "./fixtures/hosted-page";
import { chooseFromMenu } from "./fixtures/menu";
import { test } from "./fixtures/tab";
import { open } from "./fixtures/page";

async function exported(page: Page, format: string): Promise<Buffer> {
  await chooseFromMenu(page, "share", "Export…");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: format }).check();
  if (format === "Handout") await enterHostedPage(dialog);
  const button = dialog.getByRole("button", { name: "Export" });
  await expect(button).toBeEnabled({ timeout: 90_000 });
  const [saved] = await Promise.all([page.waitForEvent("download"), button.click()]);
  await page.keyboard.press("Escape");
  return readFileSync(await saved.path());
}

test("the address names the view, and a handout opens the run in it", async ({ page }) => {
  await open(page, "/?view=objects");
  const stage = page.locator("#stage");
  await expect(stage).toContainText("ReplicaSet");
  expect(String(await exported(page, "Mermaid text"))).toMatch(/^flowchart[^]*ReplicaSet/);
  expect((await exported(page, "Picture")).toString("latin1", 1, 4)).toBe("PNG");
  await page.keyboard.press("m");
  await expect(stage).toHaveAttribute("data-view", "machines");
  await expect(page).not.toHaveURL(/view=/);
  await page.evaluate(async () => {
    await window.kubarium.run({ type: "power-off", host: "worker-1" });
    await window.kubarium.runUntil(window.kubarium.scene().time + 60e6);
  });
  await page.getByRole("button", { name: "Sequence" }).click();
  await expect(page).toHaveURL(/view=sequence/);

  const handout = await page.context().newPage();
  await page.bringToFront();
  await handout.setContent(String(await exported(page, "Handout")));
  await expect(handout.getByRole("listitem").first()).toHaveText(/^00:00\.0 worker-1 lost power\./);
  await expect(handout.locator("li", { hasText: "NotReady" }).locator("img").first()).toBeVisible();
  const link = await handout.getByRole("link", { name: "Open this run" }).getAttribute("href");
  await handout.goto(onTestServer(link ?? ""));
  await expect(handout.locator("[data-view=sequence] [data-arrow]").first()).toBeAttached();
  await handout.close();
});

test("each step of a lesson has its own view", async ({ page }) => {
  await page.goto("/?lesson=23-a-leader-who-has-not-heard&step=2");
  await expect(page.locator("#stage[data-view=sequence]")).toContainText("RequestVote");
  await page.getByRole("button", { name: "go to step 1" }).click();
  await expect(page.locator("#stage")).toHaveAttribute("data-view", "machines");
});
