/** Tests a wrong controller under faults, opens the failed run, and returns. */
// Covers: app/ui/learn/controller-editor
import { expect } from "@playwright/test";
import { test } from "./fixtures/tab";

const WITHOUT_OWNER = `export const watch = { for: "Site", owns: ["Pod"] };
export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  if (!site || (await k8s.get("Pod", name))) return;
  await k8s.create({ kind: "Pod", metadata: { name }, spec: site.spec.pod });
}`;

test("a failed test opens at its faulty write, and the user's cluster comes back", async ({ page }) => {
  await page.goto("/?controller=site");
  const editor = page.locator(".cm-content");
  await editor.fill(WITHOUT_OWNER);
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.run({ type: "power-off", host: "worker-3" });
  });
  const commands = () => page.evaluate(async () => (await window.kubarium.history()).history.entries);
  const own = await commands();

  await page.getByRole("button", { name: "Test under faults" }).click();
  const failure = page.locator("[data-test=no-faults][data-state=failed]");
  await expect(failure).toContainText(/line 5/i, { timeout: 90_000 });
  await expect(page.locator(".test-results").getByRole("log")).toContainText("No faults: failed");
  await failure.getByRole("button", { name: "Show me" }).click();
  await expect(page.locator("[data-test-run=no-faults]")).toBeVisible();
  await expect(page.locator(".inside")).toBeVisible();
  await expect(page.locator(".marked-line")).toContainText("k8s.create");
  await expect(page.locator(".controller-task")).toContainText(/line 5/i);
  expect(await commands()).not.toEqual(own);

  await page.getByRole("button", { name: "Back to the results" }).click();
  await editor.fill(`${WITHOUT_OWNER}\n)`);
  await page.locator("[data-outdated]").getByRole("button", { name: "Test again" }).click();
  await expect(page.locator(".test-results").getByRole("alert")).toContainText(/line 7/i, {
    timeout: 90_000,
  });
  await page.getByRole("button", { name: "Back to my cluster" }).click();
  await expect.poll(commands).toEqual(own);
  await expect(page.locator("[data-test-run]")).toBeHidden();
});
