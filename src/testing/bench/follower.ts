/** Benchmarks a slow device that follows a lecture: the wait for a prepared slide, and its memory. */
import { spawn } from "node:child_process";
import { chromium, devices, type Browser, type Page } from "@playwright/test";
import { launchOptions } from "../../../.ci/chromium.mjs";
import { assertDefined } from "../../shared/assert";
import { peakResidentMb } from "./lecture";
import type { Measurement } from "./measure";
import { inBrowser, percentile, wait } from "./page";

const SLOWDOWN = 4;
const RUN_MS = 5;
const SLIDE_MS = 20_000;
const FIRST_SLIDE = 5;
const SLIDES = 5;

async function withClassServer<T>(play: (teacher: string, student: string) => Promise<T>): Promise<T> {
  const args = ["bin/kubarium.mjs", "class", "--no-open", "--port", "0", "--host", "127.0.0.1"];
  const server = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  try {
    let output = "";
    for await (const chunk of server.stdout.iterator({ destroyOnReturn: false }))
      if (/You open +http\S+\s/.test((output += String(chunk)))) break;
    const addressAfter = (label: RegExp): string => assertDefined(label.exec(output)?.[1], output);
    return await play(addressAfter(/You open +(\S+)/), addressAfter(/The class opens +(\S+)/));
  } finally {
    server.kill();
  }
}

/** Slows all threads of the browser's renderers for as long as `work` takes. */
async function slowed<T>(browser: Browser, work: () => Promise<T>): Promise<T> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const renderers = processInfo.filter(({ type }) => type === "renderer");
  const signal = (name: NodeJS.Signals): void => renderers.forEach(({ id }) => process.kill(id, name));
  const result = work();
  const done = Promise.allSettled([result]).then(() => true);
  while (!(await Promise.race([done, wait(RUN_MS).then(() => false)]))) {
    signal("SIGSTOP");
    await wait((SLOWDOWN - 1) * RUN_MS);
    signal("SIGCONT");
  }
  return result;
}

/** Counts a loop's turns in one second of a worker's clock. */
const workerSpeed = (page: Page): Promise<number> =>
  assertDefined(page.workers()[0], "no worker").evaluate(() => {
    let turns = 0;
    for (const end = performance.now() + 1000; performance.now() < end;) turns++;
    return turns;
  });

const showsSlide = (page: Page, title: string): Promise<unknown> =>
  page.waitForFunction(
    (expected) =>
      document.querySelector("[data-slide-title]")?.textContent === expected &&
      !document.querySelector(".loading"),
    title,
    { timeout: 120_000 },
  );

const titleOf = async (page: Page): Promise<string> =>
  (await page.locator("[data-slide-title]").textContent()) ?? "";

/** @returns the time from each change of slide until the device shows it */
async function present(teacher: Page, device: Page): Promise<number[]> {
  const times = [];
  for (let slide = FIRST_SLIDE + 1; slide <= FIRST_SLIDE + SLIDES; slide++) {
    await wait(SLIDE_MS);
    const before = await titleOf(teacher);
    const began = performance.now();
    await teacher.keyboard.type(`${slide}\n`);
    await teacher.waitForFunction(
      (old) => document.querySelector("[data-slide-title]")?.textContent !== old,
      before,
    );
    await showsSlide(device, await titleOf(teacher));
    times.push(performance.now() - began);
  }
  return times;
}

async function measure(teacher: Page, browser: Browser, address: string): Promise<Measurement[]> {
  const device = await browser.newPage(devices["Pixel 7"]);
  await device.goto(address);
  await showsSlide(device, await titleOf(teacher));
  const presenting = slowed(browser, () => present(teacher, device));
  const [times, peak] = await Promise.all([presenting, peakResidentMb(browser, presenting)]);
  await wait(SLIDE_MS / 2);
  const slowdown = (await workerSpeed(device)) / (await slowed(browser, () => workerSpeed(device)));
  return [
    { name: "follower.next_slide_ms", value: percentile(times), unit: "ms" },
    { name: "follower.next_slide_max_ms", value: Math.max(...times), unit: "ms" },
    { name: "follower.peak_resident_mb", value: peak, unit: "MB" },
    { name: "follower.worker_slowdown", value: slowdown, unit: "x" },
  ];
}

export const followerCase = (): Promise<Measurement[]> =>
  inBrowser((teacher) =>
    withClassServer(async (teacherAddress, address) => {
      await teacher.goto(teacherAddress.replace("/#", `/?lecture&slide=${FIRST_SLIDE}#`));
      const browser = await chromium.launch(launchOptions());
      try {
        return await measure(teacher, browser, address);
      } finally {
        await browser.close();
      }
    }),
  );
