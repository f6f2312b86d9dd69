/** The stage narrates the components' decisions in order, one caption at a time. */
// Covers: app/ui/panels/story-list, app/ui/views/caption, app/ui/views/machines
import { expect } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import type { Locator, Page } from "@playwright/test";
import { test } from "./fixtures/tab";
import { places, unseen } from "./fixtures/visibility";
import { idle, open, loadPage } from "./fixtures/page";

const captionFor = (page: Page, key: string): Locator => page.locator(`[data-caption="${key}"]`);

/** The live region that announces each caption to screen readers. */
const spoken = (page: Page): Locator => page.locator("[aria-live=polite][aria-atomic]");

test("one click powers off a worker, and captions narrate the recovery in order", async ({ page }) => {
  await page.goto("/");
  await page.locator("[data-power=worker-2]").click();
  await expect(captionFor(page, "power-lost")).toContainText("lost power");
  // Only the failed machine is highlighted.
  await expect(page.locator("section[data-lit]")).toHaveCount(1);
  // The Service still sends to the dead pod.
  await expect(page.locator("[data-wire=endpoint]")).toHaveCount(3);
  await expect(page.locator("[data-wire=endpoint].broken")).toHaveCount(1);
  await page.keyboard.press("p");
  // Playing on would race with the checks.
  await page.evaluate(() => window.kubarium.pause());
  for (const key of ["power-lost", "users-fail"])
    if (await captionFor(page, key).isVisible()) {
      await page.keyboard.press("PageDown");
      await expect(captionFor(page, key)).toBeHidden();
    }
  let first: readonly string[] | undefined;
  for (const key of [
    "node-silent",
    "endpoints-removed",
    "pods-evicted",
    "pods-created",
    "pods-placed",
    "pods-found",
    "pods-ready",
    "endpoints-added",
    "deployments-done",
  ]) {
    await expect(captionFor(page, key)).toBeVisible();
    await expect(spoken(page)).not.toBeEmpty();
    expect(await unseen(page), key).toEqual([]);
    expect(await places(page), key).toEqual((first ??= await places(page)));
    // All pods of the workload are highlighted, including terminating ones.
    if (key === "deployments-done")
      for (const pod of await page.locator('[data-pod^="default/web-"]').all())
        await expect(pod).toHaveAttribute("data-lit", "");
    if (key.startsWith("endpoints-"))
      await expect(page.locator("[data-wire=endpoint].broken")).toHaveCount(0);
    if (key === "pods-placed") await expect(page.locator(".actor-note .token")).toHaveText(/^node: worker-/);
    if (key === "pods-created")
      await expect(page.locator('[data-process$="/etcd"][data-lit]').first()).toBeVisible();
    // Advance to the next caption.
    await page.keyboard.press("PageDown");
  }
  // Step back one beat at a time.
  await page.keyboard.press("PageUp");
  await page.keyboard.press("PageUp");
  await expect(page.locator("[data-past]")).toBeVisible();
  await page.getByRole("button", { name: "End the presentation (Esc)" }).click();
  await expect(page.getByRole("group", { name: "Health of the cluster" })).toBeVisible();
});

test.describe(() => {
  test.use({ fastClocks: "worker", viewport: { width: 390, height: 844 } });
  test("a phone narrates a worker failure without needing a keyboard", async ({ page }) => {
    await open(page);
    const worker = page.locator("section[data-host=worker-2]");
    await worker.getByRole("button", { name: /^worker-2/ }).click();
    await page.getByRole("button", { name: "Power off", exact: true }).click();
    await expect(captionFor(page, "power-lost")).toContainText("worker-2 lost power");
    await expect(worker).toHaveAttribute("data-actual", "off");
    await expect(worker).toHaveAttribute("data-lit", "");
    // A caption passes too fast for polling.
    const seen = await page.evaluateHandle(() => {
      const keys = new Set<string | undefined>();
      new MutationObserver(() => {
        const caption = document.querySelector<HTMLElement>("[data-caption]");
        if (caption?.checkVisibility()) keys.add(caption.dataset["caption"]);
      }).observe(document.body, { subtree: true, childList: true, attributeFilter: ["data-caption"] });
      return keys;
    });
    await page.locator("[data-play]").click();
    await expect
      .poll(() => seen.evaluate((keys) => [...keys].join(" ")))
      .toMatch(/node-silent.* pods-evicted.* pods-created.* pods-placed/);
    await chooseFromMenu(page, "view", "Timeline");
    await expect(page.getByRole("tabpanel", { name: "Timeline" })).toContainText("worker-2 lost power");
    await page.getByRole("button", { name: /^Undo: / }).click();
    await expect(worker).toHaveAttribute("data-actual", "on");
    await expect(captionFor(page, "")).toContainText("A simulated Kubernetes cluster");
  });
});

test("a preset situation shows its failure and the responsible component, and opens its controllers", async ({
  page,
}) => {
  await loadPage(page);
  await chooseFromMenu(page, "failures", "A Service that selects no pods");
  await expect(captionFor(page, "service-empty")).toContainText("The Service web has no ready endpoints");
  await expect(page.locator("[data-reason]")).toHaveText("0 ready, 3 listed");
  await page.locator("[data-process$=kube-controller-manager][data-role=leading]").click();
  await page.keyboard.press("i");
  const loop = page.locator('[data-loop="endpointslice-controller"]');
  await expect(loop).toContainText("desired 0 ready endpoints · actual 3 ready endpoints");
  await page.keyboard.press("z");
  await expect(loop).not.toContainText("desired 0 ready endpoints");
});

test("a paused story takes one press per step, and its dots and scripts return to any of them", async ({
  page,
}) => {
  await open(page, "/?present=1");
  expect(await page.evaluate(() => window.kubarium.steps())).toEqual({ index: -1, steps: [] });
  const dots = page.getByRole("slider", { name: "Steps" });
  for (let step = 0; step < 8; step++) {
    await page.keyboard.press(step === 0 ? "+" : "PageDown");
    await expect(dots).toHaveAttribute("data-story-step", `${step}`);
  }
  await expect(page.getByRole("button", { name: /^Play/ })).toBeVisible();
  await page.evaluate(() => window.kubarium.showStep(1));
  await page.keyboard.press("d");
  await expect(page.locator("[data-reconciler][data-acting]")).toHaveAttribute(
    "data-reconciler",
    "deployment",
  );
  await dots.press("ArrowRight");
  await expect(captionFor(page, "pods-created")).toBeVisible();
  await dots.click({ position: { x: 4, y: 4 } });
  await expect(dots).toHaveAttribute("data-story-step", "0");
  const { steps } = await page.evaluate(() => window.kubarium.steps());
  expect([steps.length, steps[0]?.text]).toEqual([8, "You scaled web from 3 to 4 replicas."]);
  await expect(page.evaluate(() => window.kubarium.showStep(8))).rejects.toThrow("there is no step 8");
});

test("the greeting and the course stand in the caption's row, and leave without moving the map", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page);
  const row = page.locator("#stage .caption");
  await expect(row.getByRole("button")).toHaveText(["Start the course"]);
  expect((await row.innerText()).split(/\s+/).length).toBeLessThanOrEqual(20);
  expect((await row.boundingBox())?.height).toBeLessThanOrEqual(56);
  const before = await places(page);
  await page.keyboard.press("+");
  await expect(captionFor(page, "deployment-scaled")).toBeVisible();
  expect(await places(page)).toEqual(before);
});

test("a caption is one line, and How? holds the story while it shows the detail", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "/?present=1");
  await page.locator("[data-power=worker-2]").click();
  const row = captionFor(page, "power-lost");
  await expect(row).toHaveText("worker-2 lost power.How?");
  expect((await row.boundingBox())?.height).toBeLessThanOrEqual(56);
  const before = await places(page);
  await page.evaluate(() => window.kubarium.resume());
  const how = page.getByRole("button", { name: "How?" });
  await how.press("Enter");
  const detail = page.getByRole("dialog", { name: "How?" });
  await expect(detail).toBeFocused();
  await expect(detail).toHaveAccessibleDescription(/has not detected this yet/);
  expect(await places(page)).toEqual(before);
  const now = (): Promise<number> => page.evaluate(() => window.kubarium.scene().time);
  const held = await now();
  await idle(page, 3500);
  expect(await now()).toBe(held);

  await page.keyboard.press("Escape");
  // The cause of a failure needs no click.
  await expect(captionFor(page, "users-fail")).toContainText("Requests are still sent to worker-2");
  await expect(how).toBeFocused();
  await how.press("Enter");
  await expect(detail).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(detail).toBeHidden();
  await expect(captionFor(page, "node-silent")).toBeVisible();
});
