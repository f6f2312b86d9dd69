/** Benchmarks stepping to a deck's next, prepared moment. The limit is 300 ms, also an hour into its run. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, simulateHour } from "./page";

declare const kubarium: {
  readonly ready: Promise<void>;
  pause(): Promise<unknown>;
  scene(): { readonly time: number };
  readonly deck: {
    keep(title: string): Promise<void>;
    list(): Promise<readonly { readonly time: number }[]>;
    show(index: number): Promise<void>;
  };
};

const PREPARE_TIMEOUT_MS = 600_000;

/** Time from the clicker's key until a frame has been painted with the moment `index`. */
async function nextMs(page: Page, index: number): Promise<number> {
  await page.waitForSelector("[data-next-ready]", { timeout: PREPARE_TIMEOUT_MS });
  return page.evaluate(async (next) => {
    const began = performance.now();
    window.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", cancelable: true }));
    while (!document.querySelector(`[data-moment="${next}"]`)) await new Promise(requestAnimationFrame);
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const elapsed = performance.now() - began;
    if (kubarium.scene().time !== (await kubarium.deck.list())[next]?.time)
      throw new Error("the stage does not show the moment's time");
    return elapsed;
  }, index);
}

export const deckCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    await page.goto(url);
    await page.evaluate(async () => {
      await kubarium.ready;
      await kubarium.pause();
      await kubarium.deck.keep("first");
      await kubarium.deck.keep("at the start");
    });
    await simulateHour(page);
    await page.evaluate(() => kubarium.deck.keep("after an hour").then(() => kubarium.deck.show(0)));
    return [
      { name: "deck.next_ms", value: await nextMs(page, 1), unit: "ms" },
      { name: "deck.next_after_hour_ms", value: await nextMs(page, 2), unit: "ms" },
    ];
  });
