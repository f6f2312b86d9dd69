/** The countdown in the caption's row, while automatic speed skips a timer. */
// Covers: app/ui/views/caption
import { expect, type Page } from "@playwright/test";
import { fakeWorker } from "./fixtures/fake-worker";
import { loadPage, SECOND } from "./fixtures/page";
import { CLASSROOM, CLOCK, EVERY_LOOK, makeScene } from "./fixtures/scene";
import { test } from "./fixtures/tab";

test.use({ fastClocks: "worker" });

const ROW = "[data-wait=not-ready]";
const CARD = "[data-countdown=not-ready]";

interface Seen {
  readonly caption: string | undefined;
  readonly timer: string | undefined;
  readonly isAnnounced: boolean;
  readonly isDouble: boolean;
}

/** Records the caption and the countdowns in each frame. @returns a function that reads the record */
async function watch(page: Page): Promise<() => Promise<readonly Seen[]>> {
  const frames = await page.evaluateHandle(
    (both) => {
      const find = (selector: string) => document.querySelector<HTMLElement>(selector);
      const seen: Seen[] = [];
      const record = (): void => {
        seen.push({
          caption: find("[data-caption]")?.dataset["caption"],
          timer: find("[role=timer][data-wait]")?.textContent,
          isAnnounced: find("[aria-live] [data-wait]") !== null,
          isDouble: both.every((one) => find(one)?.checkVisibility({ visibilityProperty: true })),
        });
        requestAnimationFrame(record);
      };
      record();
      return seen;
    },
    [ROW, CARD],
  );
  return () => frames.jsonValue();
}

test("the caption's row counts down to a Lease's expiry, but not to what a machine's card counts", async ({
  page,
}) => {
  await loadPage(page, "/?present=1");
  await expect(page.locator("[data-wait]")).toHaveCount(0);
  const frames = await watch(page);
  await page.locator("[data-power=master-3]").click();
  const captions = async () => (await frames()).map(({ caption }) => caption);
  await expect.poll(captions, { intervals: [250] }).toContain("node-silent");
  await page.evaluate(() => window.kubarium.pause());
  expect(await captions()).toContain("leases-taken");
  const seen = await frames();
  expect(seen.map(({ timer }) => timer)).toContainEqual(
    expect.stringMatching(/^leader's Lease expires in \d+s$/),
  );
  expect(seen.filter(({ isAnnounced, isDouble }) => isAnnounced || isDouble)).toEqual([]);
  expect(seen.find(({ caption }) => caption === "node-silent")?.timer).toBeUndefined();
});

test("the row gives way in the frame in which a card's countdown appears", async ({ page }) => {
  const scene = makeScene(CLASSROOM, EVERY_LOOK);
  const failed = scene.hosts["worker-2"]!;
  const grace = { name: "node-monitor-grace-period", start: CLOCK.time, end: CLOCK.time + 50 * SECOND };
  const hosts = { ...scene.hosts, "worker-2": { ...failed, node: { ...failed.node!, timers: [grace] } } };
  const clock = { ...CLOCK, wait: { reason: "not-ready", end: grace.end } } as const;
  await fakeWorker(page, { scene: { ...scene, hosts }, clock, messages: [] });
  await loadPage(page);
  const frames = await watch(page);
  await page.keyboard.press("v");
  await expect(page.locator(ROW)).toBeVisible();
  await page.keyboard.press("v");
  await expect(page.locator(CARD)).toBeVisible();
  await expect(page.locator(ROW)).toHaveCount(0);
  expect((await frames()).filter(({ isDouble }) => isDouble)).toEqual([]);
});
