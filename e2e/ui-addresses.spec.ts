/** View → Addresses: each node's own rules, now and in the past. */
// Covers: app/ui/views/machines, app/ui/views/selection
import { expect } from "@playwright/test";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

test("marks the stale rules of a node whose kube-proxy is frozen, but not at an earlier time", async ({
  page,
}) => {
  await open(page);
  await page.getByRole("button", { name: "View", exact: true }).click();
  await page.locator("[data-action=addresses]").click();
  await expect(page.locator("[data-service-rule]")).toHaveCount(9);
  const { hosts, pods } = await page.evaluate(() => window.kubarium.scene());
  const pod = Object.values(pods).find(
    ({ node, namespace }) => node === "worker-2" && namespace === "default",
  )!;
  const node = page.locator('.addressed-node[data-end="worker-2/"]');
  await expect(node.locator("[data-ip]")).toHaveText([hosts["worker-2"]!.ip, pod.ip]);
  await expect(node.locator(".pod-range")).toHaveText(`pods ${pod.ip.replace(/\d+$/, "0/24")}`);
  await runFor(page, 2);
  const before = await page.evaluate(async () => {
    const { time } = window.kubarium.scene();
    await window.kubarium.run({
      type: "fault",
      fault: "process-frozen",
      target: "worker-2/kube-proxy",
      on: true,
    });
    const line = "kubectl scale deployment web --replicas=2";
    await window.kubarium.run({ type: "shell", id: "scale", session: "test", line, width: 80 });
    return time;
  });
  await runFor(page, 10);
  await expect(page.locator("[data-rules-outdated]")).toHaveAttribute("data-rules", "worker-2");
  await expect(page.locator("[data-service-rule][data-state=stale]")).toContainText("stale");
  await expect(page.locator("[data-service-rule]")).toHaveCount(7);
  await page.evaluate((time) => window.kubarium.goTo(time - 1e6), before);
  await expect(page.locator("[data-service-rule][data-state=current]")).toHaveCount(9);
  await page.locator(".addresses [data-pod*=web-]").first().click();
  await expect(page.locator(".selection-card")).toContainText("web-");
});
