/** Benchmarks a slow device that follows a lecture: the wait for a slide, and its CPU time and memory. */
import { execFile, spawn } from "node:child_process";
import path from "node:path";
import { promisify } from "node:util";
import { devices, type Browser, type Page } from "@playwright/test";
import { assertDefined } from "../../shared/assert";
import { withCpuClock, type CpuClock } from "./cpu-time";
import { peakResidentMb } from "./lecture";
import type { Measurement } from "./measure";
import { inBrowser, percentile, wait } from "./page";

/** Building the page empties `dist`. */
const BUILD_PROGRAM = [".ci/bundle.mjs", "--whole", "src/cli/kubarium.ts", "dist/server", "src/cli/library"];
const SLOWDOWN = 4;
const RUN_MS = 5;
const SLIDE_MS = 10_000;
const FIRST_SLIDE = 2;
const SLIDES = 10;

async function withClassServer<T>(
  built: string,
  play: (teacher: string, student: string) => Promise<T>,
): Promise<T> {
  const args = [
    path.join(built, "../bin/kubarium.mjs"),
    "class",
    "--no-open",
    "--port",
    "0",
    "--host",
    "127.0.0.1",
  ];
  // Keeps the seed of the students' key out of the user's home.
  const env = { ...process.env, XDG_STATE_HOME: path.resolve("node_modules/.cache/class-state/bench") };
  const server = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"], env });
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

async function measure(
  teacher: Page,
  browser: Browser,
  clock: CpuClock,
  address: string,
): Promise<Measurement[]> {
  const device = await browser.newPage(devices["Pixel 7"]);
  let workers = 0;
  device.on("worker", () => workers++);
  const before = await clock.nowMs();
  await device.goto(address);
  await showsSlide(device, await titleOf(teacher));
  const presenting = slowed(browser, () => present(teacher, device));
  const [times, peak] = await Promise.all([presenting, peakResidentMb(browser, presenting)]);
  return [
    { name: "next_slide_ms", value: percentile(times), unit: "ms" },
    { name: "next_slide_max_ms", value: Math.max(...times), unit: "ms" },
    { name: "cpu_ms", value: (await clock.nowMs()) - before, unit: "ms" },
    { name: "peak_resident_mb", value: peak, unit: "MB" },
    { name: "workers", value: workers, unit: "count" },
  ];
}

const follow = (name: string, built: string, teacher: Page): Promise<Measurement[]> =>
  withClassServer(built, async (teacherAddress, address) => {
    await teacher.goto(teacherAddress.replace("/#", `/?lecture&slide=${FIRST_SLIDE}#`));
    const measured = await withCpuClock((browser, clock) => measure(teacher, browser, clock, address));
    return measured.map((one) => ({ ...one, name: `${name}.${one.name}` }));
  });

/** @param against the `dist` folder of another checkout, with its program */
export const followerCase = (against?: string): Promise<Measurement[]> =>
  inBrowser(async (teacher) => {
    await promisify(execFile)(process.execPath, BUILD_PROGRAM);
    return [
      ...(await follow("follower", "dist", teacher)),
      ...(against ? await follow("follower.other", against, teacher) : []),
    ];
  }, true);
