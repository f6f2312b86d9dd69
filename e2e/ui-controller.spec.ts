/** The controller editor: writing, running, errors and saved text. */
// Covers: app/ui/learn/controller-editor, app/ui/views/inside
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { chooseFromMenu } from "./fixtures/menu";
import { runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const SOURCE = `export const watch = { for: "Site" };
export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  console.log('<b>$HOME</b>', site.spec.replicas);
  if (site.spec.replicas > 3) throw new Error("too many");
}`;

test("runs the user's code, shows errors at their line, and keeps the text", async ({ page }) => {
  test.slow();
  await page.goto("/");
  await chooseFromMenu(page, "learn", "The course");
  await page.getByRole("button", { name: "Write a controller" }).click();
  const pane = page.getByRole("region", { name: "Controller editor" });
  const code = pane.getByRole("textbox");
  const press = (name: string): Promise<void> => pane.getByRole("button", { name, exact: true }).click();

  await expect(page.locator("[data-inside-caption]")).toContainText("Press Run");
  await expect(pane).toBeFocused();
  await code.fill("let a;\nlet b = );\n");
  await expect(pane.locator("[data-problem=syntax]")).toContainText("Line 2:");
  await code.pressSequentially("k8s.bi");
  await expect(pane.getByRole("option")).toHaveText("bind(pod, nodeName)");

  await code.fill(SOURCE);
  await code.press("ControlOrMeta+Enter");
  await page.locator("[data-station=end]").waitFor();
  await expect(pane.locator("[data-controller-state=running]")).toBeVisible();
  await expect(pane.getByRole("log")).toContainText("<b>$HOME</b> 3");
  await expect(pane.locator("[data-goal-met=false]")).toContainText("Site shop: 0 pods, 3 desired");
  await code.press("Escape");
  await page.keyboard.press("Tab");
  await expect(code).not.toBeFocused();

  await press("Add a replica");
  await expect(pane.locator("[data-problem=throw]")).toContainText("Line 5:");
  await expect(pane.locator(".error-line")).toContainText("too many");
  await press("Task");
  await expect(pane.getByRole("dialog")).toContainText(/A Site owns exactly.*The sample object.*name: shop/s);
  await press("Hint");
  await expect(pane.getByRole("dialog")).toContainText("Hint 1/4. Compare the actual");
  await expect(pane.getByRole("dialog")).not.toContainText("Hint 2/4");
  await press("Next hint");
  await expect(pane.getByRole("dialog")).toContainText("Hint 2/4. Too many pods?");
  await expect(pane.getByRole("dialog")).not.toContainText("Hint 3/4");
  await press("API");
  await expect(pane.getByRole("dialog")).toContainText("k8s.bind(pod, nodeName)");
  expect(await faults(page, ".controller-pane")).toEqual([]);

  await expect(pane.locator("output")).toHaveText("4");
  await press("Remove a replica");
  await expect(pane.locator("output")).toHaveText("3");
  await press("Show a solution");
  await press("Back to my code");
  await expect(code).toContainText("too many");
  await press("Show a solution");
  await press("Edit a copy");
  await page.reload();
  await expect(code).toContainText("Fixed names");
  await press("controller.js");
  await page.getByRole("menuitem", { name: "Restore my version 1" }).click();
  await expect(code).toContainText("too many");

  await press("controller.js");
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: "Download the file" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe(SOURCE);
  await press("controller.js");
  await page.getByRole("menuitem", { name: "Reset to the start" }).click();
  await expect(code).toContainText("generateName");
  await press("controller.js");
  await page.getByRole("menu").getByText("Your own controller").click();
  await expect(code).toContainText('for: "Greeting"');
  await press("Sample objects");
  await expect(code).toContainText("kind: CustomResourceDefinition");
});

test("shows the live result of two versions, and a link offers and opens the newer one", async ({ page }) => {
  test.slow();
  await page.goto("/?controller=site");
  const pane = page.getByRole("region", { name: "Controller editor" });
  const code = pane.getByRole("textbox");
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  await code.fill(`export const watch = { for: "Site", owns: ["Pod"] };
export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  const metadata = { generateName: "surplus-", ownerReferences: [k8s.ownerRef(site)] };
  if ((await k8s.list("Pod", { owner: site })).length < 12)
    await k8s.create({ kind: "Pod", metadata, spec: site.spec.pod });
}`);
  await press("Run");
  await expect(pane.locator("[data-goal-met=false]")).toContainText(/Site shop: 1\d pods, 3 desired/);
  await expect(page.locator("[data-station=copy]")).toContainText("Pod: 11 found");

  await expect(pane.locator("[data-controller-state=running]")).toBeVisible();
  await press("Show a solution");
  await press("Run");
  await expect(pane.locator("[data-goal-met=true]")).toContainText("Site shop: 3 pods, 3 desired");
  await expect(pane.locator("[data-controller-state=running]")).toBeVisible();
  expect(await faults(page, ".controller-pane")).toEqual([]);

  const link = await page.evaluate(() => window.kubarium.link());
  await page.evaluate(() => {
    localStorage.removeItem("kubarium.controller.site");
    indexedDB.deleteDatabase("kubarium-controllers");
  });
  await page.goto("about:blank");
  await page.goto(link);
  const question = page.getByRole("dialog", { name: "Run this controller's code?" });
  await expect(question).toContainText("2 versions");
  await expect(question).toContainText("Fixed names");
  await question.getByRole("combobox").selectOption("Version 1");
  await expect(question).toContainText("surplus-");
  await press("Run the code");
  await expect(code).toContainText("Fixed names");
});

test("the buttons below the editor change the sample object, and stop the controller", async ({ page }) => {
  await page.goto("/?controller=mirror");
  const pane = page.getByRole("region", { name: "Controller editor" });
  const press = (name: string): Promise<void> => pane.getByRole("button", { name, exact: true }).click();
  const status = pane.locator(".controller-status");
  await press("Show a solution");
  await press("Run");
  await expect(status).toHaveAttribute("data-controller-state", "running");
  await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 5 }));
  await expect(status.locator("[data-goal-met=true]")).toContainText(/ConfigMap settings: \d copies/);

  await press("Change");
  await expect(status.getByText("green", { exact: true }).first()).toBeVisible();
  await press("Stop");
  await runFor(page, 40);
  await expect(status).toHaveAttribute("data-controller-state", "stopped");
  await press("Delete");
  await expect(status).toContainText("waits for its finalizer");
});
