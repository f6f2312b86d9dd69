/** A phone, and a device that follows a class, with motion on. */
// Covers: app/ui/views/machines, app/ui/teach/classroom
import { expect, test, type Page } from "@playwright/test";
import { startClassServer } from "./fixtures/class-server";
import { loadPage } from "./fixtures/page";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

test.use({ contextOptions: { reducedMotion: "no-preference" } });

/** Records each token with a label when it has gone, each move of a pod, and the effects of a fourth replica. */
const watch = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const EFFECTS = {
      stored: '[data-etcd-replicas="4"]',
      created: ".waiting [data-pod]",
      moved: ".pod[data-flying]",
    };
    const log: string[] = [];
    Object.assign(window, { log });
    let flying: Element[] = [];
    new MutationObserver(() => {
      for (const one of flying)
        if (!one.isConnected && one.textContent !== "")
          log.push(`${one.getAttribute("data-token-from")?.split("/")[1]} ${one.textContent}`);
      flying = [...document.querySelectorAll("[data-token]")];
      for (const [name, selector] of Object.entries(EFFECTS))
        if (document.querySelector(selector) && !log.includes(name)) log.push(name);
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
  });

const logOf = (page: Page): Promise<string[]> => page.evaluate(() => Reflect.get(window, "log") as string[]);
const plus = (page: Page): Promise<void> => page.getByRole("button", { name: "Scale web up" }).click();

async function expectEffectsAfterTokens(page: Page): Promise<void> {
  await expect.poll(() => logOf(page)).toContain("moved");
  const steps = (await logOf(page)).filter((line) => !/^(etcd|kube-apiserver) /.test(line));
  expect(steps.slice(0, 7)).toEqual([
    "kubectl replicas: 4",
    "stored",
    "kube-controller-manager replicas: 4",
    "kube-controller-manager new Pod",
    "created",
    expect.stringMatching(/^kube-scheduler node: worker-\d$/),
    "moved",
  ]);
}

test.describe("on a phone", () => {
  test.use(PHONE);

  test("each effect follows its token, and reduced motion labels the path instead", async ({ page }) => {
    await loadPage(page);
    await watch(page);
    await plus(page);
    await expect(page.locator("[data-reason=pods]")).toHaveText("wants 4, sees 3");
    await expectEffectsAfterTokens(page);

    await page.evaluate(() => window.kubarium.pause());
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.keyboard.press("PageUp");
    await expect(page.locator(".phone-note .token")).toBeVisible();
    await expect(page.locator(".phone-map [data-arrow=request]").first()).toBeAttached();
    await expect(page.locator("[data-token], .arrow-number, .arrow-dot, [data-flying]")).toHaveCount(0);
  });
});

test("a following phone shows the teacher's tokens, stops them at a pause, and repeats a story in silence", async ({
  browser,
  page,
}) => {
  const server = await startClassServer();
  const phone = await browser.newPage({ ...PHONE, reducedMotion: "no-preference" });
  try {
    await loadPage(page, server.teacher);
    await phone.goto(server.address);
    await expect(phone.locator('[data-etcd-replicas="3"]')).toHaveCount(3);
    await watch(phone);
    await plus(page);
    await page.locator("[data-token]").first().waitFor({ state: "attached" });
    await page.evaluate(() => window.kubarium.pause());
    await phone.locator("[data-token]").first().waitFor({ state: "attached" });
    // Longer than the first beat's tokens take.
    await phone.waitForTimeout(3500);
    expect(await logOf(phone)).not.toContain("stored");
    await page.evaluate(() => window.kubarium.resume());
    await expectEffectsAfterTokens(phone);

    await expect(phone.locator("[data-caption=deployments-done]")).toContainText("4 of 4");
    await plus(page);
    await expect(phone.getByText("The same steps as before")).toBeVisible();
    await expect(phone.locator("[data-caption=deployments-done]")).toContainText("5 of 5");
  } finally {
    await phone.close();
    await server.stop();
  }
});
