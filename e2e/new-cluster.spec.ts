/** Creating, saving and addressing clusters with a managed or shared control plane. */
// Covers only what every spec depends on.
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const layoutOf = (page: Page): Promise<string> =>
  page
    .evaluate(() => {
      const { controlPlane, hosts } = window.kubarium.scene();
      return [controlPlane, ...Object.values(hosts).flatMap(({ id, node }) => (node ? id : []))].join(" ");
    })
    .catch(() => "starting");

for (const [choice, arrows, layout, added] of [
  ["Managed", 2, "managed worker-1 worker-2 worker-3", "worker-4"],
  ["One machine", 3, "shared master-1", "worker-1"],
] as const)
  test(`${choice}, chosen with the keyboard, survives save, reload and Undo`, async ({ page }) => {
    await open(page);
    await chooseFromMenu(page, "cluster", "New cluster");
    await expect(page.getByRole("radio", { name: /^Cloud/ })).toBeFocused();
    for (let i = 0; i < arrows; i++) await page.keyboard.press("ArrowRight");
    await expect(page.getByRole("radio", { name: choice })).toBeChecked();
    await page.keyboard.press("Enter");
    await expect.poll(() => layoutOf(page)).toBe(layout);
    await page.evaluate(() => window.kubarium.run({ type: "add-worker" }));
    await runFor(page, 20);
    const { hash } = await page.evaluate(() => window.kubarium.history());
    const saved = await page.evaluate(() => window.kubarium.save());

    await page.reload();
    await page.getByRole("button", { name: "Resume", exact: true }).click();
    await expect(page.locator(`section[data-host=${added}]`)).toBeVisible();
    await page.evaluate(() => window.kubarium.undo());
    await expect.poll(() => layoutOf(page)).toBe(layout);

    await page.evaluate((text) => window.kubarium.open(text), saved);
    await expect.poll(() => layoutOf(page)).toBe(`${layout} ${added}`);
    expect(await page.evaluate(() => window.kubarium.history())).toMatchObject({ hash });
  });

test("the form refuses a number of workers that is not whole, or too large", async ({ page }) => {
  await open(page);
  await chooseFromMenu(page, "cluster", "New cluster");
  const workers = page.getByRole("dialog").getByLabel("Workers");
  for (const typed of ["1,5", "1.5", "", "9999"]) {
    await workers.fill(typed);
    await workers.press("Enter");
    await expect(workers).toHaveJSProperty("validity.customError", true);
  }
  await workers.fill("1");
  await workers.press("Enter");
  await expect.poll(() => layoutOf(page)).toMatch(/^(?!.*worker-2).*worker-1$/);
});

test("the page and a figure explain a contradictory controlPlane", async ({ page }) => {
  for (const prefix of ["", "figure&"]) {
    await page.goto(`/?${prefix}controlPlane=managed&cloud=false`);
    await expect(page.getByText("needs a cloud provider").first()).toBeVisible();
  }
});

test("a new cluster has the preStop sleep, unlike a lesson's and a figure's", async ({ page }) => {
  const workload = (): Promise<unknown> =>
    page
      .evaluate(async () => (await window.kubarium.history()).history.config.workload)
      .catch(() => "starting");
  await open(page);
  expect(await workload()).toBe("web-graceful");
  await open(page, "/?figure&masters=1&workers=1");
  expect(await workload()).toBe("web");
  await open(page, "/?lesson=01-want-three-have-three");
  expect(await workload()).toBe("web");
  await chooseFromMenu(page, "cluster", "New cluster");
  await page.getByRole("dialog").getByLabel("Workers").press("Enter");
  await expect.poll(workload).toBe("web-graceful");
});
