/** Benchmarks the wait for an Undo, and for an action in the past. */
import type { Browser, Page } from "@playwright/test";
import { assertDefined } from "../../shared/assert";
import type { Measurement } from "./measure";
import { buildFolders } from "./opening";
import {
  inBrowser,
  openWithWorkers,
  percentile,
  simulateHour,
  undoMs,
  VIEWPORT,
  wait,
  withBuild,
  type BenchPageHandle,
} from "./page";

declare const kubarium: BenchPageHandle;

export interface SessionSize {
  readonly name: string;
  readonly seconds: number;
  /** The cluster's size. If omitted, the default cluster runs. */
  readonly scale?: { readonly workers: number; readonly pods: number };
}

export const REWIND_SIZES: readonly SessionSize[] = [
  { name: "rewind.hour", seconds: 3600 },
  { name: "rewind.pods", seconds: 600, scale: { workers: 20, pods: 500 } },
];

const DEFAULT_ROUNDS = 5;
const IDLE_MS = 20_000;
const UNDO_INTERVAL_MS = 1000;
const VIEWING_MS = 2000;
/** Minutes 50, 30 and 10 of an hour. The latest comes first, since each action cuts off the time after it. */
const ACTION_SHARES = { late: 5 / 6, middle: 3 / 6, early: 1 / 6 };

/** Runs the reference session at full speed, and leaves it paused. */
export async function runSession(page: Page, url: string, { seconds, scale }: SessionSize): Promise<void> {
  if (scale) {
    await openWithWorkers(page, url, scale.workers);
    await page.locator(".want-field").fill(String(scale.pods));
    await page.keyboard.press("Enter");
    await wait(500);
  } else {
    await page.goto(url);
    await page.evaluate(() => kubarium.ready);
  }
  await simulateHour(page, seconds);
}

/** Views a moment, and returns the time until an action there has been applied. */
async function actionMs(page: Page, seconds: number): Promise<number> {
  await page.evaluate((span) => void kubarium.goTo(kubarium.scene().openedAt + span), seconds * 1e6);
  await wait(VIEWING_MS);
  return page.evaluate(async () => {
    const began = performance.now();
    await kubarium.run({ type: "power-off", host: "worker-3" });
    return performance.now() - began;
  });
}

type Waits = Record<string, number>;

/** Each series gets its own session, since three Undos would cut off minute 50. */
const SERIES: readonly ((page: Page, size: SessionSize, waits: Waits) => Promise<void>)[] = [
  async (page, _size, waits) => {
    for (const count of [1, 2, 3]) {
      if (count > 1) await wait(UNDO_INTERVAL_MS);
      waits[`undo${count}`] = await undoMs(page);
    }
  },
  async (page, { seconds }, waits) => {
    for (const [name, share] of Object.entries(ACTION_SHARES))
      waits[name] = await actionMs(page, share * seconds);
  },
];

const measureBuild = (browser: Browser, folder: string, size: SessionSize): Promise<Waits> =>
  withBuild(folder, async (url) => {
    const waits: Waits = {};
    for (const series of SERIES) {
      const page = await browser.newPage({ viewport: VIEWPORT });
      await runSession(page, url, size);
      await wait(IDLE_MS);
      await series(page, size, waits);
      await page.close();
    }
    return waits;
  });

const summary = (name: string, values: readonly number[], unit: string): Measurement[] => [
  { name, value: percentile(values), unit },
  { name: `${name}.min`, value: Math.min(...values), unit },
  { name: `${name}.max`, value: Math.max(...values), unit },
];

async function compareBuilds(
  browser: Browser,
  folders: string[],
  size: SessionSize,
  rounds: number,
): Promise<Measurement[]> {
  const runs = folders.map((): Waits[] => []);
  // Alternate between the builds, so that a change in the machine's load affects both.
  for (let round = 1; round <= rounds; round++)
    for (const [index, folder] of folders.entries()) {
      const waits = await measureBuild(browser, folder, size);
      console.error(size.name, `${round}/${rounds}`, folder, ...Object.values(waits).map(Math.round));
      runs[index]?.push(waits);
    }
  return Object.keys(runs[0]?.[0] ?? {}).flatMap((key) => {
    const name = `${size.name}.${key}`;
    const [own = [], other] = runs.map((run) => run.map((waits) => waits[key] ?? NaN));
    const figures = summary(`${name}_ms`, own, "ms");
    if (other === undefined) return figures;
    const ratios = own.map((value, round) => value / (other[round] ?? NaN));
    return [
      ...figures,
      ...summary(`${name}_other_ms`, other, "ms"),
      ...summary(`${name}_ratio`, ratios, "x"),
    ];
  });
}

export function rewindCase(
  sizes: readonly SessionSize[],
  against?: string,
  rounds = DEFAULT_ROUNDS,
): Promise<Measurement[]> {
  const folders = buildFolders(against);
  return inBrowser(async (page) => {
    const browser = assertDefined(page.context().browser(), "no browser");
    const figures: Measurement[] = [];
    for (const size of sizes) figures.push(...(await compareBuilds(browser, folders, size, rounds)));
    return figures;
  });
}
