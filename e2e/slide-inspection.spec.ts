/** Look inside, the inspector and a request's tour on a slide. */
// Covers: app/ui/teach/lecture, app/ui/views/selection, app/ui/views/slide
import { expect } from "@playwright/test";
import { test } from "./fixtures/tab";

test.use({ viewport: { width: 1280, height: 720 } });

test("shows the step's YAML, rules and addresses, and not the setup", async ({ page }) => {
  await page.goto("/?lecture&slide=10");
  await page.locator('#stage [data-entity="workload:Deployment/default/web"]').first().click();
  await page.keyboard.press("i");
  await page.getByRole("tab", { name: "YAML" }).click();
  const yaml = page.locator("[data-yaml]");
  await expect(yaml).toContainText("spec: replicas: 2");
  await expect(yaml.getByText("replicas:", { exact: true }).first()).toBeInViewport();
  await expect(yaml.getByText("apiVersion:")).not.toBeInViewport();
  await page.keyboard.press("Escape");

  await page.locator('[data-entity="process:worker-1/kube-proxy"]').click();
  const lookInside = page.locator(".selection-card").getByRole("button", { name: "Look inside" });
  await lookInside.click();
  await expect(page.locator(".rule-box b")).toHaveText(["1 in 2", "1 in 2"], { timeout: 30_000 });
  await expect(page.locator("[data-slide-caption]")).toContainText("a list of rules");

  await page.keyboard.press("PageDown");
  await expect(page.locator("[data-packet=destination]")).toBeVisible({ timeout: 30_000 });
  await page.locator(".node-rules").first().click();
  await expect(lookInside).toBeVisible();
});
