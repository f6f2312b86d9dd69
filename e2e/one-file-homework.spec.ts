/** Homework with nothing but the file: set, begun, continued under another name, handed in and tested. */
// Covers: app/one-file, app/ui/learn, app/ui/teach/homework
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect } from "@playwright/test";
import { drop } from "./fixtures/drop";
import { playwrightDriver } from "./fixtures/engines/driver";
import { startFirefox } from "./fixtures/engines/firefox";
import { User } from "./fixtures/engines/user";
import { button } from "./fixtures/learner";
import { chooseFromMenu } from "./fixtures/menu";
import { ONE_FILE } from "./fixtures/one-file";
import { loadPage, open } from "./fixtures/page";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/unpainted";

const SOLUTION = { "shop.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\n" };

for (const engine of ["Chromium", "Firefox"])
  test(
    `a student continues in a renamed file in ${engine}`,
    soakUnless(engine === "Chromium"),
    async ({ page, browser }) => {
      await open(page, pathToFileURL(ONE_FILE).href);
      await chooseFromMenu(page, "teach", "Set or check homework…");
      await page.locator("[data-assign^='01-']").check();
      await page.locator("[data-assign^='44-']").check();
      await drop(page, { "lab.md": readFileSync("e2e/combinations/lab.txt", "utf8") });
      await page.locator("[data-assign^='lab:own']").check();
      const download = page.waitForEvent("download");
      await button(page, "Save the file for your students").click();
      const file = test.info().outputPath("homework.html");
      await (await download).saveAs(file);

      const driver =
        engine === "Firefox"
          ? await startFirefox()
          : playwrightDriver(await browser.newPage({ offline: true }));
      const student = new User(driver);
      try {
        await driver.resize({ width: 1366, height: 768 });
        await student.open(pathToFileURL(file).href);
        await student.click("[data-assigned-lab]");
        await student.see("[data-lab][data-ready=true]");
        await driver.evaluate(`kubarium.files.open(${JSON.stringify(SOLUTION)})`);
        await student.click("[data-action=save-result]");
        await student.click("[data-result-form] input");
        await driver.type("Ada\n");
        const half = String(await student.download());

        const renamed = test.info().outputPath("homework (1).html");
        renameSync(file, renamed);
        await student.open(pathToFileURL(renamed).href);
        await student.see("[data-assignment]");
        await student.drop({ "ada.json": JSON.stringify(half) });
        await student.click("button", "Continue this work");
        await student.click("button", "Go to my homework");
        await student.click("[data-lessons] button", "Replicas and self-healing");
        await student.click(".lesson[data-ready=true] label", "has a new name");
        await student.click(".lesson button", "Submit guess");
        await student.click(`[data-pod^="default/web-"]`);
        await student.click("button", "Delete");
        await student.until(`document.querySelector(".lesson").textContent.includes("Lesson complete")`);
        await student.open(pathToFileURL(renamed).href);
        await student.click("[data-result-form] button");
        await drop(page, { "ada.json": String(await student.download()) });
      } finally {
        writeFileSync(test.info().outputPath("student.png"), await driver.screenshot());
        await driver.close();
      }
      await expect(page.locator("[data-results=lab] tbody tr")).toHaveText([/^Ada1 of 1 passed/]);
      await expect(page.locator("[data-homework]")).toContainText(/Ada\s*1 of 2/);
    },
  );

test("homework of one own lab is saved with its solutions, and saved again from that file", async ({
  page,
}) => {
  const solution = `\n~~~solution shop.yaml\n${SOLUTION["shop.yaml"]}~~~\n`;
  const lab = readFileSync("e2e/combinations/lab.txt", "utf8") + solution;
  /** @returns the texts that the saved file carries */
  const saveAndOpen = async (name: string): Promise<string> => {
    await expect(page.locator("[data-homework]")).toContainText("1 lab, about 5 min: Lab: Settings");
    const download = page.waitForEvent("download");
    await button(page, "Save the file for your students").click();
    const file = test.info().outputPath(name);
    await (await download).saveAs(file);
    await loadPage(page, pathToFileURL(file).href);
    await expect(page.locator("[data-assignment] [data-lessons] > li")).toHaveText([/Settings/]);
    return page.evaluate(() => Object.values(globalThis.kubariumFile?.carried?.files ?? {}).join());
  };
  await open(page, pathToFileURL(ONE_FILE).href);
  await chooseFromMenu(page, "teach", "Set or check homework…");
  await expect(page.locator("[data-homework]")).toContainText("Nothing is ticked.");
  await drop(page, { "lab.md": lab });
  await page.locator("[data-assign^='lab:own']").check();
  await page.getByLabel("Include the solutions").check();
  expect(await saveAndOpen("first.html")).toContain("~~~solution");

  await button(page, "Close the homework").click();
  await chooseFromMenu(page, "teach", "Set or check homework…");
  await expect(page.locator("[data-assign^='lab:own']")).toBeChecked();
  expect(await saveAndOpen("second.html")).not.toContain("~~~solution");
});
