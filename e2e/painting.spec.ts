/** The shared tab is not painted, which must not let a check pass. */
// Covers only what every spec depends on.
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { open } from "./fixtures/page";
import { test } from "./fixtures/tab";
import { unseen } from "./fixtures/visibility";

test("checks of contrast and visibility find faults on a page that is not painted", async ({ page }) => {
  await open(page);
  await expect(page.locator("html")).toHaveCSS("opacity", "0.0001");
  expect(await faults(page, ".top-bar")).toEqual([]);
  await page.addStyleTag({
    content: `.top-bar .btn { color: #777 !important; background: #888 !important }
      [data-host=worker-1] { translate: 200vw }`,
  });
  expect(await faults(page, ".top-bar")).toEqual([expect.stringMatching(/^color-contrast/)]);
  expect(await unseen(page)).toContain("worker-1 leaves the screen");

  await page.addStyleTag({ content: "html { opacity: 0 !important }" });
  await expect(faults(page)).rejects.toThrow("the page is not painted");
});
