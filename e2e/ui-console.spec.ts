/** The teacher's console: a second window that previews upcoming steps and controls the stage. */
// Covers: app/class, app/ui/pages/speaker-window
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test("the console previews upcoming captions and controls the stage", async ({ page: stage, context }) => {
  await loadPage(stage);
  const opening = context.waitForEvent("page");
  await chooseFromMenu(stage, "teach", "Teacher's console");
  const desk = await opening;
  const controls = desk.getByRole("contentinfo", { name: "Stage controls" });

  await controls.getByRole("button", { name: "Pause" }).click();
  await expect(stage.getByRole("button", { name: /^Play/ })).toBeVisible();

  await stage.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-2" }));
  await expect(desk.locator("[aria-current=step]")).toContainText("worker-2 lost power");
  await desk.locator("[data-foretold=node-silent]").waitFor();
  const foretold = desk.locator("[data-foretold]").first();
  const key = (await foretold.getAttribute("data-foretold")) ?? "";
  const sentence = await foretold.getByRole("paragraph").textContent();
  expect(key).not.toBe("");
  await desk.keyboard.press("PageDown");
  await expect(stage.locator(".caption")).toHaveAttribute("data-caption", key);
  await expect(stage.locator(".caption")).toContainText(sentence ?? "");
  await expect(desk.locator("[aria-current=step]")).toContainText(sentence ?? "");

  const dark = stage.getByRole("button", { name: "Click or press a key to show the screen again" });
  await controls.getByRole("button", { name: "Dark screen" }).click();
  await dark.click();
  await expect(dark).toBeHidden();
  await desk.keyboard.press(".");
  await expect(dark).toBeVisible();
  await desk.keyboard.press("F5");
  await expect(dark).toBeHidden();
  await controls.getByRole("button", { name: "Dark screen" }).click();
  await expect(dark).toBeFocused();
  await stage.keyboard.press("PageDown");
  await expect(dark).toBeHidden();

  // The focused element under the blackout must receive neither clicks nor keys.
  await stage.keyboard.press("?");
  const help = stage.getByRole("dialog");
  await expect(help).toBeVisible();
  const shade = stage.locator(".blackout");
  for (const lighten of [async () => shade.click(), async () => stage.keyboard.press("Escape")]) {
    await controls.getByRole("button", { name: "Dark screen" }).click();
    await expect(shade).toBeVisible();
    await lighten();
    await expect(shade).toBeHidden();
    await expect(help).toBeVisible();
  }

  expect(await faults(desk)).toEqual([]);
});

test("a console controls the stage that opened it", async ({ context, page }) => {
  const other = await context.newPage();
  for (const stage of [page, other]) {
    await loadPage(stage);
  }
  const opened = other.waitForEvent("popup");
  await other.keyboard.press("n");
  await opened;
  await expect(page.getByText("Another window is leading the class.")).toBeVisible();
  await expect(other.getByText("Another window is leading the class.")).toBeHidden();
});

test("the console hides an interrupted slide until it has caught up", async ({ context, page: stage }) => {
  await loadPage(stage, "/?lecture=containers&slide=4");
  const opening = context.waitForEvent("page");
  await stage.keyboard.press("n");
  const desk = await opening;
  const preview = desk.getByRole("figure", { name: "Stage preview" });
  await preview.locator("[data-slide-position]").waitFor();
  const note = preview.getByText("You have interrupted the slide.");
  await Promise.all([
    note.waitFor(),
    stage.evaluate(() =>
      window.kubarium.request({ method: "DELETE", path: "/api/v1/namespaces/default/pods/web" }),
    ),
  ]);
  await expect(note).toBeHidden();
  await expect(preview.locator(".slide-footer")).toHaveAttribute("data-own-text", "false");
});
