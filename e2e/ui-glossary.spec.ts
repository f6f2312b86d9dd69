/** Glossary terms can be looked up inline, and browsed and searched in Help. */
// Covers: app/ui/learn/help
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";

test("a term in a lesson opens its definition by mouse and by keyboard, and remains text", async ({
  page,
}) => {
  await page.goto("/?lesson=16-five-minutes-of-nothing");
  const lesson = page.locator(".lesson");
  const said = page.getByRole("dialog");
  const pods = lesson.getByRole("button", { name: "pods", exact: true });
  await pods.click();
  await expect(said).toContainText("The smallest unit that Kubernetes runs");
  expect(await faults(page, "[role=dialog]")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(said).toBeHidden();
  // Only a term's first occurrence is marked, and never inside a quiz answer.
  await expect(pods).toHaveCount(1);
  await expect(lesson.locator("label .glossary-term")).toHaveCount(0);

  const node = lesson.getByRole("button", { name: "node", exact: true });
  await node.press("Enter");
  await expect(page.getByRole("dialog", { name: "node" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(node).toBeFocused();
  expect(await faults(page, ".lesson")).toEqual([]);

  const text = lesson.locator("p", { hasText: "in three pods" });
  await text.selectText();
  expect(await page.evaluate(() => getSelection()?.toString())).toContain("in three pods. One of them");
});

test("a caption stays while the definition of one of its terms is open", async ({ page }) => {
  await page.goto("/");
  const caption = page.locator(".caption");
  // The caption may disappear before the click, so retry with another pod.
  await expect(async () => {
    await page.locator('[data-pod^="default/web-"]').first().click({ button: "right" });
    await page.getByRole("menuitem", { name: "Delete pod" }).click();
    await caption.getByRole("button", { name: "ReplicaSet", exact: true }).click({ timeout: 10_000 });
    await expect(page.getByRole("dialog")).toBeVisible({ timeout: 1000 });
  }).toPass();
  const told = await caption.textContent();
  await expect(page.getByRole("dialog")).toContainText("Keeps a specified number of identical pods running.");
  expect(await faults(page, ".caption")).toEqual([]);
  // The cluster keeps running.
  const desired = await page.getByRole("textbox", { name: "Desired replicas of web" }).inputValue();
  await expect(page.locator("[data-count=actual]").first()).toHaveText(desired);
  await expect(caption).toHaveText(told ?? "");
  await page.keyboard.press("Escape");
  await expect(caption).not.toHaveText(told ?? "");
});

test("Help lists all glossary terms, and the command palette finds them", async ({ page }) => {
  await page.goto("/?lang=de");
  // Translations load lazily, and shortcuts work only afterwards.
  await expect(page.locator("#stage")).toBeVisible();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox").fill("lease");
  await page.getByRole("option", { name: "Glossar: Lease" }).click();
  const help = page.getByRole("dialog", { name: "Hilfe" });
  await expect(help.getByRole("term").first()).toHaveText("Lease");
  await help.getByRole("searchbox").fill("xyzzyq");
  await expect(help.getByRole("status")).toHaveText("Keine Lektion erwähnt „xyzzyq“.");
  await help.getByRole("searchbox").fill("");
  await help.getByRole("button", { name: "English" }).click();
  await expect(page.getByRole("dialog", { name: "Help" }).getByRole("term")).toContainText(["quorum"]);
  expect(await faults(page, "[data-help]")).toEqual([]);
  const [lesson] = await Promise.all([
    page.waitForEvent("popup"),
    page.getByRole("link", { name: "See it in a lesson: taint" }).click(),
  ]);
  await expect(lesson.getByRole("heading", { name: "Taints and tolerations" })).toBeVisible();
});
