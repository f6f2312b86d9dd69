/** Benchmarks decks in Markdown: the first slide of a short and of a long deck, and a change of words in the editor. */
import type { Page } from "@playwright/test";
import type { Measurement } from "./measure";
import { inBrowser, percentile, wait } from "./page";

declare const kubarium: {
  readonly ready: Promise<void>;
  pause(): Promise<unknown>;
  readonly deck: { open(text: string): Promise<void>; show(index: number): Promise<void> };
};

const VISITS = 3;
const TYPED = "abcdefghi";
/** Lets the live cluster and the editor finish loading. */
const SETTLE_MS = 5000;

const slideText = (index: number): string =>
  `## Slide ${index}\n\nshow: loops\n\n\`\`\`do\nscale web to 4\nwait ${index + 3} s\n\`\`\`\n\n` +
  "```steps\n- start\n  Words\n- pods-created\n- end\n```\n";

const deckText = (count: number): string =>
  "---\nkind: deck\ncluster: { masters: 1, workers: 2 }\n---\n\n" +
  Array.from({ length: count }, (_, index) => slideText(index)).join("\n");

/** From the file's text until its first slide is on the stage. */
async function firstSlideMs(page: Page, url: string, count: number): Promise<number> {
  await page.goto(url);
  // Each visit has to record its slide.
  await page.evaluate(() => void indexedDB.deleteDatabase("kubarium-recordings"));
  await page.evaluate(() => kubarium.ready.then(() => kubarium.pause()));
  return page.evaluate(async (text) => {
    const began = performance.now();
    await kubarium.deck.open(text);
    await kubarium.deck.show(0);
    return performance.now() - began;
  }, deckText(count));
}

/** From a keystroke until a frame has been painted with the new caption. */
async function rewordMs(page: Page): Promise<number[]> {
  await page.getByRole("button", { name: "Copy to your decks" }).click();
  await page.locator("[data-deck=own] .cm-line", { hasText: "Words" }).click();
  await page.keyboard.press("End");
  await wait(SETTLE_MS);
  const times: number[] = [];
  for (let length = 1; length <= TYPED.length; length++) {
    const shown = page.evaluate(
      async (words) => {
        const began = await new Promise<number>((resolve) =>
          addEventListener("keydown", ({ timeStamp }) => resolve(timeStamp), { once: true, capture: true }),
        );
        while (!document.querySelector("[data-slide-caption]")?.textContent.includes(words))
          await new Promise(requestAnimationFrame);
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        return performance.now() - began;
      },
      `Words${TYPED.slice(0, length)}`,
    );
    await wait(200);
    await page.keyboard.press(TYPED.charAt(length - 1));
    times.push(await shown);
  }
  return times;
}

export const writtenDeckCase = (): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    const [short, long]: [number[], number[]] = [[], []];
    for (let visit = 0; visit < VISITS; visit++) {
      short.push(await firstSlideMs(page, url, 10));
      long.push(await firstSlideMs(page, url, 100));
    }
    const rewording = await rewordMs(page);
    return [
      { name: "written-deck.first_of_10_ms", value: percentile(short), unit: "ms" },
      { name: "written-deck.first_of_100_ms", value: percentile(long), unit: "ms" },
      { name: "written-deck.reword_ms", value: percentile(rewording), unit: "ms" },
      { name: "written-deck.reword_max_ms", value: Math.max(...rewording), unit: "ms" },
    ];
  });
