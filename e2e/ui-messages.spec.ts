/** The map's messages outside a beat's flights, with motion on. */
// Covers: app/ui/views/machines
import { expect, test, type Page } from "@playwright/test";
import { loadPage, open, runFor } from "./fixtures/page";

test.use({ contextOptions: { reducedMotion: "no-preference" } });

const playAt = (page: Page, speed: number): Promise<unknown> =>
  page.evaluate(async (one) => {
    await window.kubarium.setPace({ mode: "speed", speed: one });
    return window.kubarium.resume();
  }, speed);
const plus = (page: Page): Promise<void> => page.getByRole("button", { name: "Scale web up" }).click();

/** Records each element that matches, in the order of appearance, as its `data-*` values and its text. */
async function watch(page: Page, selector: string): Promise<() => Promise<string[]>> {
  await page.evaluate((wanted) => {
    const log: string[] = [];
    Object.assign(window, { log });
    let before: readonly Element[] = [];
    new MutationObserver(() => {
      const now = [...document.querySelectorAll<HTMLElement>(wanted)];
      for (const one of now)
        if (!before.includes(one)) log.push([...Object.values(one.dataset), one.textContent].join(" "));
      before = now;
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
  }, selector);
  return () => page.evaluate(() => Reflect.get(window, "log") as string[]);
}

test("at a fixed speed and when stepping, messages are tokens", async ({ page }) => {
  await loadPage(page);
  await playAt(page, 0.002);
  await plus(page);
  const own = page.locator('[data-token=write][data-token-from="workstation/kubectl"]');
  await expect(own).toHaveText("replicas: 4", { timeout: 15_000 });
  await page.evaluate(() => window.kubarium.pause());
  const watchEvent = page.locator("[data-token=watch][data-token-from$=kube-apiserver]");
  await expect(async () => {
    await page.evaluate(() => window.kubarium.step("message"));
    expect(await watchEvent.count()).toBeGreaterThan(0);
  }).toPass({ intervals: [0] });
  await expect(own).toHaveCount(0);
  await runFor(page, 20);
  await expect(page.locator("[data-token]")).toHaveCount(0);
});

test("a failed request travels to the dead pod, and ends there", async ({ page }) => {
  await loadPage(page);
  const log = await watch(page, "[data-failed-request]");
  await page.locator("[data-power=worker-1]").click();
  await expect(page.locator("[data-caption=users-fail]")).toBeVisible({ timeout: 20_000 });
  const ended = page.locator("[data-failed-request=ended]");
  await expect(ended).toBeVisible();
  expect((await log())[0]).toMatch(/^travelling/);
  const cross = (await ended.boundingBox())!;
  const pod = (await page.locator("[data-host=worker-1] [data-pod^=default]").boundingBox())!;
  expect(Math.abs(cross.x + cross.width / 2 - pod.x - pod.width / 2)).toBeLessThan(pod.width / 2);
  expect(Math.abs(cross.y - pod.y - pod.height)).toBeLessThan(cross.height);
  await page.evaluate(() => window.kubarium.pause());
  await runFor(page, 90);
  await expect(page.locator("[data-failed-request]")).toHaveCount(0);
});

test("heartbeats pulse, stop without power, and are lost without a network", async ({ page }) => {
  await open(page);
  await page.evaluate(async () => {
    await window.kubarium.run({ type: "power-off", host: "worker-1" });
    await window.kubarium.run({ type: "cut", a: "worker-2", b: "*", direction: "both" });
  });
  const log = await watch(page, "[data-heartbeat], [data-token]:has([data-lost])");
  await playAt(page, 4);
  const seen = async (): Promise<string> => (await log()).join("\n");
  await expect.poll(seen, { timeout: 15_000 }).toMatch(/worker-3\/kubelet.* renewed/);
  await expect.poll(seen, { timeout: 15_000 }).toMatch(/worker-2\/kubelet.* lost/);
  expect(await seen()).toMatch(/^write worker-2\/kubelet .*heartbeat$/m);
  expect(await seen()).not.toMatch(/worker-[12]\/kubelet.* renewed/);
});

test("without a quorum, requests for votes are lost, and a write waits at the API server until it fails", async ({
  page,
}) => {
  await open(page);
  for (const host of ["master-2", "master-3"]) await page.locator(`[data-power=${host}]`).click();
  // The load balancer has then closed its connections to those two.
  await runFor(page, 25);
  await expect(page.locator("[data-etcd-message=vote-request][data-arrow-state=failed]")).toHaveCount(2);
  const log = await watch(page, "[data-token]");
  await page.evaluate(() => window.kubarium.resume());
  await plus(page);
  const write = page.locator("[data-write-state]");
  // It is sent on only once an API server has received it.
  await expect(page.locator("[data-etcd-message=write]")).toBeAttached({ timeout: 20_000 });
  await expect(write).toBeVisible();
  await page.evaluate(() => window.kubarium.pause());
  await expect(write).toHaveText("replicas: 4 · waits");
  expect((await log()).join("\n")).toMatch(
    /^write workstation\/kubectl master-1\/kube-apiserver .*replicas: 4$/m,
  );
  const token = (await write.boundingBox())!;
  const server = (await page.locator('[data-process="master-1/kube-apiserver"]').boundingBox())!;
  expect(Math.abs(token.x + token.width / 2 - server.x - server.width / 2)).toBeLessThan(server.width / 2);
  await runFor(page, 70);
  await expect(write).toHaveAttribute("data-lost");
});

test("the new leader and the arrows of an election appear only after its tokens", async ({ page }) => {
  await loadPage(page);
  const log = await watch(page, "[data-token=vote], [data-etcd-message=vote]");
  await page.locator("[data-power=master-3]").click();
  await page
    .locator("[data-token=vote]", { hasText: /^vote$/ })
    .first()
    .waitFor({ state: "attached" });
  await page.evaluate(() => window.kubarium.pause());
  await expect(page.locator("[data-etcd-role=leader]")).toHaveCount(0);
  await page.evaluate(() => window.kubarium.resume());
  await expect(page.locator("[data-etcd-role=leader]")).toHaveCount(1);
  await expect(page.locator("[data-caption=etcd-leads]")).toBeVisible({ timeout: 30_000 });
  await expect(page.locator("[data-etcd-message=vote]")).toHaveCount(1);
  const isToken = (await log()).map((one) => /^vote \S+\/etcd /.test(one));
  expect(isToken.at(-1)).toBe(false);
  expect(isToken.slice(0, -1)).toEqual([true, true, true]);
});
