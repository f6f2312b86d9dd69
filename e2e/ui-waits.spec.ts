/** The countdown in the caption's row, while automatic speed skips a timer. */
// Covers: app/ui/views/caption
import { expect, test } from "@playwright/test";
import { loadPage } from "./fixtures/page";

test("the caption's row counts down to a Lease's expiry, but not to what a machine's card counts", async ({
  page,
}) => {
  await loadPage(page, "/?present=1");
  const countdown = page.locator("[data-wait]");
  await expect(countdown).toHaveCount(0);
  await page.locator("[data-power=master-3]").click();
  await expect(page.getByRole("timer")).toHaveText(/^leader's Lease expires in \d+s$/, { timeout: 40_000 });
  await expect(page.locator("[aria-live] [data-wait]")).toHaveCount(0);
  await expect(page.locator("[data-caption=leases-taken]")).toBeVisible({ timeout: 30_000 });
  await page.evaluate(() =>
    new MutationObserver(() => {
      const isDouble = ["[data-wait=not-ready]", "[data-countdown=not-ready]"].every((one) =>
        document.querySelector(one),
      );
      if (isDouble) document.title = "twice";
    }).observe(document.body, { childList: true, subtree: true }),
  );
  await expect(page.locator("[data-caption=node-silent]")).toBeVisible({ timeout: 40_000 });
  await expect(page).not.toHaveTitle("twice");
  await expect(countdown).toHaveCount(0);
});
