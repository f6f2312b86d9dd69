import { execFileSync, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { stripVTControlCharacters } from "node:util";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { SHARDS } from "./shards.mjs";
import { CHECKS, PREREQUISITES, testsIn } from "./steps.mjs";
import { folderOf } from "./test-folders.mjs";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "kubarium-test-"));
  const filter = (file: string): boolean => !file.endsWith(".ts");
  cpSync(import.meta.dirname, path.join(folder, ".ci"), { recursive: true, filter });
  vi.stubEnv("KUBARIUM_SHARD", "");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/** Vitest colors its output even in a pipe, unless the environment says otherwise. */
function run(...words: string[]) {
  const result = spawnSync(process.execPath, [".ci/test.mjs", ...words], { cwd: folder, encoding: "utf8" });
  return { ...result, stdout: stripVTControlCharacters(result.stdout) };
}

it("lists the steps without installed dependencies", () => {
  const { status, stdout, stderr } = run("help");
  expect([status, stderr]).toEqual([0, ""]);
  for (const { name, about } of CHECKS) expect(stdout).toMatch(new RegExp(`^ +${name} +${about}$`, "m"));
  expect(run("nosuch")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("No such step: nosuch"),
  });
});

it("runs steps concurrently, groups their output, and continues after a failure", () => {
  const step = (name: string, code: string, after: readonly string[] = []) => ({
    name,
    about: "",
    after,
    args: ["-e", `console.log("${name} 1"); process.on("exit", () => console.log("${name} 2")); ${code}`],
  });
  // The first step waits for the third, which proves that they run concurrently.
  const waits = 'const look = setInterval(() => fs.existsSync("done") && clearInterval(look), 20)';
  const steps = [
    step("first", waits),
    step("second", "process.exitCode = 3"),
    step("third", 'fs.writeFileSync("done", "")', ["second"]),
  ];
  const text = `export const PREREQUISITES = {}, testsIn = null;\nexport const CHECKS = ${JSON.stringify(steps)};`;
  writeFileSync(path.join(folder, ".ci/steps.mjs"), text);
  writeFileSync(path.join(folder, ".ci/bootstrap.mjs"), "");
  const { status, stdout } = run();
  for (const { name } of steps) expect(stdout).toContain(`\n${name} 1\n${name} 2\n== ${name}: `);
  expect(stdout.indexOf("second: FAILED")).toBeLessThan(stdout.indexOf("third begins"));
  expect(stdout).toMatch(
    /Steps:\n.*first\n.*second\n.*third\nTotal: .* minutes\n\nfailed: second\n2 passed, 1 failed, 0 skipped\n$/,
  );
  expect(status).toBe(1);
});

it.runIf(process.platform === "linux")("counts the CPU time of each step, with its own children", () => {
  const spin = "while (process.cpuUsage().user < 1e6);";
  const steps = [
    { name: "busy", args: ["-e", `child_process.spawnSync(process.execPath, ["-e", "${spin}"])`] },
    { name: "waiting", after: ["busy"], args: ["-e", "setTimeout(() => {}, 1000)"] },
  ];
  const text = `export const PREREQUISITES = {}, testsIn = null, CHECKS = ${JSON.stringify(steps)};`;
  writeFileSync(path.join(folder, ".ci/steps.mjs"), text);
  writeFileSync(path.join(folder, ".ci/bootstrap.mjs"), "");
  const { stdout } = run();
  const cpuOf = (name: string): number => Number(new RegExp(`([\\d.]+) s of CPU  ${name}`).exec(stdout)?.[1]);
  expect(cpuOf("busy")).toBeGreaterThanOrEqual(1);
  expect(cpuOf("waiting")).toBeLessThan(cpuOf("busy"));
});

const reportOf = (numPassedTests: number, numPendingTests = 0): string =>
  JSON.stringify({ numPassedTests, numFailedTests: 0, numPendingTests, numTodoTests: 0, testResults: [] });

/** Installs a vitest that prints its arguments, writes `report` if there is one, and exits with 0. */
function installVitest(report: string | undefined): void {
  for (const name of ["src/a/b", "src/c", "node_modules/vitest"])
    mkdirSync(path.join(folder, name), { recursive: true });
  const code = `import { writeFileSync } from "node:fs";
    console.log("got", ...process.argv.slice(2));
    const report = ${JSON.stringify(report)};
    if (report) writeFileSync(/outputFile.json=(\\S+)/.exec(process.argv.join(" "))[1], report);`;
  writeFileSync(path.join(folder, "node_modules/vitest/vitest.mjs"), code);
  writeFileSync(path.join(folder, ".ci/bootstrap.mjs"), "");
}

it.each([
  ["writes no report", undefined, "wrote no readable reports/unit.json"],
  ["truncates its report", reportOf(1).slice(0, 20), "wrote no readable reports/unit.json"],
  ["finds no test", reportOf(0), "ran no test"],
  ["skips every test", reportOf(0, 3), "ran no test"],
])("fails a step that exits with 0 but %s", (_, report, problem) => {
  installVitest(report);
  const { status, stdout } = run("unit");
  expect(stdout).toContain(`failed: unit\n  unit ${problem}\n0 passed, 1 failed`);
  expect(status).toBe(1);
});

it.each([
  [reportOf(0), "ok"],
  [undefined, "FAILED"],
])("requires a report of a soak step, but no case: %s", (report, verdict) => {
  installVitest(report);
  expect(run("--soak", "unit").stdout).toContain(`== unit: ${verdict} `);
});

/** Installs Playwright with one spec, whose cases need no browser. */
function installSpec(spec: string, config = "export default {};"): void {
  symlinkSync(path.resolve("node_modules"), path.join(folder, "node_modules"), "junction");
  for (const script of ["bootstrap.mjs", ...Object.values(PREREQUISITES)])
    writeFileSync(path.join(folder, ".ci", script), "");
  mkdirSync(path.join(folder, "e2e"));
  writeFileSync(path.join(folder, "e2e/playwright.config.ts"), config);
  writeFileSync(path.join(folder, "e2e/a.spec.ts"), spec);
}

it("retries a failed browser case once, and lists it if it passes then", () => {
  const spec = `import { test } from "@playwright/test";
    for (const failures of [0, 1, 2]) test("fails " + failures, () => {
      if (test.info().retry < failures) throw new Error("too early");
    });`;
  installSpec(spec);
  const { stdout } = run("e2e");
  expect(stdout.trimEnd().split("\n").slice(-7)).toEqual([
    "failed: e2e",
    "  a.spec.ts:2 › fails 2",
    "    Error: too early",
    "passed only on a retry:",
    "  a.spec.ts:2 › fails 1",
    "    Error: too early",
    "2 passed, 1 failed, 0 skipped",
  ]);
});

/** The cases that each of two shards runs. Their titles begin with `case`. */
const casesOfShards = (step: string): string[][] =>
  ["3", "4"].map((shard) => {
    vi.stubEnv("KUBARIUM_SHARD", shard);
    const { status, stdout } = run("--ci", step);
    expect([status, stdout]).toEqual([0, expect.stringMatching(/ passed, 0 failed, 0 skipped\n$/)]);
    return stdout.match(/(?<=^ran case ).*/gm)?.sort() ?? [];
  });

it("runs the untagged browser cases, and an equal share of the soak cases, in each shard", () => {
  installSpec(`import { test } from "@playwright/test";
    for (let at = 0; at <= ${2 * SHARDS}; at++)
      test("case " + at, at ? { tag: "@soak" } : {}, () => console.log("ran case " + at));`);
  const [first = [], second = []] = casesOfShards("e2e");
  expect([first.length, second.length]).toEqual([3, 3]);
  expect(first.filter((name) => second.includes(name))).toEqual(["0"]);
});

/** Installs vitest with one test file. */
function installTestFile(code: string): void {
  installSpec("");
  mkdirSync(path.join(folder, "src/a"), { recursive: true });
  writeFileSync(
    path.join(folder, "src/a/a.test.ts"),
    `import { beforeAll, describe, it } from "vitest";\n${code}`,
  );
  const test = { tags: [{ name: "soak" }], runner: ".ci/shard-runner.mjs", includeTaskLocation: true };
  writeFileSync(path.join(folder, "vite.config.mjs"), `export default ${JSON.stringify({ test })};`);
}

it("keeps a tagged suite in one shard, and skips the hooks of the others", () => {
  installTestFile(`for (let at = 0; at <= ${SHARDS}; at++)
    describe("suite " + at, at ? { tags: ["soak"] } : {}, () => {
      beforeAll(() => console.log("ran case " + at + " hook"));
      for (const name of "ab") it(name, () => console.log("ran case " + at + " " + name));
    });`);
  const suites = casesOfShards("a").map((cases) => {
    const [, suite] = new Set(cases.map((name) => Number.parseInt(name, 10)));
    expect(cases).toEqual([0, suite].flatMap((at) => [`${at} a`, `${at} b`, `${at} hook`]));
    return suite;
  });
  expect(new Set(suites).size).toBe(2);
});

it("fails a step in which a call declares only soak cases", () => {
  installTestFile(`for (const tags of [[], ["soak"]]) it("repeats " + tags, { tags }, () => {});
    it("stands alone", { tags: ["soak"] }, () => {});`);
  vi.stubEnv("KUBARIUM_SHARD", "1");
  const { status, stdout } = run("--ci", "a");
  expect(stdout.match(/\S+(?= declares only soak cases)/g)).toEqual(["src/a/a.test.ts:3"]);
  expect(status).toBe(1);
});

it("limits a browser case together with its teardown and its retry, unless it is a soak case", () => {
  const spec = `import { test as base } from "@playwright/test";
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    const test = base.extend({ tab: async ({}, use) => { await use(0); await sleep(1e6); } });
    test("hangs", async ({ tab }) => { test.setTimeout(0); test.slow(); await sleep(1e6); });
    test("is too slow twice", async () => { await sleep(1500); test.expect(test.info().retry).toBe(1); });
    test("soaks @soak", () => sleep(2500));`;
  installSpec(
    spec,
    `import { limitCaseTime } from "./time-limit";
    limitCaseTime(2000);
    export default { timeout: 1e6, fullyParallel: true, workers: 2 };`,
  );
  cpSync("e2e/fixtures/time-limit.ts", path.join(folder, "e2e/time-limit.ts"));
  const { stdout } = run("e2e");
  expect(stdout).toMatch(
    /› hangs\n +The case and its retry took over 2 s[^]*\n1 passed, 2 failed, 0 skipped\n$/,
  );
});

it("records the time of each test file, but only from a whole run", () => {
  const refresh = (summary?: object): number | null => {
    mkdirSync(path.join(folder, "reports"), { recursive: true });
    if (summary) writeFileSync(path.join(folder, "reports/summary.json"), JSON.stringify(summary));
    return spawnSync(process.execPath, [".ci/test-times.mjs"], { cwd: folder }).status;
  };
  const step = (name: string, seconds: number): object => ({ seconds: 1, files: [{ name, seconds }] });
  const steps = [step("src/b.test.ts", 0.04), step("e2e/a.spec.ts", 61.26), step("src/soak.test.ts", 0)];
  expect(refresh()).toBe(1);
  expect(refresh({ tier: "quick", seconds: 90, steps })).toBe(1);
  expect(refresh({ tier: "slow", seconds: 90, steps: [...steps, { seconds: 0, files: [] }] })).toBe(1);
  expect(refresh({ tier: "slow", seconds: 90, steps })).toBe(0);
  expect(readFileSync(path.join(folder, ".ci/test-times.txt"), "utf8")).toMatch(
    /^#.* 1.5 minutes.*\n 61.3 e2e\/a.spec.ts\n  0.0 src\/b.test.ts\n$/,
  );
});

it("names an existing script in each step", () => {
  expect(CHECKS.filter(({ args: [script = ""] }) => !existsSync(script))).toEqual([]);
});

it("runs the tests of folders, and fetches clients only for those that need them", () => {
  installVitest(reportOf(1));
  expect(run("a/b", "src/c/").stdout).toMatch(/^got run .* src\/a\/b\/ src\/c\/$[^]*^1 passed, 0 failed/m);
  expect(run("a/c").status).toBe(2);
  expect(testsIn(["src/testing/conformance/"]).needs).toContain("clients");
});

/** Writes steps that print their name, tier and filter. `failing` names a step or prerequisite that exits with 1. */
function writeTieredSteps(failing = ""): void {
  const exit = (name: string): string => `process.exitCode = ${Number(name === failing)}`;
  const steps = [
    { name: "lint", tier: "quick" },
    { name: "lessons", soak: "whole" },
    { name: "unit", soak: "cases" },
    { name: "e2e", tier: "slow", soak: "cases", needs: ["browser"] },
  ].map((step) => ({
    ...step,
    filters: { excluded: ["sample"], only: ["repeats"] },
    args: [
      "-e",
      `const { KUBARIUM_TEST_TIER: tier, KUBARIUM_SHARD: shard } = process.env;
      console.log("ran ${step.name}", tier + shard, ...process.argv.slice(1)); ${exit(step.name)}`,
    ],
  }));
  const files = {
    steps: `export const PREREQUISITES = { browser: "browser.mjs" }, testsIn = null;
      export const CHECKS = ${JSON.stringify(steps)};`,
    browser: `console.log("ran browser", process.argv[2] ?? "check"); ${exit("browser")}`,
    bootstrap: "",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, `.ci/${name}.mjs`), text);
}
const executed = (stdout: string): string | undefined =>
  stdout
    .match(/(?<=^ran ).*/gm)
    ?.sort()
    .join(", ");

it.each([
  [[], "lessons quick, lint quick, unit quick"],
  [["--full"], "browser check, e2e all, lessons all, lint all, unit all"],
  [["unit"], "unit all"],
  [["--soak"], "browser check, e2e soak repeats, lessons all, unit soak repeats"],
  [["--soak", "unit"], "unit soak repeats"],
])("selects the steps and tier for %j", (args, expected) => {
  writeTieredSteps();
  const { status, stdout } = run(...args);
  expect([status, executed(stdout)]).toEqual([0, expected]);
});

it.each([
  [["--ci", "unit"], "unit all7"],
  [["--soak", "unit"], "unit soak7 repeats"],
  [[], "lessons quick, lint quick, unit quick"],
])("limits %j to the named shard", (args, expected) => {
  writeTieredSteps();
  vi.stubEnv("KUBARIUM_SHARD", "7");
  expect(executed(run(...args).stdout)).toBe(expected);
});

it.each(["0", `${SHARDS + 1}`, "2.5", "all", ""])("refuses the shard %j outside a checkout", (shard) => {
  writeTieredSteps();
  vi.stubEnv("KUBARIUM_SHARD", shard);
  expect(run("--ci")).toMatchObject({ status: 2, stderr: expect.stringContaining(`from 1 to ${SHARDS}`) });
});

it("chooses the shard by the tree's hash, and prints it", () => {
  writeTieredSteps();
  const git = (...args: string[]): string =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...args], {
      cwd: folder,
      encoding: "utf8",
    });
  git("init", "--quiet");
  git("commit", "--quiet", "--allow-empty", "--no-gpg-sign", "--message", "Empty");
  const shard = Number(BigInt(`0x${git("rev-parse", "HEAD^{tree}").trim()}`) % BigInt(SHARDS)) + 1;
  const { stdout } = run("--ci", "unit");
  expect(executed(stdout)).toBe(`unit all${shard}`);
  expect(stdout).toContain(`Soak shard ${shard} of ${SHARDS}.`);
});

it("includes the soak cases in the remaining tests", () => {
  writeTieredSteps();
  run();
  const { status, stdout } = run("--full", "--remaining");
  expect([status, executed(stdout)]).toEqual([0, "browser check, e2e slow, lessons slow, unit slow"]);
});

it("fails if the named steps have no soak cases", () => {
  writeTieredSteps();
  const { status, stdout } = run("--soak", "lint");
  expect([status, stdout]).toEqual([1, expect.stringContaining("the selection has no tests")]);
});

it.each([
  ["", 0],
  ["lint", 1],
])("runs setup and both tiers in CI, and totals them (failing: %j)", (failing, failures) => {
  writeTieredSteps(failing);
  cpSync("package.json", path.join(folder, "package.json"));
  vi.stubEnv("KUBARIUM_SHARD", "7");
  const { status, stdout } = spawnSync("bash", [".ci/run"], { cwd: folder, encoding: "utf8" });
  expect(executed(stdout)).toBe(
    "browser --install, browser check, e2e slow7, lessons quick, lessons slow7, lint quick, unit quick, unit slow7",
  );
  expect(stdout.split("\n").at(-2)).toBe(`${6 - failures} passed, ${failures} failed, 0 skipped`);
  expect(status).toBe(failures);
});

it("fails for a missing prerequisite or quick result, and runs the other steps", () => {
  writeTieredSteps("browser");
  const { status, stdout } = run("--remaining");
  expect(stdout).toContain("(no result: npm test), e2e (no browser: npm run setup)\n2 passed, 2 failed");
  expect(status).toBe(1);
});

it("accepts a folder with or without src/, in either kind of slashes", () => {
  for (const arg of ["kubernetes/etcd", "./src/kubernetes/etcd/", "src\\kubernetes\\etcd"])
    expect(folderOf(arg)).toBe("src/kubernetes/etcd/");
  expect(folderOf("sim/etcd")).toBeUndefined();
});

it("runs the steps that a soak step depends on in the soak tier", () => {
  const inSoak = CHECKS.filter(({ soak }) => soak !== undefined);
  const dependencies = inSoak.flatMap(({ after = [] }) => after);
  expect(inSoak.map(({ name }) => name)).toEqual(expect.arrayContaining(dependencies));
});

it("lists each step after its dependencies", () => {
  const names = CHECKS.map(({ name }) => name);
  for (const [at, { after = [] }] of CHECKS.entries())
    expect(names.slice(0, at)).toEqual(expect.arrayContaining(after));
});
