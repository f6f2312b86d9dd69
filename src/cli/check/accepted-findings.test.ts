import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { annotatedMinimums, minimumOf } from "./input/min-replicas";
import { baselineOf, readBaseline, statusIn } from "./input/baseline";
import { chartPaths } from "./input/chart-paths";
import { FINDING_KINDS, SCENARIO_KINDS, mergeFindings, type WorkloadFinding } from "./evaluation/findings";
import { markdownOf } from "./reporters/markdown";
import { parseTryOptions, type TryOptions } from "./input/options";
import { runCheck } from "./program";
import { progressLine } from "./reporters/progress";
import { junitOf } from "./reporters/junit";
import type { Report } from "./reporters/report";
import { tableOf } from "./reporters/text";
import { sarifOf } from "./reporters/sarif";

const folder = mkdtempSync(path.join(tmpdir(), "accepting-"));
afterAll(() => rmSync(folder, { recursive: true }));

function written(name: string, text: string): string {
  const file = path.resolve(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

function optionsOf(settings: string, ...args: readonly string[]): TryOptions {
  const options = parseTryOptions(args, written("repo/.kubarium.yaml", settings));
  if (!options.ok) throw new Error(options.error);
  if (options.value === "help") throw new Error("nobody asked for help");
  return options.value;
}

const AWAY: WorkloadFinding = {
  workload: "Deployment/shop/web",
  future: "drain",
  kind: "too-few-replicas",
  least: 1,
  endless: false,
  status: "new",
  futures: ["a drained"],
  sentences: [],
  fix: "Add a replica.",
};

describe("settings", () => {
  it("supply flags, which the command line overrides", () => {
    const settings = "version: 1\rfiles: k8s\rlose: [each, each-zone]\rworkers: 5\rjson: true";
    expect(optionsOf(settings)).toMatchObject({
      files: ["k8s"],
      lose: ["each", "each-zone"],
      config: { workers: 5 },
      json: true,
    });
    expect(optionsOf(settings, "-", "--lose=each-pod", "--no-json", "--baseline=b")).toMatchObject({
      files: ["-"],
      lose: ["each-pod"],
      json: false,
      baseline: "b",
    });
  });

  it("treat an empty key as absent", () => {
    expect(optionsOf("files:\nlose:\nbaseline:\nat-least:\n  # toolbox: 0\n", "-")).toEqual(
      optionsOf("", "-"),
    );
  });

  it("override annotations", () => {
    const { atLeast } = optionsOf("at-least: {a: 2, b: 5, default/b: 2}", "-", "--at-least=deployment/a=3");
    const annotations = { "kubarium/at-least": "0" };
    const objects = ["a", "b", "c"].map((name) => ({
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name, annotations },
    }));
    const sources = [atLeast.flags, atLeast.file, annotatedMinimums(objects)];
    expect(
      ["a", "b", "c", "d"].map((name) => minimumOf(`Deployment/default/${name}`, sources).copies),
    ).toEqual([3, 2, 0, 1]);
  });

  it.each([
    ["version: 2", "has version 2"],
    ["write-baseline: b", "write-baseline is not allowed"],
    ["atLeast: 2", 'unknown key "atLeast"'],
    ["at-least: {web: -1}", "at-least of web must be a whole number"],
    ["workers: many", ".kubarium.yaml: workers must be"],
    ["at-least:\n\tweb: 1", "line 2: it is indented with a tab"],
    ["```yaml\nseed: 1\n```", "line 1: there is a Markdown code fence"],
    ["seed:\u00A01", "line 1: there is a non-breaking space"],
    ["json: 1", "true or false"],
    ["seed: 1\n---\nworkers: 2", "several documents"],
    ["seed: 1\nseed: 2", "twice"],
  ])("are refused: %j", (settings, text) => expect(() => optionsOf(settings, "-")).toThrow(text));
});

describe("a baseline", () => {
  it.each<[Partial<WorkloadFinding>, string]>([
    [{ futures: ["b drained"], least: 2 }, "known"],
    [{ least: 0 }, "worse"],
    [{ endless: true }, "worse"],
    [{ future: "lose" }, "new"],
    [{ kind: "blocks-drain" }, "new"],
    [{ workload: "Deployment/test/web" }, "new"],
  ])("classifies %j as %s", (change, status) =>
    expect(statusIn(readBaseline(written("b.json", baselineOf([AWAY]))), { ...AWAY, ...change })).toBe(
      status,
    ),
  );

  it.each([
    ["", "is not a baseline"],
    [`// accepted\n${baselineOf([AWAY])}`, "line 1: comments with //"],
    [baselineOf([AWAY]).replace('"drain",', '"drain", // for now'), "line 7: comments with //"],
    [baselineOf([AWAY]).replace("drain", "rain"), "finding 1: future must be"],
  ])("is rejected if malformed: %#", (text, said) =>
    expect(() => readBaseline(written("b.json", text))).toThrow(said),
  );

  it("uses only finding and scenario kinds that the manual lists", () => {
    const manual = readFileSync(new URL("../../../docs/checking-manifests.md", import.meta.url), "utf8");
    for (const kinds of [FINDING_KINDS, SCENARIO_KINDS])
      expect(manual).toContain(Object.keys(kinds).join("`, `"));
  });
});

it("merges duplicate findings, and lists permanent ones first", () => {
  const hangs: WorkloadFinding = { ...AWAY, future: "restart", kind: "rollout-hangs", endless: true };
  expect(mergeFindings([AWAY, { ...AWAY, least: 0, futures: ["b drained"] }, hangs])).toEqual([
    hangs,
    { ...AWAY, least: 0, futures: ["b drained", "a drained"] },
  ]);
});

it("finds the folder of a chart", () => {
  written("deploy/chart/Chart.yaml", "name: shop");
  const file = written("deploy/chart/templates/web.yaml", "");
  expect(["shop/templates/web.yaml", "db/templates/web.yaml"].map(chartPaths(folder))).toEqual([
    file,
    "db/templates/web.yaml",
  ]);
});

it.each([
  [true, "\r\rabc\r   \r"],
  [false, ""],
])("shows progress only on a terminal: %s", (isTTY, expected) => {
  const said: unknown[] = [];
  ["abcdef", "abcdef", ""].forEach(progressLine({ isTTY, columns: 4, write: (text) => said.push(text) > 0 }));
  expect(said.join("")).toBe(expected);
});

describe("a repository", () => {
  const deployment = (name: string): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: a, image: nginx}]}}}\n---\n`;
  const budget = (name: string): string =>
    `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}
spec: {minAvailable: 1, selector: {matchLabels: {app: ${name}}}}\n---\n`;
  const manifests =
    deployment("web") + deployment("toolbox") + deployment("db") + budget("db") + budget("typo");
  const run = (text: string, flag: string): Promise<Report> => {
    const place = path.dirname(written("repo/my app.yaml", text));
    const settings = "{workers: 1, drain: each, at-least: {toolbox: 0}}";
    return runCheck(optionsOf(settings, place, flag, path.join(place, "known.json")), 0, written);
  };
  let green: Report;
  let red: Report;
  beforeAll(async () => {
    green = await run(manifests, "--write-baseline");
    red = await run(manifests + budget("web"), "--baseline");
  }, 240_000);

  it("passes with its baseline, and still shows accepted findings", () => {
    expect(green.holds).toBe(true);
    expect(sarifOf(green, folder, "-")).toContain('"results": []');
    expect(junitOf(green)).toContain('failures="0"');
    expect(tableOf(green).match(/^.*toolbox.*$/gm)).toEqual([expect.stringMatching(/^excused/)]);
    expect(tableOf(green)).toMatch(/^known +PodDisruptionBudget default\/typo +It does not work/m);
  });

  it("passes with a baseline that an earlier build wrote", async () => {
    const baseline = readFileSync(new URL("input/fixtures/baseline-v1.json", import.meta.url), "utf8");
    written("repo/known.json", baseline);
    const report = await run(manifests, "--baseline");
    expect(report).toMatchObject({ holds: true, baseline: { isWritten: false, unmatched: [] } });
    expect(JSON.parse(baselineOf(report.findings))).toEqual(JSON.parse(baseline));
  }, 120_000);

  it("fails for a second budget that blocks the same drain", () => {
    expect(red.holds).toBe(false);
    expect(tableOf(red).match(/^FAILS.*/gm)).toEqual([
      expect.stringMatching(/Deployment default\/web .*my app.yaml:1$/),
    ]);
    expect(tableOf(red)).toContain("Suggested fix: Allow one eviction in its PodDisruptionBudget");
    expect(sarifOf(red, folder, "-").match(/"ruleId.*\s*"level": "error"/g)).toEqual([
      expect.stringContaining("drain/blocks-drain"),
    ]);
    expect(sarifOf(red, folder, "-")).toContain('"uri": "repo/my%20app.yaml"');
    // The `minAvailable` of the added budget.
    expect(sarifOf(red, folder, "-")).toContain('"startLine": 32');
  });

  it("lists a stale baseline entry only if all scenarios of its kind ran", async () => {
    const workload = "Deployment/default/removed";
    const entries = (["lose", "drain", "restart"] as const).map((future) => ({ ...AWAY, workload, future }));
    const files = [
      written("stale.yaml", deployment("web")),
      "--baseline",
      written("b.json", baselineOf(entries)),
    ];
    const report = await runCheck(
      optionsOf("{workers: 2, lose: worker-1, restart: each}", ...files),
      0,
      written,
    );
    expect(report.baseline?.unmatched).toMatchObject([{ future: "restart" }]);
  }, 120_000);

  it("escapes user text in SARIF and Markdown", () => {
    const report = { ...red, findings: [{ ...AWAY, sentences: ["`[a](1)` {0}\n# <b>"] }] };
    expect(markdownOf(report)).toContain("\n- `` a drained: `[a](1)` {0}\\n# <b> ``\n");
    expect(sarifOf(report, folder, "-")).toContain("`\\\\[a\\\\](1)` {{0}}");
  });
});
