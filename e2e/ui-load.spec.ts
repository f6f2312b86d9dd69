/** The − and + on the users' card set their rate. */
// Covers: app/ui/views/machines, app/ui/core/actions
import { expect } from "@playwright/test";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

for (const [name, viewport] of Object.entries({
  projector: { width: 1280, height: 720 },
  phone: { width: 390, height: 664 },
}))
  test(`quick clicks on the load's + are one action, and hit it while requests fail: ${name}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await open(page);
    const [more, less] = [page.locator("[data-action=more-load]"), page.locator("[data-action=less-load]")];
    const rate = (): Promise<number> =>
      page.evaluate(() => window.kubarium.scene().traffic.requestsPerSecond);
    const left = async (): Promise<number | undefined> => (await more.boundingBox())?.x;
    const before = await left();

    // The clicks are made in the page, so that a busy machine cannot space them out.
    await more.evaluate((button: HTMLElement) => {
      for (let click = 0; click < 3; click++) button.click();
    });
    await expect(page.locator("[data-load]")).toHaveText("200/s");
    await expect.poll(rate).toBe(200);
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(rate).toBe(10);
    await expect(page.locator("[data-load]")).toHaveAttribute("data-load", "10");

    await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-1" }));
    await runFor(page, 8);
    await expect(page.locator("[data-host=users] [data-served=false]")).toBeVisible();
    expect(await left()).toBe(before);

    await more.click();
    await expect.poll(rate).toBe(50);
    await less.press("Enter");
    await less.press("Enter");
    await expect.poll(rate).toBe(0);
    await expect(less).toHaveAttribute("aria-disabled", "true");
    await expect(less).toBeFocused();
    expect(await left()).toBe(before);
  });
