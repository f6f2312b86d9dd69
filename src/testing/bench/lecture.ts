/** Benchmarks a lecture: its first slide, the wait after a clicker's press, and the renderer's memory. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Browser, CDPSession, Page } from "@playwright/test";
import { assertDefined } from "../../shared/assert";
import type { Measurement } from "./measure";
import { firstClickMs, inBrowser, percentile, VIEWPORT, wait } from "./page";

const VISITS = 3;
/** The limit on a press applies after this time on a slide. */
const SLIDE_MS = 5000;
const SAMPLE_MS = 250;
const PRESS_TIMEOUT_MS = 60_000;

export async function firstSlideMs(page: Page, address: string): Promise<number> {
  const began = performance.now();
  await page.goto(address, { waitUntil: "commit" });
  await page.waitForFunction(() =>
    document.querySelector("[data-slide] :is(main [data-pod], [data-slide-body])"),
  );
  return performance.now() - began;
}

/** Alternates between the first screen and the lecture, each with an empty cache. */
async function measureOpening(browser: Browser, url: string, address: string): Promise<Measurement[]> {
  const visit = async (measure: typeof firstSlideMs, target: string): Promise<number> => {
    const page = await browser.newPage({ viewport: VIEWPORT });
    const ms = await measure(page, target);
    await page.close();
    return ms;
  };
  const clicks: number[] = [];
  const slides: number[] = [];
  for (let round = 0; round < VISITS; round++) {
    clicks.push(await visit(firstClickMs, url));
    slides.push(await visit(firstSlideMs, address));
  }
  return [
    { name: "first_slide_ms", value: percentile(slides), unit: "ms" },
    { name: "first_slide_ratio", value: percentile(slides) / percentile(clicks), unit: "x" },
  ];
}

interface Press {
  readonly ms: number;
  readonly isNewSlide: boolean;
}

/** Runs in the page. Measures from the key until a frame has been painted with another step, and nothing loads. */
async function press({ key, timeout }: { key: string; timeout: number }): Promise<Press> {
  const bar = (): DOMStringMap => document.querySelector<HTMLElement>("[data-moment]")?.dataset ?? {};
  const { moment, slideStep } = bar();
  const isUnchanged = (): boolean => bar()["moment"] === moment && bar()["slideStep"] === slideStep;
  const began = performance.now();
  window.dispatchEvent(new KeyboardEvent("keydown", { key, cancelable: true }));
  while (isUnchanged() || document.querySelector("main .loading, [data-moment] .loading")) {
    if (performance.now() - began > timeout) throw new Error(`${key} did not leave ${moment}.${slideStep}`);
    await new Promise(requestAnimationFrame);
  }
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return { ms: performance.now() - began, isNewSlide: bar()["moment"] !== moment };
}

/** Presses `key` until an element matches `end`. */
async function measurePresses(page: Page, name: string, key: string, end: string): Promise<Measurement[]> {
  const presses: Press[] = [];
  while ((await page.locator(end).count()) === 0) {
    if (presses.at(-1)?.isNewSlide ?? true) await wait(SLIDE_MS);
    presses.push(await page.evaluate(press, { key, timeout: PRESS_TIMEOUT_MS }));
  }
  return ["slide", "step"].flatMap((kind) => {
    const times = presses.filter(({ isNewSlide }) => isNewSlide === (kind === "slide")).map(({ ms }) => ms);
    return [
      { name: `${name}_${kind}_ms`, value: percentile(times), unit: "ms" },
      { name: `${name}_${kind}_max_ms`, value: Math.max(0, ...times), unit: "ms" },
    ];
  });
}

/** The resident memory of the largest renderer, which runs the page and its workers. */
async function residentMb(system: CDPSession): Promise<number> {
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  const ids = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => id);
  const { stdout } = await promisify(execFile)("ps", ["-o", "rss=", "-p", ids.join()]);
  return Math.max(...stdout.split("\n").map(Number)) / 1024;
}

export async function peakResidentMb(browser: Browser, work: Promise<unknown>): Promise<number> {
  const system = await browser.newBrowserCDPSession();
  const done = work.then(() => true);
  let peak = 0;
  do peak = Math.max(peak, await residentMb(system));
  while (!(await Promise.race([done, wait(SAMPLE_MS).then(() => false)])));
  return peak;
}

async function presentAndReturn(page: Page, address: string): Promise<Measurement[]> {
  await firstSlideMs(page, address);
  return [
    ...(await measurePresses(page, "next", "PageDown", "[data-moment][data-end]")),
    ...(await measurePresses(page, "previous", "PageUp", '[data-moment="0"]')),
  ];
}

/** @param lecture as in `?lecture=` */
export const lectureCase = (caseName: string, lecture = ""): Promise<Measurement[]> =>
  inBrowser(async (page, url) => {
    const browser = assertDefined(page.context().browser(), "no browser");
    const address = `${url}?lecture=${lecture}`;
    const opening = await measureOpening(browser, url, address);
    const presenting = presentAndReturn(page, address);
    const [presses, peak] = await Promise.all([presenting, peakResidentMb(browser, presenting)]);
    return [...opening, ...presses, { name: "peak_resident_mb", value: peak, unit: "MB" } as const].map(
      (one) => ({ ...one, name: `${caseName}.${one.name}` }),
    );
  }, true);
