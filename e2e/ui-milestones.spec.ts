/** The workload cards: pointing, opening, focus and the one-line form. The counts are tested in Node. */
// Covers: app/ui/views/workload-cards
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { layoutProblems } from "./fixtures/layout-problems";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 1366, height: 768 } });

test("a milestone highlights and opens its owner, and the card follows the last action", async ({ page }) => {
  await open(page);
  const scheduled = page.getByRole("button", { name: "Scheduled: 3 pods (scheduler)" });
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
  await expect(gap).toContainText(/ErrImagePull|ImagePullBackOff/);
  await expect(page.locator("[data-milestone]")).toHaveCount(5);
  expect(await faults(page, ".ledger")).toEqual([]);

  // The scaled card opens, and its buttons stay under the pointer.
  const scaleUp = page.getByRole("button", { name: "Scale web up" });
  const before = await scaleUp.boundingBox();
  await scaleUp.click();
  await runFor(page, 5);
  const desired = page.locator('[data-workload$="/web"] [data-milestone=desired]');
  await expect(desired).toHaveAttribute("data-value", "4");
  expect(await scaleUp.boundingBox()).toEqual(before);
  await page.mouse.move(0, 0);
  await expect(gap).toHaveCount(0);

  await page.getByTitle("Deployment zoo", { exact: true }).dblclick();
  await expect(page.locator("[data-inspector]")).toContainText("zoo");
  await expect(page.locator("[data-milestone]")).toHaveCount(0);
  expect(await layoutProblems(page, ".panels")).toEqual([]);
  await page.getByRole("button", { name: "Milestones of zoo" }).click();
  await expect(gap).toBeInViewport({ ratio: 1 });
});
