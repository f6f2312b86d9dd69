/** Homework with an incident, from the teacher's link to the table that the teacher's page has verified. */
// Covers: app/incidents, app/lessons/results, app/ui/core/incidents, app/ui/learn/homework, app/ui/teach/homework
// Covers: app/ui/learn/units
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { drop } from "./fixtures/drop";
import { enterHostedPage, onTestServer } from "./fixtures/hosted-page";
import { button } from "./fixtures/learner";
import { chooseFromMenu } from "./fixtures/menu";
import { test } from "./fixtures/tab";

test("a teacher assigns a number, and an incident that was only opened is unfinished", async ({ page }) => {
  test.slow();
  await page.goto("/");
  await chooseFromMenu(page, "teach", "Set or check homework…");
  const dialog = page.locator("[data-homework]");
  await dialog.getByLabel("Or the same numbers for everyone").fill("30000");
  await button(dialog, "Add these numbers").click();
  await expect(dialog).toContainText("“30000” is not the number of an incident");
  await dialog.getByLabel("Or the same numbers for everyone").fill("14711");
  await button(dialog, "Add these numbers").click();
  await enterHostedPage(dialog);
  await page.goto(onTestServer(await dialog.getByLabel("Link for your students").inputValue()));
  await expect(page.locator("[data-assignment]")).toContainText("0 of 1 incident repaired");
  await page.locator("[data-assigned-incident='14711']").click();
  await expect(page.locator("[data-incident='14711'][data-ready=true]")).toBeVisible({ timeout: 60_000 });
  await page.locator("[data-action=to-homework]").click();
  await page.getByLabel("Your full name").fill("Ada");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    button(page, "Save my result").click(),
  ]);
  const result = readFileSync(await download.path(), "utf8");

  await page.goto("/");
  await drop(page, { "ada.json": result });
  const table = dialog.locator("[data-results=incidents]");
  await expect(table.locator("[data-verdict=unfinished]")).toContainText(/^unfinished./, { timeout: 60_000 });
  await expect(table).toContainText("0 of 1");
  await expect(dialog.locator("[data-results=overview] tbody tr")).toHaveText([/^Ada0 of 1/]);
  const incident = table.getByRole("cell", { name: /^14711/ });
  await expect(incident).toHaveText("14711");
  await button(table, "Show the faults").click();
  await expect(incident).toHaveText(/^14711./);
});

test("a repair that only an earlier test accepted says so, to the teacher and to its student", async ({
  page,
}) => {
  test.slow();
  await page.goto("/");
  const result = JSON.parse(readFileSync("src/app/ui/testing/testdata/result-1da40baa7.json", "utf8")) as {
    incidents: object[];
  };
  await drop(page, { "ada.json": JSON.stringify({ ...result, incidents: result.incidents.slice(0, 2) }) });
  const verdicts = page.locator("[data-results=incidents] [data-verdict]");
  await expect(verdicts).toHaveText(["passed", /^passed an earlier test./], { timeout: 120_000 });
  await button(page, "Continue this work").click();
  await button(page, "Go to my homework").click();
  await page.locator("[data-assigned-incident='5210']").click();
  await expect(page.locator("[data-incident='5210'] [data-earlier-test]")).toContainText("stays solved", {
    timeout: 60_000,
  });
  await page.locator("[data-action=to-homework]").first().click();
  await expect(page.locator("[data-assignment]")).toContainText("2 of 2 incidents repaired");
});
