/** Saves Kubarium as one file, from the served page and from a saved file, and opens each copy from disk. */
// Covers: app/ui/core/persistence, app/ui/pages/dialogs, app/ui/pages/startup
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, type Page } from "@playwright/test";
import type { CarriedContent } from "../src/shared/contracts/one-file";
import { drop } from "./fixtures/drop";
import { chooseFromMenu } from "./fixtures/menu";
import { ONE_FILE } from "./fixtures/one-file";
import { loadPage, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/unpainted";

const TITLE = "Own </script><!-- $& lab";
const LAB = readFileSync("src/cli/check/lab/fixtures/lab.md", "utf8").replace(
  /^title: .*/m,
  () => `title: ${TITLE}`,
);
const DECK = "---\nkind: deck\n---\n\n## Boxes\n\n![A box](img/box.svg)\n\n```say\nPrivate\n```\n";
const SVG =
  '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><rect width="30" height="10"/></svg>';
const CONTROLLER = `apiVersion: v1
kind: ConfigMap
metadata: { name: code }
data: { controller.js: "export const watch = { for: 'Pod' }; export function reconcile() {}" }
---
apiVersion: v1
kind: Pod
metadata: { name: code }
spec:
  containers: [{ name: main, image: kubarium/controller, volumeMounts: [{ name: code, mountPath: /etc/controller }] }]
  volumes: [{ name: code, configMap: { name: code } }]
`;

async function choose(page: Page, name: string): Promise<void> {
  await chooseFromMenu(page, "share", "Save as one file");
  await page.getByRole("radio", { name }).check();
}

async function saveFromDialog(page: Page): Promise<string> {
  const downloaded = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the file" }).click();
  const download = await downloaded;
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return pathToFileURL(path).href;
}

async function saveFromScript(page: Page, content: Partial<CarriedContent>): Promise<string> {
  const path = test.info().outputPath("script.html");
  writeFileSync(
    path,
    await page.evaluate(async (all) => (await window.kubarium.saveAsFile(all)).text(), content),
  );
  return pathToFileURL(path).href;
}

/** The dialog saves the plain file by default, and leads to the form for an assignment. */
async function expectPlainFileAndAssignment(page: Page): Promise<void> {
  await chooseFromMenu(page, "share", "Save as one file");
  const file = await saveFromDialog(page);
  await expect(page.getByRole("dialog").getByRole("status")).toHaveText("Saved as kubarium.html");
  expect(readFileSync(new URL(file)).equals(readFileSync(ONE_FILE))).toBe(true);
  await page.getByRole("radio", { name: "An assignment" }).check();
  await page.getByRole("button", { name: "Choose lessons and labs…" }).click();
  await expect(page.locator("[data-homework]")).toContainText("Nothing is ticked.");
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-homework]")).toHaveCount(0);
}

test.beforeEach(({ page }) => open(page));

test("carries a lab without its solutions, alone and as part of an assignment", async ({ page }) => {
  await expectPlainFileAndAssignment(page);
  await choose(page, "A lab of your own");
  await page
    .locator("[role=dialog] [type=file]")
    .setInputFiles({ name: "__proto__", mimeType: "text/plain", buffer: Buffer.from(LAB) });
  await expect(page.getByLabel("Include the solutions")).not.toBeChecked();
  await loadPage(page, await saveFromDialog(page));
  const heading = page.getByRole("heading", { name: TITLE });
  await expect(heading).toBeVisible();
  const carried = await page.evaluate(() => Object.entries(globalThis.kubariumFile?.carried?.files ?? {}));
  expect(LAB).toContain("```solution");
  expect(carried).toEqual([["__proto__", expect.not.stringContaining("```solution")]]);

  await loadPage(page, await saveFromScript(page, { address: "?assign=44", files: { "lab.md": LAB } }));
  await expect(page.locator("[data-assignment] [data-lessons] > li")).toHaveCount(2);
  await page.locator("[data-assigned-lab]", { hasText: TITLE }).click();
  await expect(page).toHaveURL(/lab=own-/);
  await page.reload();
  await expect(heading).toBeVisible();
});

test("carries a deck with its image and without its notes, also at a later address", async ({ page }) => {
  await drop(page, { "deck.md": DECK, "box.svg": SVG });
  await expect(page.locator("[data-deck=opened]")).toBeVisible();
  await choose(page, "A deck with its images");
  await page.getByLabel("Leave out the speaker notes").check();
  const file = await saveFromDialog(page);
  await open(page, file);
  await page.getByRole("button", { name: "Present the deck" }).click();
  await expect(page.getByRole("img", { name: "A box" })).toHaveAttribute("src", /^data:image/);
  await open(page, `${file}?view=loops`);
  expect(await page.evaluate(() => window.kubarium.deck.list())).toMatchObject([
    { title: "Boxes", notes: "" },
  ]);
});

test("asks before a carried controller runs, warns of a session's files, and offers later work", async ({
  page,
}) => {
  const agree = (): Promise<void> => page.getByRole("button", { name: "Run the code" }).click();
  const history = () => page.evaluate(() => window.kubarium.history());
  await loadPage(page, await saveFromScript(page, { files: { "controller.yaml": CONTROLLER } }));
  await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 5 }));
  await agree();
  await runFor(page, 1);
  await choose(page, "This session");
  await expect(page.getByRole("dialog").getByRole("alert")).toContainText("files that you wrote");
  const { hash } = await history();
  await page.goto(await saveFromDialog(page));
  await page.evaluate(() => window.kubarium.ready);
  await agree();
  await expect.poll(async () => (await history()).hash).toBe(hash);

  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await chooseFromMenu(page, "share", "Save and share");
  await expect(page.locator("[data-kept]").first()).toContainText("worker-1");
  await page.reload();
  await agree();
  await expect(page.locator("[data-kept-offer]")).toContainText("worker-1");
});
