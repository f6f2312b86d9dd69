/** The live map on a projector: large text, and both truths about each failure. */
// Covers: app/ui/views/machines, app/ui/views/workload-cards
import { expect, type Page } from "@playwright/test";
import { findCoveredText } from "./fixtures/covered-text";
import { open, runFor, settled } from "./fixtures/page";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";

/** Runs in the page. Lists the texts that are below 20 px on the screen, or cut off by an ellipsis. */
const illegibleTexts = (elements: Element[]): string[] =>
  elements.flatMap((element) => {
    const words = [...element.childNodes].map((node) => node.nodeValue ?? "").join("");
    if (!(element instanceof HTMLElement) || !words.trim() || element.closest(".sr-only")) return [];
    if (!element.checkVisibility({ visibilityProperty: true })) return [];
    const zoom = element.closest(".machines")?.querySelector(".react-flow__viewport");
    const scale = zoom ? new DOMMatrix(getComputedStyle(zoom).transform).a : 1;
    const isCut =
      element.matches(".podname, .pod-notes *, .service *") && element.scrollWidth > element.clientWidth + 1;
    return isCut || scale * parseFloat(getComputedStyle(element).fontSize) < 20 ? words : [];
  });

async function expectLegible(page: Page): Promise<void> {
  expect(
    await page.locator(":is(.machines, .workload-bar, .state-line) *").evaluateAll(illegibleTexts),
  ).toEqual([]);
  for (const copy of await page.locator(".machines :is([data-failed], .etcd-value):visible").all())
    await expect(copy).toBeInViewport({ ratio: 0.5 });
  await expect.poll(() => page.evaluate(findCoveredText)).toEqual([]);
}

async function pressPower(page: Page, host: string, seconds: number): Promise<void> {
  await page.locator(`[data-power=${host}]`).click();
  await runFor(page, seconds);
}

const machines = async (page: Page): Promise<readonly string[]> =>
  page
    .locator("section[data-host]")
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

for (const lang of ["en", "de"])
  test(
    `a demonstration has no text below 20 px, and moves no machine: ${lang}`,
    soakUnless(lang === "de"),
    async ({ page }) => {
      await open(page, `/?present=1&lang=${lang}`);
      const before = await machines(page);
      await expectLegible(page);
      await expect(page.locator("[data-countdown]")).toHaveCount(0);

      await page.locator(".want-field").fill("0");
      await page.keyboard.press("Enter");
      await runFor(page, 0.5);
      await expect(page.locator(".bar-notes")).toContainText("3 Terminating");
      await runFor(page, 10);
      await expectLegible(page);

      await page.locator(".want-field").fill("12");
      await page.keyboard.press("Enter");
      await runFor(page, 10);
      await expect(page.locator("[data-host=worker-1] .pod[data-level=tile]:visible")).toHaveCount(4);
      await expect(page.locator('[data-etcd-replicas="12"]')).toHaveCount(3);
      await expectLegible(page);

      await pressPower(page, "worker-2", 10);
      const worker = page.locator("section[data-host=worker-2]");
      await expect(
        worker.locator("[data-outage=noPower], [data-belief=Ready], [data-countdown=not-ready]"),
      ).toHaveCount(3);
      const failed = await page.locator("[data-host=users] [data-response=failed]").count();
      await expect(page.locator("[data-host=users] [data-failed]")).toHaveAttribute(
        "data-failed",
        `${failed}`,
      );
      expect(failed).toBeGreaterThan(0);
      await expectLegible(page);
      await runFor(page, 60);
      await expect(worker.locator("[data-belief=NotReady], [data-countdown]")).toHaveCount(2);
      await expectLegible(page);

      await pressPower(page, "master-3", 2.5);
      await expect(page.locator("[data-etcd-message=vote]")).toHaveCount(1);
      await expect(page.locator("[data-etcd-role=leader]")).toHaveCount(1);
      await expectLegible(page);

      await pressPower(page, "master-1", 5);
      await expect(page.locator("[data-etcd-quorum]")).toHaveAttribute("data-have", "1");
      await expect(page.locator("[data-countdown]")).toHaveCount(0);
      await page.evaluate(() => window.kubarium.resume());
      await page.locator("[data-scaler] > button").first().click();
      await expect(page.locator("[data-caption=you-sent]")).toBeVisible();
      await page.evaluate(() => window.kubarium.pause());
      await settled(page);
      await expect(page.locator("[data-write-state=pending], [data-pending]")).toHaveCount(2);
      // No API server has received the write yet.
      await expect(page.locator("[data-etcd-message=write]")).toHaveCount(0);
      await expectLegible(page);
      expect(await machines(page)).toEqual(before);
    },
  );

test("while presenting, the bottom bar switches the view", async ({ page }) => {
  await open(page, "/?present=1");
  await expect(page.locator(".view-bar")).toHaveCount(0);
  await page.locator(".transport [data-menu=views]").click();
  await page.getByRole("menuitemradio", { name: "Loops" }).click();
  await expect(page.locator("#stage")).toHaveAttribute("data-view", "loops");
});

test("presenting keeps the display awake, and has keys for the spotlight, the theme and the map", async ({
  page,
}) => {
  await open(page, "/?theme=dark");
  const locks = await page.evaluateHandle(() => {
    const log: string[] = [];
    const lock = { released: false, release: () => Promise.resolve(log.push("release")) };
    const request = (type: string): Promise<object> => Promise.resolve(lock).finally(() => log.push(type));
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
    return log;
  });
  await page.keyboard.press("p");
  await expect.poll(() => locks.jsonValue()).toEqual(["screen"]);

  const spotlight = page.locator(".spotlight");
  await page.keyboard.down("s");
  await spotlight.waitFor();
  await settled(page);
  await page.mouse.move(300, 200);
  await expect(spotlight).toHaveAttribute("style", "--x: 300px; --y: 200px;");
  await page.keyboard.up("s");
  await expect(spotlight).toHaveCount(0);

  for (const theme of ["light", "dark"]) {
    await page.keyboard.press("t");
    await expect(page.locator("html")).toHaveAttribute("data-theme", theme);
  }

  const hint = page.locator(".key-hint");
  await page.keyboard.press("5");
  await expect(hint).toHaveText("Shift+arrow keys: move · Shift+F10: actions · Enter: open");
  await page.keyboard.press("ArrowLeft");
  await expect(page.locator("section[data-host=worker-2] .name")).toBeFocused();
  await page.keyboard.press("Shift+ArrowRight");
  await expect(page.locator("[data-power=worker-2]")).toBeFocused();
  await expect(hint).toHaveText("Shift+arrow keys: move");
  await page.keyboard.press("p");
  await expect.poll(() => locks.jsonValue()).toEqual(["screen", "release"]);
});

for (const workers of [12, 30])
  test(`with ${workers} workers, pods stay large and every power button shows`, async ({ page }) => {
    await open(page, `/?present=1&controlPlane=dedicated&workers=${workers}`);
    await page.locator(".want-field").fill(`${1.5 * workers}`);
    await page.keyboard.press("Enter");
    await runFor(page, 20);
    await pressPower(page, "worker-7", 10);
    await page.mouse.move(0, 0);
    const shown = (selector: string): Promise<DOMRect[]> =>
      page
        .locator(selector)
        .evaluateAll((all) =>
          all
            .filter((one) => one.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
            .map((one) => one.getBoundingClientRect().toJSON() as DOMRect),
        );
    expect(await shown("[data-power]")).toHaveLength(workers + 3);
    expect(await shown("[data-control=add-worker]")).toHaveLength(1);
    const pods = await shown(".machine [data-pod]");
    expect(pods).toHaveLength(1.5 * workers);
    expect(Math.min(...pods.flatMap(({ width, height }) => [width, height]))).toBeGreaterThanOrEqual(24);
    const failed = page.locator("section[data-host=worker-7]");
    await expect(failed.locator("[data-outage]")).toHaveText("no power");
    await expect(failed.locator("[data-countdown]")).toContainText("NotReady");
    await expect(failed.locator("[data-countdown]")).toBeInViewport({ ratio: 0.9 });
    await expect.poll(() => page.evaluate(findCoveredText)).toEqual([]);
  });
