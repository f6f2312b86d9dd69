/** The address and the browser's history, where a fake history cannot show what a browser does. */
// Covers: app/ui/pages/app-frame, app/ui/core/navigation
import { expect, test } from "@playwright/test";

test("a panel leaves the address when it closes, after a reload that overtook a step back", async ({
  page,
}) => {
  await page.goto("/");
  const files = page.getByRole("button", { name: "Files", exact: true });
  await files.click();
  await expect(page).toHaveURL(/files/);
  await page.evaluate(() => history.pushState({ kubariumOpen: 2 }, ""));
  // A busy page is late to commit the step back from the entry of a closed layer.
  const steppingBack = page.evaluate(() => {
    history.back();
    for (const end = performance.now() + 2000; performance.now() < end;);
  });
  await page.waitForTimeout(1000);
  await Promise.all([steppingBack.catch(() => undefined), expect(() => page.reload()).toPass()]);
  await page.evaluate(() => window.kubarium.ready);
  await files.click();
  await expect(page.locator("[data-files-panel]")).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => history.state)).toBeNull();
  await expect(page).not.toHaveURL(/files/);
});
