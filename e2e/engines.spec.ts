/** Checks that the page loads and that runs are byte-identical in the engines of Chromium, Firefox and Safari. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { firefoxPath, jscPath, startFirefox } from "../.ci/firefox.mjs";
import { followCode, runsInNode, type Run } from "./fixtures/follow";

/** A text of the same site: no other cluster is simulated meanwhile. */
const EMPTY = "/notices.txt";
/** Of what takes half a minute, in milliseconds: there are slow machines, and busy ones. */
const SLOWEST = 450_000;
/** Every so many lessons, each engine others, and the runs that are none. */
const some =
  (every: number, from: number) =>
  ({ name }: Run, at: number): boolean =>
    !name.endsWith(".md") || at % every === from;
/** It has the engine of Node. */
const IN_CHROMIUM = some(3, 1);
const IN_FIREFOX = some(6, 0);
/** One run has a false hash, to see that it is noticed. */
const FALSE_ALONE = [expect.stringMatching(/^false/)];

test("lives the same run in JavaScriptCore as in Node", () => {
  const program = jscPath();
  test.skip(program === undefined, "no jsc on PATH");
  const folder = mkdtempSync(path.join(tmpdir(), "kubarium-jsc-"));
  const run = (file: string, ...args: string[]): string => execFileSync(file, args, { encoding: "utf8" });
  try {
    run(process.execPath, ".ci/bundle.mjs", "--bare", "src/cli/testing/bare.ts", folder);
    const wanted = run(process.execPath, "bin/kubarium.mjs", "cluster", "--hash-at", "90");
    const main = path.join(folder, "main.mjs");
    const printed = run(program ?? "", "-m", main);
    expect(printed.slice(0, wanted.length)).toBe(wanted);
    expect(printed).toBe(
      run(process.execPath, "--import=data:text/javascript,globalThis.print=console.log", main),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test.describe("lives lessons, and whatever else is done, as Node does", () => {
  // The engines are tested serially, so that the reference runs in Node are computed only once.
  test.describe.configure({ mode: "default", timeout: SLOWEST });
  let runs: readonly Run[] = [];

  test.beforeAll(() => {
    test.setTimeout(SLOWEST);
    runs = runsInNode();
  });

  test("in Chromium", async ({ page }) => {
    await page.goto(EMPTY);
    expect(await page.evaluate(followCode(runs.filter(IN_CHROMIUM)))).toEqual(FALSE_ALONE);
  });

  test("in Firefox, where the page comes up as well", async ({ baseURL }) => {
    const program = firefoxPath();
    test.skip(program === undefined, "no Firefox on PATH");
    const firefox = await startFirefox(program ?? "");
    try {
      await firefox.open(baseURL ?? "");
      await firefox.evaluate("kubarium.ready.then(kubarium.pause)");
      await firefox.evaluate("kubarium.run({ type: 'power-off', host: 'worker-2' })");
      const hosts =
        "[...document.querySelectorAll('section[data-host]')]" +
        ".map(({ dataset }) => `${dataset.host} ${dataset.actual}`)";
      await expect
        .poll(() => firefox.evaluate(hosts))
        .toEqual(expect.arrayContaining(["master-1 on", "worker-2 off", "worker-3 on"]));

      await firefox.open(new URL(EMPTY, baseURL).href);
      expect(await firefox.evaluate(followCode(runs.filter(IN_FIREFOX)))).toEqual(FALSE_ALONE);
    } finally {
      await firefox.close();
    }
  });
});
