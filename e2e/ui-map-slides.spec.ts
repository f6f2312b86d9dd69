/** The map as the picture of a slide. */
// Covers: app/ui/views/machines, app/ui/views/slide
import { expect } from "@playwright/test";
import { test } from "./fixtures/tab";

/** Runs in the page. */
const smallTexts = (elements: Element[]): string[] =>
  elements
    .filter((element) => element.checkVisibility() && parseFloat(getComputedStyle(element).fontSize) < 12)
    .flatMap((element) => [...element.childNodes].flatMap((node) => node.nodeValue?.trim() || []));

test("a slide tells dead etcd members from the living one, and fits a phone and a zoomed window", async ({
  page,
}) => {
  await page.goto("/?lecture&slide=15&step=2");
  const dead = page.locator('[data-process$="/etcd"][data-lit][data-actual=off]');
  await expect(dead).toHaveCount(2, { timeout: 30_000 });
  await expect(dead.first()).toHaveCSS("border-top-style", "dashed");
  await expect(page.locator('[data-process$="/etcd"][data-actual=on]')).toHaveCSS(
    "border-top-style",
    "solid",
  );

  const map = page.locator(".compact-map .cluster");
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
