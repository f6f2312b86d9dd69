/** The map as the picture of a slide. */
// Covers: app/ui/views/machines, app/ui/views/slide
import { expect } from "@playwright/test";
import { findCoveredText } from "./fixtures/covered-text";
import { loadPage, presentDeck, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";

/** Runs in the page. */
const smallTexts = (elements: Element[]): string[] =>
  elements
    .filter((element) => element.checkVisibility() && parseFloat(getComputedStyle(element).fontSize) < 12)
    .flatMap((element) => [...element.childNodes].flatMap((node) => node.nodeValue?.trim() || []));

const LOST_QUORUM = [
  "---\nformat: 1\nkind: deck\ntitle: Quorum\ncluster: { seed: 10, masters: 3, workers: 2 }\n---",
  "## Two of three masters fail\n\nshow: machines",
  "```setup\nscale web to 2\nwait 8 s\npower off master-2\nwait 25 s\n```",
  "```do\npower off master-3\nwait 20 s\n```",
  "```steps\n- start\n  One master is off.\n- quorum-lost\n```",
].join("\n\n");

test("the picture of the masters follows their power buttons, inside etcd", async ({ page }) => {
  await loadPage(page, "/?inside=etcd");
  const meter = page.locator("[data-etcd-quorum]");
  await expect(meter).toHaveAttribute("data-need", "2");
  for (const host of ["master-1", "master-2"]) {
    await page.locator(`[data-power=${host}]`).click();
    await expect(page.locator(`[data-etcd-member=${host}]`)).toHaveAttribute("data-etcd-role", "down");
  }
  await expect(meter).toHaveAttribute("data-have", "1");
});

test("the caption inside etcd follows the loss of the leader, and the election", async ({ page }) => {
  await loadPage(page, "/?inside=etcd");
  const leader = page.locator("[data-etcd-role=leader]");
  const caption = page.locator("[data-inside-caption]");
  await page.evaluate(() => window.kubarium.pause());
  await page.locator(`[data-power=${await leader.getAttribute("data-etcd-member")}]`).click();
  await expect(leader).toHaveCount(0);
  await expect(caption).toContainText("etcd has no leader now");
  await runFor(page, 3);
  await expect(caption).toContainText(`${await leader.getAttribute("data-etcd-member")} is the leader`);
});

test("a slide tells dead etcd members from the living one, and fits a phone and a zoomed window", async ({
  page,
}) => {
  await presentDeck(page, LOST_QUORUM);
  await page.keyboard.press("PageDown");
  const dead = page.locator('[data-process$="/etcd"][data-lit][data-actual=off]');
  await expect(dead).toHaveCount(2, { timeout: 30_000 });
  await expect(dead.first()).toHaveCSS("border-top-style", "dashed");
  await expect(page.locator('[data-process$="/etcd"][data-actual=on]')).toHaveCSS(
    "border-top-style",
    "solid",
  );

  const map = page.locator(".framed-map .cluster");
  for (const size of [
    { width: 390, height: 760 },
    { width: 683, height: 384 },
  ]) {
    await page.setViewportSize(size);
    await expect(map.locator(".pod:visible")).toHaveCount(2);
    for (const part of await map.locator(":is([data-process], .pod, .service):visible").all())
      await expect(part).toBeInViewport({ ratio: 0.9 });
    expect(await map.locator("*").evaluateAll(smallTexts)).toEqual([]);
  }
});

const DECK = [
  "---\nformat: 1\nkind: deck\ntitle: Arrows\n---",
  "## Scaling\n\nshow: machines",
  "```do\n$ kubectl scale deployment web --replicas=4\nwait 10 s\n```",
  "```steps\n- start\n  Three pods run.\n- pods-created\n```",
].join("\n\n");

test("a phone draws the watch and the writes of a step, and they cross no text", async ({ page }) => {
  await presentDeck(page, DECK);
  await page.keyboard.press("PageDown");
  for (const size of [
    { width: 390, height: 760 },
    { width: 844, height: 390 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.locator(".framed-map [data-arrow=watch]")).toHaveCount(1);
    await expect(page.locator(".framed-map [data-arrow=request]")).toHaveCount(2);
    await expect(page.locator(".framed-map .phone-note .token")).toHaveText("new Pod");
    await expect.poll(() => page.evaluate(findCoveredText)).toEqual([]);
  }
});
