/** The workload bar: pointing, opening, focus and folding. The counts are tested in Node. */
// Covers: app/ui/views/workload-cards
import { expect } from "@playwright/test";
import { faults, misnamedControls } from "./fixtures/faults";
import { layoutProblems } from "./fixtures/layout-problems";
import { loadPage, open, runFor } from "./fixtures/page";
import { shell } from "./fixtures/shell";
import { test } from "./fixtures/tab";
import { workloadsButton } from "./fixtures/workloads";

test.use({ viewport: { width: 1366, height: 768 } });

test("a milestone highlights and opens its owner, and the bar follows the last action", async ({ page }) => {
  await open(page);
  await page.getByRole("button", { name: "all ready" }).click();
  const scheduled = page.getByRole("button", { name: "3 scheduled scheduler" });
  await scheduled.hover();
  await expect(page.locator("[data-pointed]")).toHaveAttribute("data-process", /\/kube-scheduler$/);
  await scheduled.click();
  await expect(page).toHaveURL(/inside=.*kube-scheduler/);
  await page.keyboard.press("Escape");
  await page.mouse.move(0, 0);

  const line = "kubectl create deployment zoo --image=missing";
  await page.evaluate(
    (typed) => window.kubarium.run({ type: "shell", id: "test", session: "test", line: typed, width: 80 }),
    line,
  );
  await runFor(page, 10);
  const gap = page.locator('[data-workload$="/zoo"] [aria-current]');
  await expect(gap).toHaveText("0 running");
  await expect(page.locator(".bar-notes > :first-child")).toHaveText(/ErrImagePull|ImagePullBackOff/);
  await expect(page.locator("[data-milestone]")).toHaveCount(5);
  expect(await faults(page, ".workload-bar")).toEqual([]);

  // In the open list, a workload's buttons stay under the pointer.
  await workloadsButton(page).click();
  const scaleUp = page.getByRole("button", { name: "Scale web up" });
  const before = await scaleUp.boundingBox();
  await scaleUp.click();
  await runFor(page, 5);
  expect(await scaleUp.boundingBox()).toEqual(before);
  expect(await faults(page, ".workload-bar")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(page.locator('[data-workload$="/web"] [data-milestone=desired]')).toHaveAttribute(
    "data-value",
    "4",
  );
  await expect(workloadsButton(page).getByRole("img")).toHaveAccessibleName(
    "1 other workload with a problem",
  );

  await workloadsButton(page).press("Enter");
  await page.getByRole("button", { name: "Milestones of zoo" }).press("Enter");
  await expect(gap).toBeInViewport({ ratio: 1 });
  await expect(workloadsButton(page)).toBeFocused();
  await workloadsButton(page).dblclick();
  await expect(page.locator("[data-inspector]")).toContainText("zoo");
  expect(await layoutProblems(page, ".panels")).toEqual([]);
});

test("the milestones unfold once for a story, and fold when it is over", async ({ page }) => {
  await open(page);
  const line = page.locator(".milestone-line");
  await expect(line).toBeHidden();
  await line.evaluate((element: HTMLElement) => {
    element.dataset["toggles"] = "";
    const observer = new MutationObserver((records) => {
      element.dataset["toggles"] += "x".repeat(records.length);
    });
    observer.observe(element, { attributeFilter: ["hidden"] });
  });
  await page.evaluate(() => window.kubarium.setPace({ mode: "speed", speed: 5 }));
  await page.evaluate(() => window.kubarium.resume());
  await page.getByRole("button", { name: "Scale web up" }).click({ clickCount: 2 });
  await expect(page.locator("[data-milestone=ready]")).toHaveAttribute("data-value", "5");
  await expect(page.getByRole("button", { name: "all ready" })).toBeVisible();
  await expect(line).toHaveAttribute("data-toggles", "xx");
});

test("a failure's cause and both counts fit one line of a projector, in German too", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "/?present=1&lang=de");
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await runFor(page, 9);
  const parts = page.locator("[data-milestone]:visible, .bar-notes > *, [data-action=release]");
  await expect(parts).toHaveText([
    "2 laufend",
    "3 bereit",
    "worker-1 ist ausgefallen",
    "Nur 2 antworten",
    "2.0 ausrollen",
  ]);
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
  expect((await page.locator(".workload-bar").boundingBox())?.height).toBeLessThanOrEqual(52);
});

test("the names of milestones, pods and a selection's actions contain their visible text", async ({
  page,
}) => {
  await open(page);
  const misnamed = () => misnamedControls(page, ".workload-bar", ".selection-card", "[data-pod]");
  await page.locator("[data-host=users]").click();
  await expect(page.locator(".selection-card [data-main=traffic-10]")).toBeVisible();
  expect(await misnamed()).toEqual([]);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
  await runFor(page, 9);
  expect(await misnamed()).toEqual([]);
  await page.locator(".bar-workload [data-action=milestones]").click();
  expect(await misnamed()).toEqual([]);
});

test("quick clicks on the + for workers are one action with one Undo", async ({ page }) => {
  await open(page);
  const workers = page.locator("section[data-host^=worker-]");
  await page.locator("[data-control=add-worker]").evaluate((button: HTMLElement) => {
    for (let click = 0; click < 11; click++) button.click();
  });
  await runFor(page, 10);
  await expect(workers).toHaveCount(14);
  await page.keyboard.press("z");
  await expect(workers).toHaveCount(3);
});

test("quick clicks on + are one action, with one story and one Undo", async ({ page }) => {
  await open(page);
  const field = page.locator(".want-field");
  // The clicks are made in the page, so that a busy machine cannot space them out.
  await page.getByRole("button", { name: "Scale web up" }).evaluate((button: HTMLElement) => {
    for (let click = 0; click < 9; click++) button.click();
  });
  await expect(field).toHaveValue("12");
  await expect(page.locator(".transport .undo")).toHaveAccessibleName("Undo: scale web to 12");
  await expect(field).not.toHaveAttribute("data-pending");
  await page.keyboard.press("z");
  await expect(field).toHaveValue("3");
  await expect(page.locator(".transport .undo")).toHaveCount(0);
  await field.fill("2,5");
  await field.press("Enter");
  await expect(page.getByText("“2,5” is not a number of replicas")).toBeVisible();
  await expect(field).toHaveValue("3");
});

test("a lesson that points at a workload's buttons brings it into the bar", async ({ page }) => {
  await loadPage(page, "/?lesson=64-a-failure-in-a-chain-of-services");
  await page.getByRole("radio").first().check();
  await page.getByRole("button", { name: "Submit guess" }).click();
  await expect(page.getByRole("button", { name: "Scale db down" })).toBeInViewport({ ratio: 1 });
});

test("a typed number is discarded by Esc, and never scales another workload", async ({ page }) => {
  await open(page);
  await shell(page, "kubectl create deployment api --image=nginx:1.27");
  const field = (name: string) => page.locator(`[data-scaler$="/${name}"] input`);
  await workloadsButton(page).click();
  await field("web").fill("0");
  await page.keyboard.press("Escape");
  await expect(field("web")).toHaveValue("3");
  await page.keyboard.press("Escape");

  await field("api").fill("7");
  await shell(page, "kubectl scale deployment web --replicas=1");
  await expect(field("web")).toHaveValue("1");
  await page.getByRole("button", { name: "Scale web down" }).press("Enter");
  await expect(field("web")).toHaveValue("0");
  await expect(page.getByRole("button", { name: "Scale web down" })).toBeFocused();
});
