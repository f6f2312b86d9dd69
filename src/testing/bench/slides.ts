/** Benchmarks the work behind a slide: a jump, a changed slide, and an article's figures. */
import type { Browser, Page } from "@playwright/test";
import { withCpuClock, type CpuClock } from "./cpu-time";
import { firstSlideMs, peakResidentMb } from "./lecture";
import type { Measurement } from "./measure";
import { inBrowser, VIEWPORT, withBuild } from "./page";

/** No two are neighbors. */
const JUMPS = [7, 11, 15, 4, 18, 9];
/** Slides, each with a replacement for the value that the dialog selects. The first continues the slide before it. */
const CHANGES = [
  [7, "4"],
  [11, "kubarium/web:3.0"],
  [12, "worker-1"],
] as const;
const FIGURES = 5;

type Measure = (browser: Browser, clock: CpuClock, url: string) => Promise<Measurement[]>;

const mean = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0) / values.length;

/** Waits until an element is there, nothing loads, and that is painted. */
async function untilDrawn(page: Page, selector: string): Promise<void> {
  await page.waitForFunction(
    (wanted) => document.querySelector(wanted) && !document.querySelector(".loading"),
    selector,
    { timeout: 120_000, polling: 50 },
  );
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
}

async function jump(page: Page, slide: number): Promise<void> {
  await page.keyboard.type(`${slide}\n`);
  await untilDrawn(page, `[data-moment="${slide - 1}"]`);
}

const measureJumps: Measure = async (browser, { nowMs, idleMs }, url) => {
  const page = await browser.newPage({ viewport: VIEWPORT });
  const [drawn, idle]: [number[], number[]] = [[], []];
  const jumpToAll = async (): Promise<void> => {
    await firstSlideMs(page, `${url}?lecture`);
    for (const slide of JUMPS) {
      const before = await idleMs();
      await jump(page, slide);
      drawn.push((await nowMs()) - before);
      idle.push((await idleMs()) - before);
    }
  };
  const peak = await peakResidentMb(browser, jumpToAll());
  return [
    { name: "drawn_cpu_ms", value: mean(drawn), unit: "ms" },
    { name: "cpu_ms", value: mean(idle), unit: "ms" },
    { name: "peak_resident_mb", value: peak, unit: "MB" },
  ];
};

const measureChanges: Measure = async (browser, { nowMs, idleMs }, url) => {
  const page = await browser.newPage({ viewport: VIEWPORT });
  await firstSlideMs(page, `${url}?lecture`);
  const times: number[] = [];
  for (const [slide, value] of CHANGES) {
    await idleMs();
    await jump(page, slide);
    await idleMs();
    await page.keyboard.press("Shift+R");
    await page.locator("[data-replay-editor] .cm-content:focus").waitFor();
    await page.keyboard.type(value);
    const before = await idleMs();
    await page.keyboard.press("Control+Enter");
    await untilDrawn(page, "[data-slide-changes]");
    times.push((await nowMs()) - before);
  }
  return [
    ...CHANGES.map(([slide], at) => ({ name: `${slide}.cpu_ms`, value: times[at] ?? 0, unit: "ms" })),
    { name: "cpu_ms", value: mean(times), unit: "ms" },
  ];
};

const measureFigures: Measure = async (browser, { nowMs }, url) => {
  const page = await browser.newPage({ viewport: VIEWPORT });
  let workers = 0;
  page.on("worker", () => workers++);
  const before = await nowMs();
  await page.goto(`${url}article.html`);
  for (const slot of (await page.locator("[data-figure-address]").all()).slice(0, FIGURES)) {
    await slot.scrollIntoViewIfNeeded();
    const figure = slot.frameLocator("iframe");
    await figure.locator("[data-figure-state=ready]").waitFor({ timeout: 120_000 });
    for (let press = 0; press < FIGURES; press++)
      await figure.locator("body").press("ArrowRight", { delay: 400 });
  }
  return [
    { name: "workers", value: workers, unit: "count" },
    { name: "cpu_ms", value: (await nowMs()) - before, unit: "ms" },
  ];
};

async function named(name: string, measure: Measure, url: string): Promise<Measurement[]> {
  const measured = await withCpuClock((browser, clock) => measure(browser, clock, url));
  return measured.map((one) => ({ ...one, name: `${name}.${one.name}` }));
}

/** @returns a case, which takes the folder of another built page */
const caseOf =
  (name: string, measure: Measure) =>
  (against?: string): Promise<Measurement[]> =>
    inBrowser(
      async (_page, url) => [
        ...(await named(name, measure, url)),
        ...(against ? await withBuild(against, (other) => named(`${name}.other`, measure, other)) : []),
      ],
      true,
    );

export const slideJumpCase = caseOf("slide-jump", measureJumps);
export const slideChangeCase = caseOf("slide-change", measureChanges);
export const articleCase = caseOf("article", measureFigures);
