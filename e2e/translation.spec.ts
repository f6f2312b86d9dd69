/** The page under a browser's translator. */
// Covers: app/ui/learn/lessons, app/ui/views/slide
import { expect, type Page } from "@playwright/test";
import { onHost, open, runFor } from "./fixtures/page";
import { test } from "./fixtures/tab";
import { imitateTranslation } from "./fixtures/translator";

/** An area whose text is compared, and the steps that change it. */
interface Case {
  readonly area: string;
  readonly steps: readonly ((page: Page) => Promise<unknown>)[];
}

async function nextStep(page: Page): Promise<void> {
  const position = (): Promise<string> =>
    page.locator("[data-moment]").evaluate(({ dataset }) => `${dataset["moment"]}/${dataset["slideStep"]}`);
  const before = await position();
  await page.keyboard.press("PageDown");
  await expect.poll(position).not.toBe(before);
}

const CASES: Readonly<Record<string, Case>> = {
  "the map with a worker powered off": {
    area: "main",
    steps: [
      // Both pages must act at the same virtual time.
      (page) => open(page).then(() => page.evaluate(() => window.kubarium.runUntil(100e6))),
      (page) => onHost(page, "worker-3", /Power off/).then(() => runFor(page, 60)),
    ],
  },
  "a slide": {
    area: ".slide-title, .slide-header > p, .slide-footer",
    steps: [
      (page) => page.goto("/?lecture&slide=7").then(() => page.locator("[data-slide-title]").waitFor()),
      nextStep,
      nextStep,
    ],
  },
  "a lesson": {
    area: ".lesson",
    steps: [
      (page) =>
        page
          .goto("/?lesson=01-want-three-have-three")
          .then(() => page.locator(".lesson[data-ready=true]").waitFor()),
      async (page) => {
        await page.getByRole("radio", { name: "Two pods" }).check();
        await page.getByRole("button", { name: "Submit guess" }).click();
        await page.locator(".lesson-task").waitFor();
      },
    ],
  },
};

const visibleText = async (page: Page, area: string): Promise<string> =>
  (await page.locator(area).allInnerTexts()).join(" ").replaceAll(/\s+/g, " ");

for (const [name, { area, steps }] of Object.entries(CASES))
  test(`${name} shows the same text when translated`, async ({ page: plain, context }) => {
    const page = await context.newPage();
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    await imitateTranslation(page);
    for (const step of steps) {
      await Promise.all([step(plain), step(page)]);
      await page.locator(area).locator("font").first().waitFor({ state: "attached" });
      await expect(async () => {
        expect(await visibleText(page, area)).toBe(await visibleText(plain, area));
      }).toPass({ timeout: 20_000 });
    }
    await expect(page.locator(".machines font")).toHaveCount(0);
    expect(errors).toEqual([]);
  });

test("React's text nodes stay usable after each kind of translation", async ({ page }) => {
  await open(page);
  const results = await page.evaluate(async () => {
    const translators: ((parent: Element, number: Text, unit: Text) => void)[] = [
      (_, number) => number.replaceWith(Object.assign(document.createElement("font"), { innerText: "tres" })),
      (parent) => parent.replaceChildren("tres pods"),
      (_, number, unit) => ([number.data, unit.data] = ["", "tres pods"]),
      (parent, number) => {
        parent.insertBefore(document.createElement("font"), number).append("tres");
        parent.removeChild(number);
      },
    ];
    const shown: string[] = [];
    for (const translate of translators) {
      const parent = document.body.appendChild(document.createElement("p"));
      const held = (words: string): Text =>
        parent.appendChild(Object.assign(new Text(words), { __reactFiber$test: {} }));
      const [number, unit] = [held("3"), held(" pods")];
      for (const write of [
        () => (number.nodeValue = "4"),
        () => parent.insertBefore(new Text("+"), number),
        () => parent.removeChild(number),
      ]) {
        translate(parent, number, unit);
        await new Promise((resolve) => setTimeout(resolve));
        write();
        shown.push(parent.textContent);
      }
    }
    return shown.join();
  });
  expect(results).toBe(Array(4).fill("4 pods,+4 pods,+ pods").join());
});
