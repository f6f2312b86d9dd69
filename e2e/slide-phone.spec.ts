/** A phone that presents a lecture by itself. */
// Covers: app/ui/teach/deck, app/ui/views/slide
import { expect } from "@playwright/test";
import { loadPage } from "./fixtures/page";
import { test } from "./fixtures/unpainted";

const SIZES = [
  { width: 844, height: 390 },
  { width: 390, height: 844 },
];

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

/** Transparent bars count too, since any touch reveals them. */
function findCoveringBars(): string[] {
  const texts = [...document.querySelectorAll("[data-slide-title], .slide-footer")].map((one) =>
    one.getBoundingClientRect(),
  );
  const bars = document.querySelectorAll(".transport, .view-bar, .offers, [data-moment], [data-seek]");
  return [...bars]
    .filter((bar) => {
      const { left, right, top, bottom } = bar.getBoundingClientRect();
      return texts.some(
        (text) => left < text.right && right > text.left && top < text.bottom - 1 && bottom > text.top + 1,
      );
    })
    .map(({ className }) => className);
}

test("no bar covers the title or the caption, and Undo returns to the step", async ({ page }) => {
  const expectUncovered = async (): Promise<void> => {
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await expect(page.locator("[data-play]")).toBeInViewport({ ratio: 1 });
      await expect.poll(() => page.evaluate(findCoveringBars)).toEqual([]);
    }
  };
  await loadPage(page, "/?lecture&slide=7&step=3&lang=de");
  const caption = page.locator("[data-slide-caption]");
  const words = (await caption.textContent()) ?? "";
  await expectUncovered();

  await page.locator("[data-slide-title]").tap();
  await page.locator(".power").last().tap();
  await expect(page.locator("[data-control=undo]")).toBeAttached();
  await expectUncovered();

  await page.locator("[data-control=undo]").tap();
  await expect(caption).toHaveText(words);
  await page.locator("[data-menu=views]").tap();
  await page.getByRole("menuitemradio", { name: "Objekte" }).tap();
  await expect(page.locator("#stage")).toHaveAttribute("data-view", "objects");
});
