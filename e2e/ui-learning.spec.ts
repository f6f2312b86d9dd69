/** Learning alone: search, progress, and homework from the link to the teacher's tables. */
// Covers: app/lessons, app/ui/learn/lessons, app/ui/learn/search, app/ui/learn/homework, app/ui/teach/homework
import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";
import { strToU8, zipSync } from "fflate";
import { enterHostedPage, onTestServer } from "./fixtures/hosted-page";
import { faults } from "./fixtures/faults";
import { button } from "./fixtures/learner";
import { chooseFromMenu, menuItem } from "./fixtures/menu";
import { forgetProgress } from "./fixtures/progress";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test.use({ fastClocks: "worker" });

const LESSONS = ["01-want-three-have-three", "02-a-crash-is-not-a-delete"] as const;

/** Clicks a button that saves a file. */
async function saved(page: Page, control: Locator): Promise<[name: string, content: string]> {
  const [download] = await Promise.all([page.waitForEvent("download"), control.click()]);
  return [download.suggestedFilename(), readFileSync(await download.path(), "utf8")];
}

/** Guesses, then deletes a pod by hand or presses Show me. */
async function solve(page: Page, choice: number, byHand = false): Promise<void> {
  await page.locator(".lesson[data-ready=true][data-phase=predict]").getByRole("radio").nth(choice).check();
  await button(page, "Submit guess").click();
  await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 10 }));
  if (byHand) {
    await page.locator('[data-pod^="default/web-"]').first().click({ button: "right" });
    await page.getByRole("menuitem", { name: "Delete pod" }).click();
  } else await button(page, "Show me").click();
  await expect(page.getByText("Lesson complete.")).toBeVisible();
}

async function doHomework(page: Page, link: string, name: string, choice: number): Promise<[string, string]> {
  await forgetProgress(page);
  await page.goto(link);
  const panel = page.locator(".lesson");
  const homework = page.locator("[data-assignment]");
  await expect(homework).toContainText("0 of 2 lessons done");
  await homework.getByRole("button", { name: /^Replicas and self-healing/ }).click();
  await solve(page, choice, choice === 1);
  await panel.getByRole("button", { name: "Next lesson" }).click();
  await expect(panel).toContainText("Homework · lesson 2 of 2");
  await solve(page, 1);
  await panel.getByText("Show the answer").click();
  await expect(panel.locator("[data-follow-up-answer]")).toBeInViewport();
  await button(panel, "Back to the homework").last().click();
  await expect(homework).toContainText("2 of 2 lessons done");
  await button(homework, "Save my result").click();
  await expect(homework.locator("form").getByRole("alert")).toContainText("Type your name");
  await homework.getByLabel("Your full name").fill(name);
  return saved(page, button(homework, "Save my result"));
}

const rowsOf = (table: Locator): Promise<string[][]> =>
  table
    .locator("tbody tr")
    .evaluateAll((rows) => rows.map((row) => [...row.children].map((cell) => cell.textContent)));

/** Checks the overview and the further CSV files, and then counts the one file of another homework. */
async function checkResultControls(page: Page, dialog: Locator): Promise<void> {
  const overview = dialog.locator("[data-results=overview]");
  expect((await rowsOf(overview)).map((row) => row.slice(0, 3))).toEqual([
    ["=1+1", "2 of 2", "1 of 2"],
    ["Zoë Müller", "2 of 2", "2 of 2"],
  ]);
  expect((await saved(page, button(overview, "Save the overview")))[1]).toContain(`"'=1+1",2,2,1,2,`);
  const questions = button(dialog.locator("[data-results=questions]"), "Save as CSV");
  expect((await saved(page, questions))[1]).toContain(',1,2,"Two pods",1,1\r\n');
  await dialog.getByRole("combobox", { name: "Assignment" }).selectOption({ index: 1 });
  await expect(dialog.locator("[data-results=students] thead")).toContainText("etcd");
  await expect(overview.locator("tbody th")).toHaveText(["Zoë Müller"]);
  await button(dialog, "Remove all files").click();
  await expect(dialog.locator("[data-results]")).toHaveCount(0);
}

test("a teacher sets two lessons, two students solve them, and the tables count their files", async ({
  page,
}) => {
  test.slow();
  await page.goto("/");
  await chooseFromMenu(page, "teach", "Set or check homework…");
  const dialog = page.getByRole("dialog", { name: "Homework" });
  for (const title of [/^Replicas and self-healing/, /^Container restarts/])
    await dialog.getByLabel(title).check();
  await expect(dialog.getByRole("button", { name: "Save the file for your students" })).toBeVisible();
  await expect(dialog.getByLabel("Link for your students")).toHaveCount(0);
  await enterHostedPage(dialog);
  const link = onTestServer(await dialog.getByLabel("Link for your students").inputValue());
  expect(link).toBe(`/?assign=${LESSONS.join(",")}`);
  expect(await faults(page, "[data-homework]")).toEqual([]);

  const zoe = await doHomework(page, link, "Zoë Müller", 1);
  const other = await doHomework(page, `${link},nonsense`, "=1+1", 0);
  await expect(page.locator("[data-assignment]")).toContainText("do not exist: nonsense");
  expect(await faults(page, "[data-course]")).toEqual([]);

  await forgetProgress(page);
  await page.goto("/");
  const files = [
    zoe,
    other,
    ["again.json", zoe[1]],
    ["cut.json", zoe[1].slice(0, 150)],
    ["last-week.json", zoe[1].replace(LESSONS[1], "44-etcd")],
  ] as const;
  await page.evaluate((all) => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of all) dataTransfer.items.add(new File([content], name));
    if (window.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true })))
      throw new Error("ignored");
  }, files);
  await expect(dialog).toContainText("2 students, from 5 files");
  await expect(dialog).toContainText("self-reported and can be forged");
  await expect(dialog.locator("[data-reason]")).toHaveText([
    /^cut.json.*damaged/,
    /^last-week.*another/,
    /^again.*duplicate/,
  ]);
  const students = dialog.locator("[data-results=students]");
  expect((await rowsOf(students)).map((row) => row.slice(0, 5))).toEqual([
    ["=1+1", "2 of 2", "2 of 2", "1 of 2", "2"],
    ["Zoë Müller", "2 of 2", "2 of 2", "2 of 2", "1"],
  ]);
  expect((await rowsOf(dialog.locator("[data-results=questions]"))).map((row) => row.slice(4))).toEqual([
    ["1 of 2", "Two pods (1)", "1"],
    ["2 of 2", "–", "2"],
  ]);
  const [, csv] = await saved(page, button(students, "Save as CSV"));
  expect(csv).toMatch(/^\uFEFF"Name",.*\r\n"'=1\+1",2,2,2,2,1,2,2,.*\r\n"Zoë Müller",2,/);
  expect(await faults(page, "[data-homework]")).toEqual([]);
  await checkResultControls(page, dialog);
});

test("with full storage, a student is warned, and the result of one step reaches the teacher in a zip file", async ({
  page,
}) => {
  test.slow();
  await page.goto("/?assign=44-etcd&lesson=44-etcd&step=4&course=homework");
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  });
  const panel = page.locator(".lesson");
  await page.locator(".lesson[data-ready=true][data-phase=predict]").getByRole("radio").first().check();
  await button(page, "Submit guess").click();
  await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 10 }));
  await button(page, "Show me").click();
  await expect(button(panel, "1 of 4 steps solved: go to step 1")).toBeInViewport();
  await button(panel, "Back to the homework").last().click();
  const homework = page.locator("[data-assignment]");
  await expect(homework.locator("[data-progress-not-stored]")).toContainText("Save my result");
  await expect(homework).toContainText("0 of 1 lesson done");
  await expect(homework.locator("[data-lessons]")).toContainText("1 of 4 steps");
  await homework.getByLabel("Your full name").fill("Anna");
  const [name, content] = await saved(page, button(homework, "Save my result"));

  const zip = zipSync({
    [`Anna_1_assignsubmission_file/${name}`]: strToU8(content),
    [`Anna_2_assignsubmission_file/${name}`]: strToU8(content),
  });
  await page.goto("/");
  await page.evaluate((bytes) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(bytes)], "class.zip"));
    window.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }, Array.from(zip));
  const rows = page.locator("[data-results=students] tbody tr");
  await expect(rows).toHaveText([/^Anna \(1\).*1 of 4 steps$/, /^Anna \(2\).*1 of 4 steps$/]);
});

test("a returning learner continues, retries a wrong guess, and prints all progress on two pages", async ({
  page,
}) => {
  await page.goto("/manifest.json");
  await page.evaluate(() =>
    localStorage.setItem("kubarium.lessons", '["42-masters-and-workers","43-the-api-server"]'),
  );
  await page.goto("/");
  await expect(await menuItem(page, "learn", /^All lessons/)).toContainText("2 of 98");
  await page.keyboard.press("Escape");
  await button(page, "Continue: etcd").click();
  const panel = page.locator("[data-lesson='44-etcd']");
  await panel.getByLabel("Exactly one").check();
  await button(panel, "Submit guess").click();
  await chooseFromMenu(page, "learn", "The course");
  await expect(page.locator("[data-missed]")).toContainText("How many entries are written?");
  expect(await faults(page, "[data-progress]")).toEqual([]);
  await button(page, "Try again").click();
  await expect(panel.getByLabel("Several")).toBeVisible();

  await chooseFromMenu(page, "teach", "Set or check homework…");
  await page.locator("[data-assign]").first().waitFor();
  const ids = await page
    .locator("[data-assign]:not([data-assign^='lab:'])")
    .evaluateAll((boxes) => boxes.map((box) => box.dataset["assign"] ?? ""));
  await forgetProgress(page);
  await page.evaluate((all) => {
    const steps = Array.from({ length: 8 }, () => ({ guess: { choice: 0, right: false } }));
    const record = { started: "2026-03-01T12:00:00Z", steps };
    const records = Object.fromEntries(all.map((id) => [id, record]));
    localStorage.setItem("kubarium.progress", JSON.stringify({ format: 2, records }));
  }, ids);
  await page.goto("/");
  await chooseFromMenu(page, "learn", "The course");
  await expect(page.locator(".plan tbody tr")).toHaveCount(98);
  const paper = await page.pdf({ format: "A4" });
  expect(paper.toString("latin1").match(/\/Type\s*\/Page\b/g)).toHaveLength(2);
});

test("a link takes the finished lessons and the position to another device", async ({ page }) => {
  await page.goto("/manifest.json");
  await page.evaluate(() => localStorage.setItem("kubarium.lessons", '["43-the-api-server","mine"]'));
  await page.goto("/?lesson=42-masters-and-workers");
  const panel = page.locator(".lesson");
  await button(panel, "Skip").click();
  await expect(panel.locator("h3").first()).toHaveText("Two kinds of machines");
  await chooseFromMenu(page, "learn", /^All lessons/);
  await button(panel, "Continue on another device").click();
  await expect(panel).toContainText("A link needs a hosted copy.");

  await chooseFromMenu(page, "teach", "Set or check homework…");
  const dialog = page.locator("[data-homework]");
  await dialog.locator("[data-assign='44-etcd']").check();
  await enterHostedPage(dialog);
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => void (document.title = text);
  });
  await button(dialog, "Copy the link").click();
  await expect(page).toHaveTitle(/\?assign=44-etcd$/);
  await page.keyboard.press("Escape");
  await button(panel, "Continue on another device").click();
  await expect(page).toHaveTitle(/#done=43-the-api-server&at=42-masters-and-workers:1$/);

  const link = onTestServer(await page.title());
  await forgetProgress(page);
  await page.goto(link);
  await expect(button(panel, "Continue: Masters and workers, step 2")).toBeVisible();
  await expect(panel.getByRole("button", { name: /^2\. The API server/ })).toContainText("done");
});

test("the palette preselects a definition, confirms a destructive action, and opens the answering step", async ({
  page,
}) => {
  await loadPage(page);
  await page.keyboard.press("Control+k");
  const input = page.getByRole("combobox");
  await input.fill("etcd");
  await expect(page.getByRole("option", { selected: true })).toContainText("Glossary: etcd");
  expect(await faults(page, "[cmdk-root]")).toEqual([]);
  await page.getByRole("option", { name: "Stop etcd on master-1" }).hover();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alertdialog")).toContainText("did not spell it out");
  await page.keyboard.press("Escape");
  expect(await page.evaluate(async () => (await window.kubarium.history()).history.entries)).toEqual([]);

  const question = "Can the old etcd members accept writes on their own without a quorum?";
  const [{ id, step = 0 } = { id: "" }] = await page.evaluate(
    (text) => window.kubarium.search(text),
    question,
  );
  expect(step).toBeGreaterThan(1);
  await page.keyboard.press("Control+k");
  await input.fill(question);
  await expect(page.getByRole("option", { selected: true })).toContainText(`step ${step}`);
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(new RegExp(`lesson=${id}&step=${step}`));
  // A lookup does not replace the learner's position.
  await button(page, "Close the lessons").click();
  await chooseFromMenu(page, "learn", "The course");
  await expect(page.locator("[data-action=continue-course]")).toContainText("Start: ");
});
