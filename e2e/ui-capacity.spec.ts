/** The map shows what decides placement: capacity, taints, labels and the scheduler's reasons. */
// Covers: app/ui/views/list, app/ui/views/machines
import { expect, type Page } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";
import { places } from "./fixtures/visibility";

async function kubectl(page: Page, ...commands: readonly string[]): Promise<void> {
  for (const command of commands) {
    await page.evaluate(
      (line) => window.kubarium.run({ type: "shell", id: line, session: "9", line, width: 80 }),
      `kubectl ${command}`,
    );
    await runFor(page, 5);
  }
}

test("workers show capacity, taints, labels and why a pod does not fit, in every view", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page);
  const bars = page.locator("[data-capacity]:visible");
  const pod = page.locator('[data-host=worker-1] [data-pod^="default/web-"]');
  await expect(pod).toBeVisible();
  await expect(page.locator("[data-capacity], .node-chips")).toHaveCount(0);
  const place = await places(page);
  await chooseFromMenu(page, "view", "CPU and memory requests");
  await expect(bars).toHaveCount(6);
  expect(await places(page)).toEqual(place);
  await chooseFromMenu(page, "view", "CPU and memory requests");
  await expect(bars).toHaveCount(0);

  await kubectl(
    page,
    "taint node worker-3 gpu:NoSchedule",
    "label node worker-2 disk=ssd",
    "create deployment api --image=kubarium/web:1.0 --replicas=0",
    "set resources deployment/api --requests=cpu=3",
    "scale deployment/api --replicas=3",
  );
  const expectPlacement = async (): Promise<void> => {
    await expect(bars).toHaveCount(6);
    await expect(page.locator('[data-capacity="worker-1/cpu"]')).toContainText(/3\.\d+( of |\/)4/);
    await expect(page.locator('[data-capacity="worker-1/memory"]')).toContainText(/0\.\d+( of |\/)8/);
    await expect(page.locator("[data-host=worker-3] [data-taint=gpu]")).toContainText("gpu:NoSchedule");
    await expect(page.locator("[data-host=worker-2] [data-label=disk]")).toContainText("disk=ssd");
    await expect(page.locator("[data-rejection=worker-1]")).toContainText("Insufficient cpu");
    await expect(page.locator("[data-rejection=worker-3]")).toContainText("Untolerated taint gpu");
  };
  await expect(page.locator(".waiting")).toContainText("3 CPU");
  await expect(page.locator("[data-rejection]")).toHaveCount(0);
  await page.locator(".waiting [data-pod]").click();
  await expectPlacement();
  const filled = page.locator('[data-capacity="worker-1/cpu"] .bar > b');
  await expect(filled).toHaveAttribute("style", /width: [78]\d/);

  await page.keyboard.press("v");
  await expect(page.locator("#outline")).toContainText("requests 3 CPU");
  await expectPlacement();
  await page.keyboard.press("v");

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator("#stage.phone-stage")).toBeVisible();
  await expectPlacement();

  await kubectl(page, "taint node worker-3 gpu-");
  await expect(page.locator("[data-rejection], [data-taint]")).toHaveCount(0);
});
