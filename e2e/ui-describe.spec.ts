/** Everything on the stage describes itself when clicked, and panels do not cover each other. */
// Covers: app/ui/panels/inspector, app/ui/views/caption, app/ui/views/machines, app/ui/views/selection
// Covers: app/ui/views/workload-cards
import { expect } from "@playwright/test";
import type { Locator, Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";
import { selectFocused } from "./fixtures/workloads";

const LESSON = "/?lesson=42-masters-and-workers";
const POD = '[data-pod^="default/web-"]';

async function expectDescription(
  page: Page,
  target: string,
  definition: string,
  state: string,
): Promise<void> {
  const element = page.locator(target).first();
  // Playwright takes a horizontal line for invisible, because its box has no height.
  if (target.startsWith("[data-wire")) {
    const { x, y, width } = await element.evaluate((wire) => wire.getBoundingClientRect());
    await page.mouse.click(x + width / 2, y);
  } else await element.click(target.endsWith(".bar-head") ? { position: { x: 4, y: 20 } } : {});
  await expect(page.locator("[data-definition]"), target).toContainText(definition);
  await expect(page.locator("[data-current-state]"), target).toContainText(state);
}

async function overlaps(a: Locator, b: Locator): Promise<boolean> {
  const [one, other] = [await a.boundingBox(), await b.boundingBox()];
  if (!one || !other) throw new Error("not drawn");
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  return width > 0 && Math.min(one.y + one.height, other.y + other.height) > Math.max(one.y, other.y);
}

const ON_EVERY_STAGE = [
  [POD, "The smallest unit", "Status: Running, ready, on worker-1"],
  ["section[data-host=worker-2] .name", "node", "worker-2 has been ready"],
  ["section[data-host=master-1] .name", "control plane", "master-1 has been ready"],
  ["[data-host=users]", "people", "request"],
  ["[data-host=cloud]", "provider", "Its API is up"],
  ['[data-entity="symbol:frame/masters"]', "API servers", "3 of 3"],
] as const;

test.use({ viewport: { width: 1366, height: 768 } });

test("a click describes each part of the stage", async ({ page }) => {
  await open(page);
  for (const [target, definition, state] of [
    ...ON_EVERY_STAGE,
    ["[data-workload] .bar-head", "pods", "3 desired, 3 reported ready"],
    ["[data-host=workstation]", "kubectl", "No known problems"],
    ["[data-host=load-balancer]", "Provides one address", "3 of 3"],
    ['[data-wire="rail"]', "replicate", "3 of 3"],
  ]) {
    await page.keyboard.press("Escape");
    await expectDescription(page, target, definition, state);
  }
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-rules]:visible")).toHaveCount(0);
  await page.locator("section[data-host=worker-1] .name").click();
  await expectDescription(
    page,
    "[data-rules=worker-1]",
    "no request passes through kube-proxy",
    "kube-proxy is running",
  );
  expect(await faults(page)).toEqual([]);

  await page.keyboard.press("Escape");
  await page.locator('[data-process="worker-1/kube-proxy"]').click();
  await page.locator(".action-bar").getByRole("button", { name: /^Stop/ }).click();
  await runFor(page, 40);
  await page.keyboard.press("Escape");
  await expectDescription(page, "[data-rules=worker-1]", "kernel", "The rules still apply");
});

test("a tap describes each part of a phone's stage", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  for (const [target, definition, state] of [
    ...ON_EVERY_STAGE,
    [".workload-name", "pods", "3 desired, 3 reported ready"],
  ])
    await expectDescription(page, target, definition, state);
  await page.locator(".phone-stage .cluster").click({ position: { x: 3, y: 3 } });
  await expect(page.locator("[data-about]")).toBeHidden();
});

test("a workload's bar and the inspector leave counts and buttons uncovered", async ({ page }) => {
  await open(page);
  await selectFocused(page);
  await expect(page.locator("[data-definition]")).not.toBeEmpty();
  await expect
    .poll(() => overlaps(page.locator(".selection-card"), page.locator(".workload-bar")))
    .toBe(false);

  await page.getByRole("button", { name: "Scale web up" }).click();
  await runFor(page, 20);
  await page.locator(POD).first().click();
  await page.keyboard.press("i");
  const how = page.getByRole("button", { name: "How?" });
  for (const other of ["[data-inspector]", ".offers"])
    await expect.poll(() => overlaps(how, page.locator(other)), other).toBe(false);
});

test("a lesson's task shows all counts of a workload", async ({ page }) => {
  await page.goto(LESSON);
  await page.getByRole("radio").first().check();
  await page.getByRole("button", { name: "Submit guess" }).click();
  await expect(page.locator("[data-milestone]")).toHaveCount(5);
  await expect(page.locator("[data-milestone=ready]")).toBeInViewport({ ratio: 1 });
});

test("on a phone, Show me covers no goal, and a branch leaves the bottom bar on one row", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("/?lesson=43-the-api-server&step=2");
  await page.getByRole("radio").first().check();
  await page.getByRole("button", { name: "Submit guess" }).click();
  const showMe = page.getByRole("button", { name: "Show me" });
  expect(await overlaps(showMe, page.locator(".lesson-checks"))).toBe(false);
  await showMe.click();
  await page.locator(".lesson-why").waitFor();
  await expect(page.locator(".dock")).toBeHidden();

  await open(page);
  for (const name of ["Scale web up", "Scale web up", /^Undo/, "Scale web down"]) {
    await page.getByRole("button", { name }).click();
    await runFor(page, 5);
  }
  await page.locator(".transport[data-branched]").waitFor();
  await expect(page.getByRole("button", { name: "Terminal" })).toBeVisible();
  expect((await page.locator(".transport").boundingBox())?.height).toBeLessThan(60);
});
