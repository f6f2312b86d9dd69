/** A pod's Logs tab, and its figures on the map. */
// Covers: app/ui/panels/inspector
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

const containers = Object.entries({
  app: "seq 600; while true; do date; sleep 1; done",
  worker: 'echo "<b>no database</b>"; exit 1',
}).map(([name, script]) => ({ name, image: "busybox:1.37", command: ["sh", "-c", script] }));
const POD = JSON.stringify({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "shop" },
  spec: { containers },
});

test("a pod shows its ready containers, its back-off and each container's log", async ({ page }) => {
  await open(page);
  await page.evaluate(
    (line) => window.kubarium.run({ type: "shell", id: "test", session: "test", line, width: 80 }),
    `echo '${POD}' | kubectl create -f -`,
  );
  await runFor(page, 60);
  const pod = page.locator('[data-pod="default/shop"]');
  await expect(pod).toContainText("1/2");
  await expect(pod).toHaveAccessibleDescription(/1 of 2 containers ready.*In back-off/);
  await expect(pod).toHaveAccessibleName(/1\/2 Restarts: \d shop (Error|CrashLoopBackOff) restart in \d+s$/);
  const left = await page.evaluate(() => {
    const { pods, time } = window.kubarium.scene();
    const timer = Object.values(pods).find(({ name }) => name === "shop")?.timers[0];
    return Math.ceil(((timer?.end ?? 0) - time) / 1e6);
  });
  await runFor(page, 2);
  await expect(pod.locator("[data-backoff]")).toHaveText(`${left - 2}s`);

  await pod.click({ button: "right" });
  await page.getByRole("menuitem", { name: "Why?" }).click();
  const panel = page.locator("[data-inspector]");
  await panel.getByRole("tab", { name: "Logs" }).click();
  await expect(panel).toContainText("kubectl logs shop -c app --tail=500");
  const log = panel.getByRole("log");
  const last = log.locator("div").last();
  const writeMore = async (): Promise<void> => {
    const before = await last.innerText();
    await runFor(page, 5);
    await expect(last).not.toHaveText(before);
  };
  await writeMore();
  await expect(last).toBeInViewport();
  await log.press("PageUp");
  const follow = panel.getByRole("button", { name: "Follow new lines" });
  await follow.waitFor();
  await writeMore();
  await expect(last).not.toBeInViewport();
  await follow.click();
  await expect(last).toBeInViewport();

  const history = await page.evaluate(() => window.kubarium.history());
  await panel.getByRole("combobox", { name: "Container" }).selectOption("worker");
  await expect(log).toHaveText("<b>no database</b>");
  expect(await faults(page, "[data-inspector]")).toEqual([]);
  await panel.getByRole("combobox", { name: "Container" }).selectOption("app");
  await panel.getByLabel("Previous run").check();
  await expect(panel).toContainText("no previous run");
  expect(await page.evaluate(() => window.kubarium.history())).toEqual(history);
});
