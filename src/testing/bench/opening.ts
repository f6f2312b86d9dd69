/** Benchmarks a first visit on a slow connection, optionally side by side with another build. */
import { existsSync } from "node:fs";
import path from "node:path";
import type { Browser, Page } from "@playwright/test";
import { assertDefined } from "../../shared/assert";
import type { Measurement } from "./measure";
import { inBrowser, longestTaskMs, percentile, VIEWPORT } from "./page";
import { withSlowHost } from "./slow-host";

const VISITS = 3;

/** Milliseconds since the navigation began. */
interface Timings {
  readonly machines: number;
  /** The cluster has accepted the change. Most of the remaining time is the reading time of captions. */
  readonly scaled: number;
  readonly fourth_pod: number;
}

/** Runs in the page, so it must not refer to anything outside itself. Presses + as soon as it is drawn. */
async function timeVisit(): Promise<Timings> {
  const drawn = async (selector: string, count: number): Promise<number> => {
    const visible = (): Element[] =>
      [...document.querySelectorAll(selector)].filter((one) =>
        one.checkVisibility({ visibilityProperty: true }),
      );
    do {
      if (performance.now() > 180_000) throw new Error(`timed out waiting for ${selector}`);
      await new Promise(requestAnimationFrame);
    } while (visible().length < count);
    // Wait for this frame's paint.
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now();
  };
  const machines = drawn("section[data-host^=master-], section[data-host^=worker-]", 6);
  // The second label is that of older builds, for `--against`.
  const plus = "button:is([aria-label^='Scale web up'], [aria-label^='One more web']):enabled";
  await drawn(plus, 1);
  document.querySelector<HTMLElement>(plus)?.click();
  return {
    machines: await machines,
    scaled: await drawn("[data-caption=deployment-scaled]", 1),
    fourth_pod: await drawn("[data-pod^='default/web'][data-look=ready]", 4),
  };
}

/** Gives `measure` a tab with an empty cache, and a function that visits the build in `folder`. */
function withFreshTab<T>(
  browser: Browser,
  folder: string,
  measure: (page: Page, visit: () => Promise<Timings>) => Promise<T>,
): Promise<T> {
  return withSlowHost(folder, async (url) => {
    const page = await browser.newPage({ viewport: VIEWPORT });
    // Tracing follows one renderer process, so enter the site first.
    await page.goto(`${url}favicon.svg`);
    const visit = async (): Promise<Timings> => {
      await page.goto(url, { waitUntil: "commit" });
      return page.evaluate(timeVisit);
    };
    try {
      return await measure(page, visit);
    } finally {
      await page.close();
    }
  });
}

async function compareBuilds(browser: Browser, folders: readonly string[]): Promise<Measurement[]> {
  const visits = folders.map((): Timings[] => []);
  // Alternate between the builds, so that a change in the machine's load affects both.
  for (let round = 0; round < VISITS; round++)
    for (const [index, folder] of folders.entries())
      visits[index]?.push(await withFreshTab(browser, folder, (_page, visit) => visit()));
  // Tracing slows the page, so it gets a visit of its own.
  const tasks: number[] = [];
  for (const folder of folders) tasks.push(await withFreshTab(browser, folder, longestTaskMs));
  const medians = (key: keyof Timings): number[] =>
    visits.map((all) => percentile(all.map((one) => one[key])));
  const figures = {
    machines: medians("machines"),
    scaled: medians("scaled"),
    fourth_pod: medians("fourth_pod"),
    longest_task: tasks,
  };
  return Object.entries(figures).flatMap(([name, [own = 0, other]]) => [
    { name: `opening.${name}_ms`, value: own, unit: "ms" },
    ...(other === undefined
      ? []
      : [
          { name: `opening.${name}_other_ms`, value: other, unit: "ms" },
          { name: `opening.${name}_ratio`, value: own / other, unit: "x" },
        ]),
  ]);
}

/** This build's folder, followed by `against`, the `dist` folder of the build to compare with. */
export function buildFolders(against?: string): string[] {
  if (against === undefined) return ["dist"];
  if (!existsSync(path.join(against, "assets"))) throw new Error(`${against} is not a built page`);
  return ["dist", against];
}

export function openingCase(against?: string): Promise<Measurement[]> {
  const folders = buildFolders(against);
  return inBrowser((page) => compareBuilds(assertDefined(page.context().browser(), "no browser"), folders));
}
