/** Checks that runs are byte-identical in the engines of Chromium, Firefox and Safari. */
// Covers: app/lessons, cli
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test, type Page } from "@playwright/test";
import { startFirefox } from "./fixtures/engines/firefox";
import { requireProgram } from "./fixtures/engines/programs";
import { followCode, runsInNode } from "./fixtures/follow";
import { soakUnless } from "./fixtures/soak";
import { syncOptions } from "./fixtures/time-limit";

/** A same-origin text file, so that no other cluster runs during the test. */
const EMPTY = "/notices.txt";
const LESSONS = readdirSync("src/app/lessons").filter((name) => /^\d+-.*\.md$/.test(name));
const RUNS_PER_CASE = 3;
/** One run has a deliberately wrong hash, to prove that divergence is detected. */
const FALSE_ALONE = [expect.stringMatching(/^false/)];

test("produces the same run in JavaScriptCore as in Node", () => {
  const program = requireProgram("jsc");
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-jsc-"));
  const run = (file: string, ...args: string[]): string => execFileSync(file, args, syncOptions());
  try {
    run(process.execPath, ".ci/bundle.mjs", "--bare", "src/testing/cli/bare.ts", folder);
    const wanted = run(process.execPath, "bin/kubarium.mjs", "cluster", "--hash-at", "90");
    const main = path.join(folder, "main.mjs");
    const printed = run(program, "-m", main);
    expect(printed.slice(0, wanted.length)).toBe(wanted);
    expect(printed).toBe(
      run(process.execPath, "--import=data:text/javascript,globalThis.print=console.log", main),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

async function evaluateInChromium(code: string, address: string, page: Page): Promise<unknown> {
  await page.goto(address);
  return page.evaluate(code);
}

async function evaluateInFirefox(code: string, address: string): Promise<unknown> {
  const firefox = await startFirefox();
  try {
    await firefox.open(address);
    return await firefox.evaluate(code);
  } finally {
    await firefox.close();
  }
}

const RANDOM_RUNS = ["random-1", "random-2", "random-3"];

for (const [engine, evaluate, [first = "", ...rest]] of [
  ["Chromium", evaluateInChromium, [...RANDOM_RUNS, ...LESSONS.filter((_, at) => at % 3 === 1)]],
  ["Firefox", evaluateInFirefox, [...LESSONS.filter((_, at) => at % 6 === 0), ...RANDOM_RUNS]],
] as const) {
  // A controller's limits depend on the engine's stack, so its run is no repetition.
  const samples = [[first], ["controller"]];
  const others = Map.groupBy(rest, (_, at) => Math.floor(at / RUNS_PER_CASE));
  for (const names of [...samples, ...others.values()])
    test(
      `${engine} has Node's hashes in ${names.join(", ")}`,
      soakUnless(samples.includes(names)),
      async ({ page, baseURL }) => {
        const code = followCode(runsInNode(names));
        expect(await evaluate(code, new URL(EMPTY, baseURL).href, page)).toEqual(FALSE_ALONE);
      },
    );
}
