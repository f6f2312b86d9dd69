/** The header's status, and its list of problems. */
// Covers: app/ui/views/status
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { chooseFromMenu } from "./fixtures/menu";
import { onHost, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("the status lists problems, and each selects its subject", async ({ page }) => {
  await open(page);
  await onHost(page, "worker-2", /Power off/);
  await runFor(page, 5);
  const status = page.locator("[data-menu=problems]");
  await expect(status).toContainText(/worker-2 is down, but reported Ready.*more/);
  await status.focus();
  await page.keyboard.press("Enter");
  await expect(page.locator("[data-problem=pods]").first()).toContainText("is down, but reported Ready");
  const items = page.locator("[data-problem]");
  await expect(items.first()).toHaveText(/^worker-2 is down/);
  await expect(page.locator("[data-problem=pods]").first()).toHaveText(/^As a result: /);
  await expect(status).toContainText(`+${(await items.count()) - 1} more`);
  expect(await faults(page, "[role=menu]")).toEqual([]);
  await page.locator("[data-problem=node-down]").click();
  await expect(page.locator("[data-inspector]")).toContainText("worker-2");
  await expect(page.getByRole("tabpanel", { name: "Why" })).toContainText("worker-2 has no power.");
});

test("without the actual state, the status uses only what the API reports", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "view", "Actual state");
  await page.keyboard.press("Escape");
  await onHost(page, "worker-2", /Power off/);
  await runFor(page, 5);
  await expect(page.locator(".health")).toHaveText("Healthy");
  await runFor(page, 60);
  await expect(page.locator(".health")).toContainText("worker-2 is NotReady");
});

test("the status keeps the keyboard's focus when the last problem ends", async ({ page }) => {
  await open(page);
  await page.evaluate(() => window.kubarium.run({ type: "cloud-outage", on: true }));
  const status = page.locator("[data-menu=problems]");
  await page.keyboard.press("Tab");
  await status.focus();
  await page.evaluate(() => window.kubarium.run({ type: "cloud-outage", on: false }));
  await expect(status).toHaveText("Healthy");
  await expect(status).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(status).toHaveCount(0);
});

test("on a phone, a tap on a problem opens its subject", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
  await page.locator("[data-menu=problems]").click();
  await page.locator("[data-problem=node-down]").click();
  await expect(page.locator("[data-inspector]")).toContainText("worker-2");
});

test("Why of a component that exits opens its manifest at the wrong line", async ({ page }) => {
  await open(page);
  const line =
    "ssh master-2 sed -i s/--leader-elect=/--elect=/ /etc/kubernetes/manifests/kube-scheduler.yaml";
  await page.evaluate(
    (typed) => window.kubarium.run({ type: "shell", id: "a", session: "a", line: typed, width: 80 }),
    line,
  );
  await runFor(page, 10);
  await page.locator("[data-menu=problems]").click();
  await page.locator("[data-problem=component-down]").click();
  const why = page.getByRole("tabpanel", { name: "Why" });
  await expect(why).toContainText("unknown flag: --elect");
  await why.getByRole("button", { name: "Edit kube-scheduler.yaml" }).click();
  await expect(page.locator(".editor .cm-activeLine")).toContainText("--elect=true");
});
