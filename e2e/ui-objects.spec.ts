/** The Objects view: presenting a rolling update, and reaching any object by keyboard. */
// Covers: app/ui/views/objects
import { expect, type Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { test } from "./fixtures/tab";
import { loadPage, runFor } from "./fixtures/page";

/** Lists text that is too small, truncated or out of view. */
const unreadable = (page: Page): Promise<(string | null)[]> =>
  page.locator(".objects").evaluate((view) =>
    [...view.querySelectorAll<HTMLElement>(":is(.object, .pod) :is(span, b, small, code):not(:empty)")]
      .filter((word) => {
        const { bottom } = word.getBoundingClientRect();
        const size = parseFloat(getComputedStyle(word).fontSize);
        return (
          size < 15.9 || word.scrollWidth > word.clientWidth || bottom > view.getBoundingClientRect().bottom
        );
      })
      .map((word) => word.textContent),
  );

test("a rolling update can be read beside a lesson, and the keyboard reaches every object", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await loadPage(page, "/?present=1&lesson=01-want-three-have-three&view=objects");
  await page.getByRole("radio", { name: "Two pods" }).check();
  await page.getByRole("button", { name: "Submit guess" }).click();
  await expect(page.locator("[data-check]").first()).toBeVisible();
  await expect(page.locator(".objects [data-pod]")).toHaveCount(3);
  await page.evaluate(async () => {
    await window.kubarium.request({
      method: "PATCH",
      path: "/apis/apps/v1/namespaces/default/deployments/web",
      headers: { "content-type": "application/strategic-merge-patch+json" },
      body: { spec: { template: { spec: { containers: [{ name: "web", image: "kubarium/web:2.0" }] } } } },
    });
    await window.kubarium.pause();
  });
  await runFor(page, 1);
  const old = page.getByRole("button", { name: /^ReplicaSet · old/ });
  await expect(page.getByRole("button", { name: /^ReplicaSet · new/ })).toContainText("web:2.0");
  await expect(old).toHaveAccessibleDescription(/^owns Pod web-/);
  await expect.poll(() => unreadable(page)).toEqual([]);
  expect(await faults(page, "#stage")).toEqual([]);

  const deployment = page.locator('[data-object="Deployment/web"]');
  await deployment.press("Shift+ArrowRight");
  await expect(old).toBeFocused();
  await page.keyboard.press("Enter");
  await page.locator("[data-action=why]").press("Enter");
  await expect(page.locator("[data-inspector]")).toContainText("The Deployment web owns it.");

  await deployment.press("Enter");
  await page.locator("[data-action=orphan-object]").press("Enter");
  await runFor(page, 3);
  await expect(deployment).toHaveCount(0);
  await expect(page.locator('[data-object^="ReplicaSet/"]')).toHaveCount(2);
});
