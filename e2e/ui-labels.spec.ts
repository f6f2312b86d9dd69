/** The Objects view: labels, and the pods that a selector matches. */
// Covers: app/ui/views/objects
import { expect } from "@playwright/test";
import { test } from "./fixtures/tab";

test("a relabeled pod no longer matches, and a focused selector marks the others", async ({ page }) => {
  await page.goto("/?view=objects/default/no-endpointslice");
  await expect(page.locator('[data-pod-label="app=web"][data-matches]')).toHaveCount(3);
  await expect(page.locator('[data-object^="EndpointSlice/"]')).toHaveCount(0);
  const pod = await page.locator(".objects [data-pod]").first().getAttribute("data-pod");
  await page.evaluate(
    async (path) => {
      await window.kubarium.request({
        method: "PATCH",
        path,
        headers: { "content-type": "application/merge-patch+json" },
        body: { metadata: { labels: { app: "debug" } } },
      });
      await window.kubarium.runUntil(window.kubarium.scene().time + 3e6);
    },
    `/api/v1/namespaces/${pod?.replace("/", "/pods/")}`,
  );
  await expect(page.locator('[data-pod-label="app=debug"]:not([data-matches])')).toHaveCount(1);
  await page.locator('[data-object="Service/web"]').focus();
  await expect(page.locator("[data-targeted]")).toHaveCount(3);
  await expect(page.locator(`[data-pod="${pod}"]`)).not.toHaveAttribute("data-targeted");
});
