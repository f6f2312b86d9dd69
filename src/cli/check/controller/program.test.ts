/** Tests input and output with a mocked thread. `cli/library/packed.test.ts` runs the real one. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { TEST_IDS, type TestOutcome, type TestRequest } from "../../../engine/controller-tests/results";
import { err, ok } from "../../../shared/result";
import { TestThread } from "../grading/test-thread";
import { readSource } from "./input";
import { testControllerProgram } from "./program";

const folder = mkdtempSync(path.join(tmpdir(), "test-controller-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, content: string | Uint8Array = name): string {
  writeFileSync(path.join(folder, name), content);
  return path.join(folder, name);
}

/** Returns a fake outcome, chosen by the controller's source text. */
function outcomeOf(request: TestRequest): TestOutcome | "timeout" {
  const { source, test: id } = request;
  if ("manifests" in request)
    return err({ key: "rejected", values: { object: "Pod a", message: "invalid" } });
  if (source === "hangs" && id === "crash") return "timeout";
  if (source === "kills") throw new Error("out of memory");
  const values = { type: source, message: "oops\u001B[2J\u009B\n::error::", line: 7 };
  const result =
    source === "syntax" || source === "work-limit"
      ? { id, passed: false, violation: { key: "crashed", values } }
      : { id, passed: true, success: { key: "quiet", values: { requests: 0 } } };
  // The command does not read the replay.
  return ok(result) as TestOutcome;
}

const runTest = vi.spyOn(TestThread.prototype, "run");
beforeEach(
  () => void runTest.mockClear().mockImplementation((request) => Promise.resolve(request).then(outcomeOf)),
);

async function run(...args: string[]) {
  const spies = [vi.spyOn(console, "log").mockReturnValue(), vi.spyOn(console, "error").mockReturnValue()];
  await testControllerProgram(args, "test-controller");
  const [stdout = "", stderr = ""] = spies.map((spy) => spy.mock.calls.join("\n"));
  for (const spy of spies) spy.mockRestore();
  const code = process.exitCode;
  process.exitCode = undefined;
  return { code, stdout, stderr };
}

const good = write("good");
const SITE = "--exercise=site";

it("prints exactly the documented JSON, and exits with 0", async () => {
  const { code, stdout } = await run(good, SITE, "--json");
  const tests = TEST_IDS.map((id) => ({ id, passed: true, message: expect.any(String) }));
  expect([code, JSON.parse(stdout)]).toEqual([0, { results: [{ file: good, tests }] }]);
});

it("fails only the rows of broken files, and exits with 1", async () => {
  const broken = [
    write("hangs"),
    write("kills"),
    write("huge", "x".repeat(1e6)),
    write("zip", "PK\u0003\u0004\0a"),
  ];
  const { code, stdout } = await run(...broken, good, SITE);
  expect([code, stdout.match(/\d\/8$/gm)]).toEqual([1, ["3/8", "0/8", "0/8", "0/8", "8/8"]]);
  expect(stdout).toMatch(/crash took more than 60 s.*out of memory.*64 KB.*not text/s);
});

it.each([
  ["syntax", 1],
  ["work-limit", 8],
])("reports a %s problem once, with its line and without control characters", async (type, runs) => {
  const { stdout } = await run(write(`${type}\u009B`, type), SITE);
  expect(stdout.match(/oops/g)).toHaveLength(1);
  expect(stdout).toMatch(/all tests: .*line 7/i);
  expect(stdout).not.toMatch(/[^\P{Cc}\n]|^::/mu);
  expect(runTest).toHaveBeenCalledTimes(runs);
});

it.each([
  ["at least one controller file", [SITE]],
  ["either --exercise", [good]],
  ["either --exercise", [good, SITE, "--with", good]],
  ["expected site, scheduler, mirror", [good, "--exercise=shop"]],
  ["file not found", [good, `${good}.missing`, SITE]],
  ["is a folder", [folder, SITE]],
  ["timeout must be", [good, SITE, "--timeout=soon"]],
  ["--jsno", [good, SITE, "--jsno"]],
  ["repeat --with", [good, "--with", "a.yaml", "b.yaml"]],
  ["bad.yaml: error", [good, "--with", write("bad.yaml", "kind: Pod\n---\na: [")]],
  ["not a Kubernetes object", [good, "--with", good]],
  ["Pod a", [write("binary", "ab\0c"), "--with", write("pod.yaml", "kind: Pod")]],
  ["Pod a", [good, "--with", write("pod.yaml", "kind: Pod")]],
])("exits with 2 and reports: %s", async (message, args) => {
  expect(await run(...args)).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
});

it.each(["utf8", "utf16le"] as const)("reads %s with a BOM and CRLF", async (encoding) => {
  const file = write(encoding, Buffer.from("\uFEFF// Größe\r\nlet a;\r\n", encoding));
  expect(await readSource(file)).toEqual(ok("// Größe\nlet a;\n"));
});
