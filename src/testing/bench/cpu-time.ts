/** Measures the CPU time of all of a browser's processes. */
import { chromium, type Browser } from "@playwright/test";
import { launchOptions } from "../../../.ci/chromium.mjs";
import { wait } from "./page";

export interface CpuClock {
  readonly nowMs: () => Promise<number>;
  /** Waits until the browser is nearly idle. */
  readonly idleMs: () => Promise<number>;
}

const IDLE_MS_PER_SECOND = 150;

/** Runs `work` in a browser of its own. */
export async function withCpuClock<T>(work: (browser: Browser, clock: CpuClock) => Promise<T>): Promise<T> {
  const browser = await chromium.launch(launchOptions());
  const system = await browser.newBrowserCDPSession();
  const nowMs = async (): Promise<number> =>
    (await system.send("SystemInfo.getProcessInfo")).processInfo.reduce(
      (sum, { cpuTime }) => sum + 1000 * cpuTime,
      0,
    );
  const idleMs = async (): Promise<number> => {
    for (let before = -Infinity; ; await wait(1000)) {
      const now = await nowMs();
      if (now - before < IDLE_MS_PER_SECOND) return now;
      before = now;
    }
  };
  try {
    return await work(browser, { nowMs, idleMs });
  } finally {
    await browser.close();
  }
}
