/** The page after an apply: its focus, and the list of rejected objects. */
// Covers: app/ui/views/status, app/ui/views/shared
import { expect, type Page } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

function deployment(name: string, namespace: string, command?: readonly string[]): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image: "nginx:1.27", command }] } };
  const spec = { selector: { matchLabels: labels }, template };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name, namespace }, spec };
}

async function apply(page: Page, id: string, items: readonly object[]): Promise<void> {
  const line = `echo '${JSON.stringify({ apiVersion: "v1", kind: "List", items })}' | kubectl apply -f -`;
  const command = { type: "shell", id, session: id, line, width: 80 } as const;
  await page.evaluate((one) => window.kubarium.run(one), command);
  await runFor(page, 1);
}

const PAY = { apiVersion: "v1", kind: "Namespace", metadata: { name: "pay" } };

test("the views show the workload that fails after an apply, unless the user has chosen since", async ({
  page,
}) => {
  const show = (view: string): Promise<void> => page.getByText(view, { exact: true }).first().click();
  const card = page.locator("[data-workload]:has([data-milestone])");
  const followed = page.locator("[data-action=focus-workload]");
  const namespace = page.locator(".objects-tools select").first();
  await open(page);
  await show("Objects");
  await namespace.selectOption("kube-system");
  await apply(page, "a", [PAY, deployment("api", "default"), deployment("front", "pay", ["false"])]);
  await runFor(page, 25);
  await expect(namespace).toHaveValue("pay");
  await page.locator("[data-menu=problems]").click();
  await expect(page.locator("[data-problem=pods]")).toContainText(/^front: 1 pod is crashing.*code 1/);
  await page.keyboard.press("Escape");
  await show("Machines");
  await expect(card).toHaveAttribute("data-workload", "Deployment/pay/front");
  await show("Loops");
  await expect(followed).toHaveValue("Deployment/pay/front");

  await apply(page, "b", [
    deployment("front", "pay"),
    deployment("till", "pay", ["sh", "-c", "sleep 15; exit 1"]),
  ]);
  await runFor(page, 5);
  await followed.selectOption("Deployment/default/api");
  await runFor(page, 50);
  await expect(page.locator(".health")).toContainText("till");
  await expect(followed).toHaveValue("Deployment/default/api");
  await show("Machines");
  await expect(card).toHaveAttribute("data-workload", "Deployment/pay/till");
});

test("on a phone, rejected objects stay beside the status until they are dismissed", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page);
  await apply(page, "a", [deployment("front", "pay"), { ...PAY, kind: "Widget" }]);
  await runFor(page, 20);
  const button = page.locator("[data-menu=rejected]");
  await expect(button).toBeInViewport({ ratio: 1 });
  await expect(button).toHaveText("2 rejected");
  await expect(page.getByRole("status").filter({ hasText: "2 rejected" })).toHaveCount(1);
  await page.keyboard.press("Tab");
  await button.focus();
  await page.keyboard.press("Enter");
  await expect(page.locator("[data-rejected=Deployment]")).toContainText('namespaces "pay" not found');
  await expect(page.locator("[data-rejected] b")).toHaveText(["Widget pay", "Deployment pay/front"]);
  expect(await faults(page, "[role=menu]")).toEqual([]);
  await page.keyboard.press("End");
  await expect(page.locator("[data-action=dismiss-rejected]")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(button).toHaveCount(0);
  await expect(page.locator("[data-menu=problems]")).toBeFocused();
});
