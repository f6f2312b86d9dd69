/** A deck: keeping moments, and presenting them after a reload. */
// Covers: app/ui/teach/deck, app/ui/teach/deck-editor, app/ui/teach/lecture, app/ui/views/slide
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import type { Page } from "@playwright/test";
import { pressShortcut, slidePosition } from "./combinations/controls";
import { layoutProblems } from "./fixtures/layout-problems";
import { chooseFromMenu } from "./fixtures/menu";
import { runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 1366, height: 768 } });

const pause = (page: Page): Promise<unknown> =>
  page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.pause()));
const hash = (page: Page): Promise<string> =>
  page.evaluate(async () => (await window.kubarium.history()).hash);

async function scaleUp(page: Page, to: number): Promise<void> {
  await pressShortcut(page, "+");
  await page.locator(".transport .undo", { hasText: `scale web to ${to}` }).waitFor();
  await runFor(page, 5);
}

/** Leaves the cursor at the end of the new text. */
async function replaceLine(page: Page, old: RegExp, text: string): Promise<void> {
  await page.locator("[data-deck-editor] .cm-line").filter({ hasText: old }).click({ clickCount: 3 });
  await page.keyboard.insertText(`${text}\n`);
  await page.keyboard.press("ArrowLeft");
}

test("keeps three moments, presents them after a reload, and finds the second unchanged", async ({
  page,
}) => {
  await page.goto("/");
  await pause(page);
  const rows = page.locator("[data-deck-moment]");
  await chooseFromMenu(page, "teach", "Keep as a slide");
  await expect(page.locator("[data-toast]")).toContainText("Kept as slide 1");
  await scaleUp(page, 4);
  await chooseFromMenu(page, "teach", "Your decks…");
  await page.getByRole("button", { name: "Keep as a slide" }).click();
  await page.getByRole("button", { name: "Remove its steps" }).click();
  await expect(page.locator("[data-plays]")).toHaveCount(0);
  const kept = await hash(page);
  await page.getByRole("button", { name: "Follow it" }).click();
  await page.locator('[data-stop="1"]').waitFor();
  await page.locator(".tour button", { hasText: "›" }).last().click();
  await page.locator('[data-stop="2"]').waitFor();
  await page.getByRole("button", { name: "Keep as a slide" }).click();
  await expect(rows.locator("img")).toHaveCount(3, { timeout: 30_000 });
  await page.getByRole("button", { name: "Delete", exact: true }).first().click();
  await page.locator("[data-deck]").getByRole("button", { name: "Undo" }).click();
  await expect(rows).toHaveCount(3);
  await rows.nth(1).getByRole("button").first().click();
  await page.locator("[data-moment='1']").waitFor();
  await replaceLine(page, /^## /, "## <b>Four</b> replicas");
  await page.evaluate(() => window.kubarium.deck.list());

  await page.reload();
  await pause(page);
  const own = await hash(page);
  await chooseFromMenu(page, "teach", "Present the deck");
  const bar = page.locator("[data-moment]");
  const lastAction = page.locator(".transport .undo");
  const click = async (key: string, position: string): Promise<void> => {
    await page.keyboard.press(key);
    await expect(bar).toContainText(position);
  };
  await expect(page.locator("[data-present] [data-moment][data-next-ready]")).toContainText("1 of 3");
  await click("PageDown", "2 of 3 <b>Four</b> replicas");
  expect(await hash(page)).toBe(kept);
  expect(await layoutProblems(page, "[data-moment]")).toEqual([]);
  await scaleUp(page, 5);
  await page.getByRole("button", { name: "Reset" }).click();
  await expect(lastAction).toContainText("scale web to 4");
  await scaleUp(page, 5);

  await click("PageDown", "3 of 3");
  await expect(page.locator("[data-stop]")).toHaveAttribute("aria-valuetext", "Step 2 of 11");
  await click("PageUp", "3 of 3");
  await expect(page.locator("[data-stop]")).toHaveAttribute("aria-valuetext", "Step 1 of 11");
  await click("PageUp", "2 of 3");
  await expect(lastAction).toContainText("scale web to 4");
  expect(await hash(page)).toBe(kept);

  await page.getByRole("button", { name: "Exit", exact: true }).click();
  await expect(bar).toHaveCount(0);
  expect(await hash(page)).toBe(own);
  await expect(page).not.toHaveURL(/deck=|slide=/);
});

test("keeps an action with its steps, and continues them after another action", async ({ page }) => {
  await page.goto("/");
  await pause(page);
  await scaleUp(page, 4);
  await page.keyboard.press("a");
  await chooseFromMenu(page, "teach", "Your decks…");
  await page.locator("[data-plays]").getByRole("button").first().click();
  await page.locator(".cm-folded").waitFor();
  await page.getByRole("button", { name: "Insert the steps", disabled: false }).click();
  await replaceLine(page, /^- start$/, "- start\n  Three pods run.");
  await page.getByRole("button", { name: "Present the deck" }).click();
  const caption = page.locator("[data-slide] [data-slide-caption]");
  await expect(caption).toContainText("Three pods run.");
  await page.keyboard.press("PageDown");
  await expect(caption).toContainText("You scaled web from 3 to 4");
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await expect(caption).toContainText("lost power");
  await page.keyboard.press("PageDown");
  await expect(caption).toContainText("The Deployment controller scales");
  await page.reload();
  await expect(caption).toContainText("The Deployment controller scales");
});

test("edits a copy of the lecture beside its slide, and keeps the cursor through errors", async ({
  page,
}) => {
  await page.goto("/");
  await pause(page);
  const saved = (): Promise<string> => page.evaluate(() => window.kubarium.deck.save({ format: "markdown" }));
  const rows = page.locator("[data-deck=own] [data-deck-moment]");
  await chooseFromMenu(page, "teach", "Your decks…");
  await page.getByRole("button", { name: "Copy a lecture" }).click();
  await page.getByRole("menuitem", { name: "Kubernetes architecture" }).click();
  await expect(rows).toHaveCount(20);
  await rows.nth(1).getByRole("button").first().click();
  await page.locator("[data-slide-caption]").waitFor();
  const lecture = await saved();
  await replaceLine(page, /^ {2}The control plane manages/, "  a");
  await page.keyboard.type(" + lot");
  await expect(page.locator("[data-slide-caption]")).toContainText("a + lot");
  const reworded = lecture.replace(/^ {2}The control plane manages.*/m, "  a + lot");
  expect(await saved()).toBe(reworded);

  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("\n\n## New\nminutes: x\n```");
  await expect(page.locator("[data-deck-problems]")).toContainText("minutes");
  await page.keyboard.type("text\nkept\n```");
  await expect(rows).toHaveCount(21);
  expect((await saved()).replace("\n\n## New\nminutes: x\n```text\nkept\n```", "")).toBe(reworded);
  await page.locator("[data-slide-body]").waitFor();
  expect(await layoutProblems(page, "[data-deck]")).toEqual([]);
  await rows.nth(2).getByRole("button", { name: "Delete" }).click();
  expect(await saved()).toBe(reworded);
  await expect(page.getByRole("combobox", { name: "Choose a deck" }).locator(":checked")).toHaveText(
    "Kubernetes architecture (copy)",
  );
  await page.locator("[data-deck]").getByRole("button", { name: "Export…" }).click();
  await page.evaluate(() => window.kubarium.deck.show(0));
  await expect(page.locator("[data-export]")).toBeVisible();
});

test("reopens a dropped file at the presented slide, and lists its errors by line", async ({ page }) => {
  const drop = async (last: string): Promise<void> => {
    const dataTransfer = await page.evaluateHandle((text) => {
      const data = new DataTransfer();
      data.items.add(new File([text], "talk.md"));
      return data;
    }, `---\nkind: deck\n---\n# One\n## Two\n${last}\n`);
    await page.dispatchEvent("main", "drop", { dataTransfer });
  };
  await page.goto("/");
  await pause(page);
  await drop("show: lops");
  await page
    .locator("[data-deck=opened] [data-deck-problems]")
    .getByRole("button", { name: "Line 6" })
    .click();
  await expect(page.locator(".cm-error")).toHaveText("show: lops");
  await expect(page.locator("[data-moment='1']")).toBeVisible();
  await page.getByRole("button", { name: "Present the deck" }).click();
  await page.locator("[data-slide]").waitFor();
  await drop("- Corrected");
  await expect(page.locator("[data-slide] main")).toContainText("Corrected");
  await expect(page.locator("[data-deck]")).toHaveCount(0);
  await page.reload();
  await expect(page.locator("[data-slide] main")).toContainText("Corrected");
});

test("a new deck takes a pasted one, and lists a false condition at its line", async ({ page }) => {
  const deck = readFileSync(
    new URL("../src/app/lessons/deck/testdata/self-healing.txt", import.meta.url),
    "utf8",
  ).replace("is 3`", "is 4`");
  const line = deck.split("\n").findIndex((row) => row.includes("is 4`")) + 1;
  const rows = page.locator("[data-deck=own] [data-deck-moment]");
  await page.goto("/");
  await pause(page);
  await chooseFromMenu(page, "teach", "Your decks…");
  await page.getByRole("button", { name: "New deck" }).click();
  await expect(rows).toContainText(["Title of the talk", "A text slide", "A cluster slide"]);
  await page.locator("[data-deck-editor] .cm-content").evaluate((editor, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, deck);
  await expect(rows).toHaveCount(2);
  expect(await page.evaluate(() => window.kubarium.deck.save({ format: "markdown" }))).toBe(deck);
  await rows.last().getByRole("button").first().click();
  await expect(page.locator("[data-deck-problems] li")).toHaveText([
    `Line ${line}: "web.ready is 4" does not hold: the value is 3`,
  ]);
  await expect(rows.last().getByRole("img", { name: "Has warnings" })).toBeVisible();
  await page.locator("[data-deck-problems]").getByRole("button").click();
  await expect(page.locator("[data-slide-caption]")).toContainText("Three pods run again.");
});

test("jumps by number and from the overview, and restores a slide's step", async ({ page }) => {
  await page.goto("/?lecture&slide=7&step=3");
  await expect.poll(() => slidePosition(page)).toEqual([6, 2]);
  await page.locator("[data-next-ready]").waitFor({ state: "attached" });
  await page.keyboard.type("8\n");
  await expect(page).toHaveURL(/slide=8(?!.*step=)/);
  await page.locator("[data-slide-number]").click();
  await page.locator("[data-slide-overview]").getByRole("button", { name: /^7 / }).click();
  await expect(page).toHaveURL(/slide=7.*step=3/);
  await expect(page.locator("[data-slide-overview], [data-past]")).toHaveCount(0);
});
