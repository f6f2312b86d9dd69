/** Compares the start of `kubarium.html` from disk with that of the served page. */
import { pathToFileURL } from "node:url";
import { chromium } from "@playwright/test";
import { launchOptions } from "../../../.ci/chromium.mjs";
import type { Measurement } from "./measure";
import { inBrowser, percentile, VIEWPORT, type BenchPageHandle } from "./page";

declare const kubarium: BenchPageHandle;

const ROUNDS = 7;
const MILESTONES = ["first_screen", "ready"] as const;
type Visit = Record<(typeof MILESTONES)[number], number>;

/** Runs in the page. Playwright's own waiting checks too rarely. */
async function untilMachinesAreDrawn(): Promise<void> {
  while (!document.querySelector("section[data-host=worker-3]"))
    await new Promise((resolve) => setTimeout(resolve, 10));
}

/** @returns milliseconds of CPU time, of all the browser's processes */
async function visit(url: string): Promise<Visit> {
  const browser = await chromium.launch(launchOptions());
  try {
    const page = await browser.newPage({ viewport: VIEWPORT });
    const system = await browser.newBrowserCDPSession();
    const cpuMs = async (): Promise<number> => {
      const { processInfo } = await system.send("SystemInfo.getProcessInfo");
      return 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
    };
    const start = await cpuMs();
    await page.goto(url);
    await page.evaluate(untilMachinesAreDrawn);
    const drawn = await cpuMs();
    await page.evaluate(() => kubarium.ready);
    return { first_screen: drawn - start, ready: (await cpuMs()) - start };
  } finally {
    await browser.close();
  }
}

export const oneFileCase = (): Promise<Measurement[]> =>
  inBrowser(async (_page, url) => {
    const served: Visit[] = [];
    const fromDisk: Visit[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      served.push(await visit(url));
      fromDisk.push(await visit(pathToFileURL("dist/kubarium.html").href));
    }
    return MILESTONES.flatMap((milestone) => {
      const median = (visits: readonly Visit[]): number => percentile(visits.map((one) => one[milestone]));
      return [
        { name: `one-file.${milestone}.cpu_ms`, value: median(fromDisk), unit: "ms" },
        { name: `one-file.${milestone}.served_ratio`, value: median(fromDisk) / median(served), unit: "x" },
      ];
    });
  });
