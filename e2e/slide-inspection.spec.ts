/** Look inside, the inspector and a request's tour on a slide. */
// Covers: app/ui/teach/lecture, app/ui/views/selection, app/ui/views/slide
import { expect } from "@playwright/test";
import { enterLine, openTerminal, terminalRow } from "./combinations/controls";
import { test } from "./fixtures/tab";
import { loadPage } from "./fixtures/page";

test.use({ viewport: { width: 1280, height: 720 } });

test("shows the step's YAML, rules and addresses, and not the setup", async ({ page }) => {
  await loadPage(page, "/?lecture&slide=10");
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
  await expect(page.locator("[data-slide-caption]")).toContainText("load balancer");
  await page.locator(".node-rules").first().click();
  await expect(lookInside).toBeVisible();
});

test("a selection adds no objects, and long YAML gets two columns", async ({ page }) => {
  await loadPage(page, "/?lecture=workloads&slide=6&step=2");
  await page.getByRole("button", { name: /^ReplicaSet, web/ }).click();
  await page.getByRole("button", { name: "Inspect", exact: true }).click();
  await page.getByRole("tab", { name: "YAML" }).click();
  await expect(page.locator("[data-yaml]").getByText("restartPolicy:")).toBeInViewport();
  await page.getByRole("tab", { name: "Summary" }).click();
  await expect(page.getByRole("button", { name: /^Service, web/ })).toBeVisible();
  await expect(page.getByRole("button", { name: /^ServiceAccount/ })).toHaveCount(0);
});

test("a read in a pod or on a node keeps the stop of a request's tour", async ({ page }) => {
  await loadPage(page, "/?lecture=networking&slide=6&step=2");
  const caption = page.locator("[data-slide-caption]");
  await expect(caption).toContainText("web calls the cluster IP");
  await openTerminal(page);
  await enterLine(page, "kubectl exec deploy/api -- cat /etc/resolv.conf");
  await expect(terminalRow(page, /^nameserver/)).toBeVisible();
  await enterLine(page, "ssh worker-1 sudo iptables-save | grep default/api");
  await expect(terminalRow(page, /DNAT/).first()).toBeVisible();
  await enterLine(page, "etcdctl get /registry/pods/default --prefix --keys-only");
  await expect(terminalRow(page, /registry\/pods\/default\/api-/).first()).toBeVisible();
  await expect(caption).toContainText("web calls the cluster IP");
  await expect(page.locator("[data-control=undo]")).toHaveCount(0);
});
