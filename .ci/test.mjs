#!/usr/bin/env node
// @ts-check
/**
 * `npm test`: runs the quick tier, two at a time, continuing after failures. Prints timings, ends with the line `N
 * passed, N failed, N skipped`, and exits with 0 only if nothing failed. `npm test -- unit e2e` runs selected steps,
 * `npm test -- kubernetes/etcd` the tests of a folder, and `npm test -- help` lists the steps. Runs before
 * dependencies are installed, so it may only use Node built-ins.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import process from "node:process";
import { measureCpu } from "./cpu-time.mjs";
import { namedShard, ShardError, SHARDS, shardOfTree } from "./shards.mjs";
import { CHECKS, PREREQUISITES, testsIn } from "./steps.mjs";
import { cpuText, durationLines, slowest, summaryLine, timeLines, total } from "./summary.mjs";
import { folderOf } from "./test-folders.mjs";
import { SELECTED_FILES } from "./tiers.mjs";

const HELP = new Set(["help", "--help", "-h"]);
const FLAGS = new Set(["--ci", "--soak", "--full", "--remaining", "--changed"]);
const SUMMARY = "reports/summary.json";
const USAGE = `npm test                          static checks and quick unit tests
npm run test:changed              static checks, and the tests that the uncommitted change can affect
npm run test:changed -- REV       the same for all changes since that commit
npm run test:ci                   the slow tests and one shard of the soak cases, with the total of npm test
npm run test:soak                 the soak cases, which repeat checks on more data
npm run test:full                 everything; like test:ci and test:soak, it needs npm run setup
npm run test:full -- --remaining  the tests that the preceding npm test left out, with the total of both
npm run test:ci -- unit e2e       the named steps, with one shard of their soak cases
npm run test:soak -- unit e2e     the soak cases of the named steps
KUBARIUM_SHARD=7 npm run …        limits the soak cases to that shard, of ${SHARDS}; test:ci chooses by the tree's hash
npm test -- unit e2e              the named steps, in full:`;

/**
 * @typedef {object} Selection
 * @property {"quick" | "slow" | "soak" | "all"} tier selects the steps and test files
 * @property {import("./summary.mjs").SoakCases} soakCases selects the cases in those files
 * @property {number | undefined} [shard] limits the soak cases
 * @typedef {import("./steps.mjs").Check & Pick<Selection, "soakCases">} SelectedCheck
 */

/** A second step uses the CPU while another waits for browsers or servers. */
const CONCURRENCY = 2;

/**
 * @param {readonly string[]} args for Node @param {Record<string, string>} [env]
 * @param {(text: string) => void} [onOutput] receives the output, which is otherwise printed directly
 * @returns {Promise<{ succeeded: boolean, cpuSeconds: number | undefined }>}
 */
async function runNode(args, env, onOutput) {
  const output = onOutput ? "pipe" : "inherit";
  const child = spawn(process.execPath, args, {
    stdio: ["inherit", output, output],
    env: { ...process.env, ...env },
  });
  if (onOutput)
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding("utf8").on("data", onOutput);
  const cpuSeconds = measureCpu(child);
  const [status] = await once(child, "close").catch(() => []);
  return { succeeded: status === 0, cpuSeconds: cpuSeconds() };
}

/** @param {string} script in this folder */
const succeeds = async (script) => (await runNode([`.ci/${script}`])).succeeded;

/** @param {string} file @returns {unknown} undefined if the file is missing or truncated */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}

/**
 * Exit code 0 does not prove that tests ran: a launcher may do nothing, or a filter may match nothing.
 * @param {SelectedCheck} check @param {unknown} parsed its report
 * @returns {string[]} why the step fails regardless of its exit code
 */
function reportProblems({ name, report, soakCases }, parsed) {
  if (!report) return [];
  if (!parsed) return [`${name} wrote no readable ${report.file}`];
  const { passed, failed } = report.count(parsed, soakCases);
  if (passed + failed === 0 && soakCases !== "only") return [`${name} ran no test`];
  return report.problems?.(parsed) ?? [];
}

/** @param {SelectedCheck} check @param {boolean} alone whether no other step runs concurrently */
async function run(check, alone) {
  const { name, args, report, env, soakCases } = check;
  if (check.files) writeFileSync(SELECTED_FILES, JSON.stringify(check.files));
  const title = `\n== ${name}: node ${args.join(" ")}`;
  console.log(alone ? title : `${name} begins`);
  let captured = "";
  const started = Date.now();
  const onOutput = alone ? undefined : (/** @type {string} */ text) => void (captured += text);
  const { succeeded, cpuSeconds } = await runNode(args, env, onOutput);
  const seconds = (Date.now() - started) / 1000;
  if (!alone) console.log(`${title}\n${captured.trimEnd()}`);
  const parsed = report && readJson(report.file);
  const count = parsed ? report?.count(parsed, soakCases) : undefined;
  const problems = reportProblems(check, parsed);
  const ok = succeeded && problems.length === 0;
  console.log(`== ${name}: ${ok ? "ok" : "FAILED"} (${seconds.toFixed(1)} s${cpuText(cpuSeconds)})`);
  const failures = parsed ? (report?.failures(parsed) ?? []) : [];
  return {
    name,
    ok,
    seconds,
    cpuSeconds,
    count,
    failed: [...problems, ...failures],
    flaky: parsed ? (report?.flaky?.(parsed) ?? []) : [],
    files: parsed ? (report?.times(parsed) ?? []) : [],
  };
}

/**
 * Starts the checks in order with limited concurrency, each after its dependencies have finished.
 * @param {readonly SelectedCheck[]} checks
 */
async function runAll(checks) {
  /** @type {Map<string, ReturnType<typeof run>>} */
  const begun = new Map();
  const left = [...checks];
  /** @param {SelectedCheck} check */
  const runInTurn = async (check) => {
    await Promise.all((check.after ?? []).map(async (name) => begun.get(name)));
    return run(check, checks.length === 1);
  };
  const drainQueue = async () => {
    for (let check = left.shift(); check; check = left.shift()) {
      const step = runInTurn(check);
      begun.set(check.name, step);
      await step;
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, drainQueue));
  return Promise.all(begun.values());
}

/** @param {string} name @returns {Awaited<ReturnType<typeof run>>} the result of a step that could not run */
const notRun = (name) => ({
  name,
  ok: false,
  seconds: 0,
  cpuSeconds: 0,
  count: undefined,
  failed: [],
  flaky: [],
  files: [],
});

/**
 * Runs the checks whose prerequisites are present, and fails the others.
 * @param {readonly SelectedCheck[]} checks
 */
async function prepareAndRun(checks) {
  if (!(await succeeds("bootstrap.mjs"))) return [notRun("install")];
  /** @type {Set<string>} */
  const missing = new Set();
  for (const need of new Set(checks.flatMap(({ needs = [] }) => needs)))
    if (!(await succeeds(PREREQUISITES[need]))) missing.add(need);
  const blocked = checks.filter(({ needs = [] }) => needs.some((need) => missing.has(need)));
  return [
    ...(await runAll(checks.filter((check) => !blocked.includes(check)))),
    ...blocked.map(({ name }) => notRun(`${name} (no ${[...missing].join(", ")}: npm run setup)`)),
  ];
}

/** @typedef {{ seconds: number, steps: ReturnType<typeof notRun>[] }} Results */

/** @returns {Results} those of the preceding `npm test`, or a failure if it left none */
function quickResults() {
  /** @type {(Results & { tier: string }) | undefined} */
  const summary = existsSync(SUMMARY) ? JSON.parse(readFileSync(SUMMARY, "utf8")) : undefined;
  if (summary?.tier !== "quick") return { seconds: 0, steps: [notRun("quick tier (no result: npm test)")] };
  const steps = summary.steps.map((step) => ({ ...step, name: `${step.name} (quick)` }));
  return { seconds: summary.seconds, steps };
}

/** @param {readonly string[]} args @param {boolean} hasNames whether steps or folders are named @returns {Selection} */
function selectionOf(args, hasNames) {
  const shard = namedShard();
  if (args.includes("--soak")) return { tier: "soak", soakCases: "only", shard };
  if (args.includes("--ci"))
    return { tier: hasNames ? "all" : "slow", soakCases: "included", shard: shard ?? shardOfTree() };
  if (hasNames) return { tier: "all", soakCases: "included", shard };
  if (args.includes("--remaining")) return { tier: "slow", soakCases: "included", shard };
  if (args.includes("--full")) return { tier: "all", soakCases: "included", shard };
  return { tier: "quick", soakCases: "included" };
}

/** @param {Selection} selection @returns {string[]} */
const shardLines = ({ shard }) =>
  shard === undefined
    ? []
    : [`Soak shard ${shard} of ${SHARDS}. To run only its cases: KUBARIUM_SHARD=${shard} npm run test:soak`];

/** @param {import("./steps.mjs").Check} check @param {Selection["tier"]} tier */
const isInTier = (check, tier) =>
  tier === "soak" ? check.soak !== undefined : tier === "all" || (check.tier ?? tier) === tier;

/** @param {import("./steps.mjs").Check} check @param {Selection} selection @returns {SelectedCheck} */
function applySelection(check, selection) {
  /** @type {Selection} */
  const { tier, soakCases } =
    selection.tier === "soak" && check.soak === "whole" ? { tier: "all", soakCases: "included" } : selection;
  const args = [...check.args, ...(check.filters?.[soakCases] ?? [])];
  const env = { KUBARIUM_TEST_TIER: tier, KUBARIUM_SHARD: String(selection.shard ?? ""), ...check.env };
  return { ...check, args, env, soakCases };
}

/**
 * @param {readonly import("./steps.mjs").Check[]} checks @param {Selection} selection
 * @param {readonly string[]} [notes] about the selection
 * @returns {Promise<number>} exit code
 */
async function test(checks, selection, notes = []) {
  const { tier, soakCases, shard } = selection;
  const started = Date.now();
  for (const line of shardLines(selection)) console.log(line);
  const { seconds: earlier, steps } = tier === "slow" ? quickResults() : { seconds: 0, steps: [] };
  rmSync("reports", { recursive: true, force: true });
  mkdirSync("reports");
  const inTier = checks.filter((check) => isInTier(check, tier));
  steps.push(...(await prepareAndRun(inTier.map((check) => applySelection(check, selection)))));
  const sum = total(steps);
  const seconds = earlier + (Date.now() - started) / 1000;
  writeFileSync(SUMMARY, JSON.stringify({ ...sum, tier, seconds, steps }, null, 2));
  console.log(["\nSteps:", ...timeLines(steps)].join("\n"));
  const files = slowest(steps.flatMap((step) => step.files));
  if (files.length > 0) console.log(["Slowest files:", ...timeLines(files)].join("\n"));
  const hasAllSoakCases = soakCases !== "excluded" && shard === undefined;
  console.log([...durationLines(seconds, hasAllSoakCases), ...shardLines(selection), ...notes].join("\n"));
  const broken = steps.filter((step) => !step.ok).map((step) => step.name);
  const verdict = sum.passed > 0 ? "all steps ok" : "the selection has no tests";
  console.log(broken.length > 0 ? `\nfailed: ${broken.join(", ")}` : `\n${verdict}`);
  for (const failed of steps.flatMap((step) => step.failed)) console.log(`  ${failed}`);
  const flaky = steps.flatMap((step) => step.flaky);
  if (flaky.length > 0) console.log(["passed only on a retry:", ...flaky].join("\n  "));
  console.log(summaryLine(sum));
  return sum.failed > 0 || sum.passed === 0 ? 1 : 0;
}

/** @param {readonly string[]} revisions @returns {Promise<number>} exit code */
async function testChanged([revision = "HEAD", ...more]) {
  if (!(await succeeds("bootstrap.mjs"))) return 1;
  const { changedSince, planFor } = await import("./changed.mjs");
  const changed = more.length === 0 ? changedSince(revision) : undefined;
  if (!changed) {
    console.error(`Expected one commit of this checkout, but got: ${[revision, ...more].join(" ")}`);
    return 2;
  }
  const { checks, notes } = planFor(changed);
  console.log(notes.join("\n"));
  return test(checks, { tier: "all", soakCases: "excluded" }, notes);
}

const wanted = process.argv.slice(2).filter((arg) => !FLAGS.has(arg));
const list = [
  ...CHECKS,
  { name: "FOLDER", about: "only the tests of a folder below src, such as kubernetes/etcd" },
]
  .map(({ name, about }) => `  ${name.padEnd(12)}${about}`)
  .join("\n");
const others = wanted.filter((name) => !CHECKS.some((check) => check.name === name));
const unknown = others.filter((arg) => folderOf(arg) === undefined);
if (wanted.some((arg) => HELP.has(arg))) {
  console.log(`${USAGE}\n${list}`);
} else if (process.argv.includes("--changed")) {
  process.exitCode = await testChanged(wanted);
} else if (unknown.length > 0) {
  console.error(`No such step: ${unknown.join(", ")}. There are:\n${list}`);
  process.exitCode = 2;
} else {
  const checks = CHECKS.filter(({ name }) => wanted.length === 0 || wanted.includes(name));
  if (others.length > 0) checks.push(testsIn(others.flatMap((arg) => folderOf(arg) ?? [])));
  try {
    process.exitCode = await test(checks, selectionOf(process.argv, wanted.length > 0));
  } catch (error) {
    if (!(error instanceof ShardError)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}
