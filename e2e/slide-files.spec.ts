/** A slide's Open in Files: on the projector, from an address, and on a following phone. */
// Covers: app/ui/core/files, app/ui/pages/student-page, app/ui/teach/deck, app/ui/teach/lecture
// Covers: scene/manifests/slide
import { expect, type Page } from "@playwright/test";
import { startClassServer } from "./fixtures/class-server";
import { skipPainting } from "./fixtures/painting";
import { test } from "./fixtures/tab";
import { presentDeck } from "./fixtures/page";

const DECK = [
  ...["---", "format: 1", "kind: deck", "---", "## Four replicas", "yaml: deployment/web spec.replicas"],
  ...["```do", "scale web to 4", "$ kubectl create configmap settings", "wait 5 s", "```"],
  ...["```steps", "- start", "  Three.", "- end", "  Four.", "```"],
].join("\n");

const FILES = ["1-web-deployment.yaml", "2-web-service.yaml", "3-settings-configmap.yaml"];

async function openFiles(page: Page): Promise<void> {
  await expect(page.locator("[data-slide-code]")).toContainText("# Excerpt");
  await page.locator("[data-action=open-slide-files]").press("Enter");
  await expect(page.locator("[data-files-panel] [data-file]")).toContainText(FILES);
  await expect(page.locator("[data-files-panel]")).toContainText(/apiVersion: apps\/v1.*replicas: 3/s);
}

test("the files are complete after an interruption, and the clicker resumes", async ({ page }) => {
  await presentDeck(page, DECK);
  await page.keyboard.press("+");
  await expect(page.locator("[data-slide-code]")).toContainText("replicas: 4");
  await openFiles(page);
  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-slide-caption]")).toHaveText("Four.");
  await expect(page.locator("[data-files-panel]")).toHaveCount(0);
});

test("an address opens a slide's manifests once", async ({ page }) => {
  await page.goto("/?lecture=workloads&slide=2&manifests");
  await expect(page.locator("[data-files-panel]")).toContainText(/From the slide.*apiVersion/s);
  expect(page.url()).not.toContain("manifests");
});

test("a following phone gets the files, and can rejoin", async ({ browser, page }) => {
  const server = await startClassServer();
  const phone = await browser.newPage({ viewport: { width: 390, height: 760 } });
  try {
    await presentDeck(page, DECK, server.teacher);
    await phone.addInitScript(skipPainting);
    await phone.goto(server.address);
    await openFiles(phone);
    await phone.getByRole("button", { name: "Back to the class" }).click();
    await expect(phone.locator("[data-slide-caption]")).toHaveText("Three.");
  } finally {
    await phone.close();
    await server.stop();
  }
});
